// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogServices.h"

#include "health/model/KnownCauses.h"
#include "logs/TextMatcher.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

int serviceWithAlias(const QString &word)
{
    const auto found = std::ranges::find_if(
        logServices(), [&word](const LogService &each) { return each.aliases.contains(word, Qt::CaseInsensitive); });
    return found == logServices().end() ? -1 : int(found - logServices().begin());
}

} // namespace

const std::vector<LogService> &logServices()
{
    static const std::vector<LogService> all = [] {
        using enum RunEvent;
        std::vector<LogService> services;
        for (const auto value : causeData(u"services").toArray()) {
            const QJsonObject row = value.toObject();
            LogService &service = services.emplace_back();
            service.aliases = row.value(u"names").toVariant().toStringList();
            service.name = services.size() == 1 ? QString() : service.aliases.value(0);
            service.isDependency = row.value(u"dependency").toBool();
            service.isAside = row.value(u"side").toBool();
            service.isSetup = row.value(u"setup").toBool();
            for (const auto &[event, key] : {std::pair(Launched, "launched"_L1),
                                             {Starts, "starts"_L1},
                                             {Listens, "ready"_L1},
                                             {Stopping, "stopping"_L1},
                                             {Stops, "stopped"_L1},
                                             {FailsToStart, "failed"_L1},
                                             {Version, "version"_L1},
                                             {AllStopping, "allStopping"_L1}}) {
                if (row.contains(key))
                    service.phrases[event] = causePhrases(row.value(key));
            }
        }
        return services;
    }();
    return all;
}

int serviceNamed(const QString &name)
{
    static const QRegularExpression separator(uR"([^a-zA-Z]+)"_s);
    int service = serviceWithAlias(name);
    // `gitlab-puma` is Puma, and `postgresql@15-main` is PostgreSQL.
    for (const QString &word : service < 0 ? name.split(separator) : QStringList())
        service = std::max(service, serviceWithAlias(word));
    return service;
}

int serviceOfPath(const QString &path)
{
    static const QRegularExpression ending(uR"(([._]|-\d).*)"_s);
    const int ofFolder = serviceWithAlias(path.section(u'/', -2, -2));
    return ofFolder > 0 ? ofFolder : std::max(0, serviceWithAlias(path.section(u'/', -1).remove(ending)));
}

const QStringList &logProducts()
{
    static const QStringList names = [] {
        QStringList all;
        for (const auto row : causeData(u"products").toArray())
            all.append(row.toObject().value(u"name").toString());
        return all;
    }();
    return names;
}

bool isNoisyProduct(const QString &name)
{
    return causeData(u"products")[logProducts().indexOf(name)][u"noisy"].toBool();
}

qsizetype productMarkedIn(QByteArrayView text)
{
    static const TextMatcher matcher = [] {
        std::vector<QByteArrayList> marks;
        for (const auto row : causeData(u"products").toArray())
            marks.push_back(causePhrases(row.toObject().value(u"marks")));
        return TextMatcher(marks);
    }();
    const TextMatcher::Found found = matcher.find(text);
    qsizetype product = 0;
    while (product < logProducts().size() && !found[std::size_t(product)])
        ++product;
    return product;
}

QString namingFolder(const QString &path)
{
    static const QRegularExpression usual(
        uR"(^(|\.+|logs?|old|archive|host|var|opt|srv|etc|tmp|conf|config|volumes|app|repository|supervisor|patches|wso2\w+-[\d.]+|wso2(am|mi))$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList folders = path.left(path.indexOf("log/gitlab/"_L1)).split(u'/');
    folders.removeLast();
    folders.removeIf([](const QString &name) { return name.contains(usual) || serviceWithAlias(name) >= 0; });
    return folders.isEmpty() ? QString() : folders.back();
}

QString namingStem(const QString &path)
{
    static const QRegularExpression usual(
        uR"(\.(log|txt|out|err|csv|tsv|jsonl?|ndjson)\b.*| \(\d+\)|[-_.]?(\d{4}-?\d\d-?\d\d|\d\d-\d\d-\d{4}).*|^wso2-\D+(?=\.)|(^|[-_.])(mattermost|notifications|journal(ctl)?|wso2(carbon|error)|errors?|(http_)?access_?|production|syslog|messages|current|stdout|stderr|docker|logs?|\w+_json)(?=$|[-_. ])(?!-\d\d?\b))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString stem = path.section(u'/', -1).remove(usual);
    if (serviceWithAlias(stem) > 0 || serviceWithAlias(path.section(u'/', -2, -2)) > 0 ||
        path.contains("log/gitlab/"_L1))
        return {};
    return stem.isEmpty() || stem.front().isLetterOrNumber() ? stem : stem.mid(1);
}

QString nodeOfPath(const QString &path)
{
    const QString stem = namingStem(path);
    return !stem.isEmpty() && (stem.back().isDigit() || !path.contains(u'/')) ? stem : namingFolder(path);
}

} // namespace rollcall
