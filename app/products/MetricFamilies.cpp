// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/MetricFamilies.h"

#include <QStringList>
#include <algorithm>
#include <cmath>

namespace rollcall::prometheus {

namespace {

/// A larger amount would not survive the conversion to an integer.
constexpr double LargestAmount = 9e18;
/// Even an idle goroutine takes 2 KiB.
constexpr double LargestCount = 1e9;

bool isPossible(double value, Unit unit)
{
    if (!(value >= 0)) // also rejects NaN
        return false;
    return unit == Unit::Count ? value <= LargestCount && std::trunc(value) == value : value <= LargestAmount;
}

} // namespace

FigureTable::FigureTable(std::span<const Family> families)
{
    for (const Family &family : families) {
        const QByteArrayView name(family.name);
        m_byName.insert(name, &family);
        const QByteArrayView prefix = name.first(std::max<qsizetype>(name.indexOf('_'), 0));
        if (std::find(m_prefixes.begin(), m_prefixes.end(), prefix) == m_prefixes.end())
            m_prefixes.push_back(prefix);
    }
}

const Family *FigureTable::familyOf(QByteArrayView name) const
{
    const bool mayBe = std::any_of(m_prefixes.begin(), m_prefixes.end(),
                                   [name](QByteArrayView prefix) { return name.startsWith(prefix); });
    return mayBe ? m_byName.value(name, nullptr) : nullptr;
}

Tally FigureTable::read(QByteArrayView text, QMap<QString, double> &series,
                        const std::function<void(const Sample &)> &alsoVisit) const
{
    QStringList impossible;
    const auto fold = [this, &series, &impossible, &alsoVisit](const Sample &sample) {
        const Family &family = *familyOf(sample.name);
        if (family.fold == Fold::None)
            return isPossible(sample.value, family.unit) ? alsoVisit(sample) : void();
        if (sample.labels.contains("plugin_id") && sample.hasLabel("plugin_id"))
            return;
        const QString shown = QLatin1StringView(family.series);
        if (!isPossible(sample.value, family.unit)) {
            if (!impossible.contains(shown))
                impossible.append(shown);
            return;
        }
        if (alsoVisit)
            alsoVisit(sample);
        if (shown.isEmpty())
            return;
        const auto known = series.find(shown);
        if (known == series.end()) {
            series.insert(shown, sample.value);
            return;
        }
        switch (family.fold) {
        case Fold::Sum:
            *known += sample.value;
            break;
        case Fold::Largest:
            *known = std::max(*known, sample.value);
            break;
        case Fold::Earliest:
            if (*known == 0 || (sample.value > 0 && sample.value < *known))
                *known = sample.value;
            break;
        case Fold::None:
        case Fold::Last:
            *known = sample.value;
            break;
        }
    };
    const Tally tally = prometheus::read(
        text, [this](QByteArrayView name) { return familyOf(name) != nullptr; }, fold);
    for (const QString &shown : impossible)
        series.remove(shown);
    return tally;
}

std::optional<double> figure(const QMap<QString, double> &series, const QString &name)
{
    const auto at = series.find(name);
    return at == series.end() ? std::nullopt : std::optional(*at);
}

} // namespace rollcall::prometheus
