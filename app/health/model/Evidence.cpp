// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Evidence.h"

namespace rollcall {

using namespace Qt::StringLiterals;

QString Evidence::Subject::text() const
{
    QStringList parts;
    const auto add = [&parts](QLatin1StringView key, const Stated<QString> &value) {
        if (value)
            parts.append(key + u'=' + *value);
    };
    add("component"_L1, component);
    add("instance"_L1, instance);
    add("probe"_L1, probe);
    add("plugin"_L1, plugin);
    add("setting"_L1, setting);
    add("from"_L1, from);
    add("to"_L1, to);
    if (port)
        add("port"_L1, QString::number(*port));
    add("name"_L1, name);
    add("activity"_L1, activity);
    return parts.join(u' ');
}

static auto statedAmong(const Evidence::Figures &figures)
{
    const auto &[ms, share, failed, attempts, daysLeft, goroutines, perMinute, threshold, memory, doubling, earliest,
                 latest] = figures;
    return [](const auto &...each) {
        return std::array{bool(each)...};
    }(ms, share, failed, attempts, daysLeft, goroutines, perMinute, threshold, memory, doubling, earliest, latest);
}

bool Evidence::isAlike(const Evidence &other) const
{
    if (!details.isAlike(other.details) || statedAmong(figures) != statedAmong(other.figures))
        return false;
    Evidence moved = *this;
    moved.figures = other.figures;
    moved.details = other.details;
    return moved == other;
}

} // namespace rollcall
