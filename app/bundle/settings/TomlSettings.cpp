// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/settings/Assignments.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <sstream>

#define TOML_HEADER_ONLY 0
#define TOML_SHARED_LIB 1
#include <toml++/toml.h>

using namespace Qt::StringLiterals;

namespace rollcall {

static QJsonValue tomlValue(const toml::node &node, int depth, Assignments &result)
{
    if (depth > Assignments::Deepest) {
        result.unclearLines.insert(int(node.source().begin.line));
        return {};
    }
    if (const toml::table *table = node.as_table()) {
        QJsonObject object;
        for (const auto &[key, value] : *table)
            object.insert(QString::fromUtf8(key.data(), qsizetype(key.length())), tomlValue(value, depth + 1, result));
        return object;
    }
    if (const toml::array *array = node.as_array()) {
        QJsonArray list;
        for (const toml::node &item : *array)
            list.append(tomlValue(item, depth + 1, result));
        return list;
    }
    if (const auto *text = node.as_string())
        return QString::fromStdString(text->get());
    if (const auto *flag = node.as_boolean())
        return flag->get();
    if (const std::optional<double> number = node.value<double>(); number && qIsFinite(*number))
        return *number;
    std::ostringstream written;
    written << toml::toml_formatter(node);
    return QString::fromStdString(written.str());
}

/// Where a text of several lines begins or ends, the quotes do not tell what is inside.
static QString withoutTomlTexts(QString line)
{
    static const QRegularExpression quoted(uR"("(?:[^"\\]|\\.)*+"|'[^']*+')"_s);
    return line.contains(uR"(""")") || line.contains(u"'''") ? line : line.remove(quoted);
}

Result<Assignments> readTomlSettings(const QString &text)
{
    // The library recurses for each part of a dotted key, without a limit.
    constexpr qsizetype MostDots = 500;
    const QList<QStringView> lines = QStringView(text).split(u'\n');
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines[i].count(u'.') > MostDots && withoutTomlTexts(lines[i].toString()).count(u'.') > MostDots)
            return Error{u"settings.syntax"_s, u"line %1 is too long"_s.arg(i + 1)};
    }
    try {
        Assignments result;
        const QJsonValue root = tomlValue(toml::parse(text.toStdString()), 0, result);
        result.values.emplace_back(QStringList(), root);
        return result;
    } catch (const toml::parse_error &error) {
        return Error{u"settings.syntax"_s, u"line %1 is not valid TOML"_s.arg(error.source().begin.line)};
    }
}

} // namespace rollcall
