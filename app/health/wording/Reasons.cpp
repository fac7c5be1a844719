// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Reasons.h"

#include <QCoreApplication>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

QString failureReason(const FindingText &subject)
{
    QString detail = subject.word(u"detail");
    if (detail == "no route to host"_L1)
        return subject.say({QT_TRANSLATE_NOOP("Wording", "no route to host")});
    if (!detail.isEmpty())
        return detail;
    const QString kind = subject.word(u"kind");
    if (kind == "refused"_L1)
        return subject.say({QT_TRANSLATE_NOOP("Wording", "connection refused")});
    if (kind == "timeout"_L1 && subject.has(u"timeoutMs"))
        return subject.say({QT_TRANSLATE_NOOP("Wording", "no answer within {timeoutMs}")});
    if (kind == "timeout"_L1)
        return subject.say({QT_TRANSLATE_NOOP("Wording", "no answer in time")});
    if (kind == "dns"_L1)
        return subject.say({QT_TRANSLATE_N_NOOP("Wording", "its name does not resolve"), "their names do not resolve"});
    if (kind == "reset"_L1)
        return subject.say({QT_TRANSLATE_NOOP("Wording", "connection reset")});
    if (kind == "closed"_L1)
        return subject.say({QT_TRANSLATE_NOOP("Wording", "connection closed before the answer was complete")});
    return subject.say({QT_TRANSLATE_NOOP("Wording", "no answer")});
}

QString withAttempts(const FindingText &subject, const QString &clause, const QString &reason)
{
    const int attempts = subject.has(u"hostCause") ? 1 : int(subject.number(u"attempts"));
    // The timeout may be longer than the pause between the attempts.
    const char *text = attempts > 2 ? QT_TRANSLATE_NOOP("Wording", "{clause}: {why}, {attempts} times in a row")
                       : attempts == 2 && subject.has(u"timeoutMs")
                           ? QT_TRANSLATE_NOOP("Wording", "{clause}: {why}, twice")
                       : attempts == 2 && subject.has(u"retryAfterMs")
                           ? QT_TRANSLATE_NOOP("Wording", "{clause}: {why}, twice in {retryAfterMs}")
                           : QT_TRANSLATE_NOOP("Wording", "{clause}: {why}");
    return subject.say({text}, {{"clause", clause}, {"why", reason}});
}

bool isSeenDown(const Evidence &evidence)
{
    if (evidence.host.cause || evidence.host.mayServe)
        return !evidence.host.mayServe;
    return !evidence.answer.answersOn && evidence.answer.kind.valueOr(u"refused"_s) == u"refused";
}

QStringList unknownWithout(const FindingText &subject)
{
    struct Row
    {
        QLatin1StringView probe;
        const char *what;
    };
    static constexpr std::array<Row, 11> rows{{
        {"applications"_L1, QT_TRANSLATE_NOOP("Wording", "the set of CApps")},
        {"canary"_L1, QT_TRANSLATE_NOOP("Wording", "whether messages arrive")},
        {"cluster.status"_L1, QT_TRANSLATE_NOOP("Wording", "the member list")},
        {"config"_L1, QT_TRANSLATE_NOOP("Wording", "the configuration")},
        {"config.client"_L1, QT_TRANSLATE_NOOP("Wording", "the client configuration")},
        {"gossip"_L1, QT_TRANSLATE_NOOP("Wording", "what the gossip layer holds")},
        {"license.client"_L1, QT_TRANSLATE_NOOP("Wording", "the licence")},
        {"plugins.statuses"_L1, QT_TRANSLATE_NOOP("Wording", "the state of the plugins")},
        {"schema.version"_L1, QT_TRANSLATE_NOOP("Wording", "the schema version")},
        {"startup"_L1, QT_TRANSLATE_NOOP("Wording", "whether the APIs are deployed")},
        {"version"_L1, QT_TRANSLATE_NOOP("Wording", "the version")},
    }};
    const QStringList probes = subject.names(u"probes");
    QStringList unknown;
    for (const Row &row : rows) {
        if (probes.contains(row.probe))
            unknown.append(subject.phrases().text({row.what}));
    }
    for (const QString &probe : probes) { // defined in the cluster file
        if (probe.startsWith("probe:"_L1))
            unknown.append(subject.say({QT_TRANSLATE_NOOP("Wording", "the probe {probe}")},
                                       {{"probe", Wording::plain(probe.sliced(6), 40)}}));
    }
    return unknown;
}

QString unknownClause(const FindingText &subject)
{
    const QStringList unknown = unknownWithout(subject);
    if (unknown.isEmpty())
        return {};
    return subject.say({QT_TRANSLATE_N_NOOP("Wording", "{unknown} is unknown"), "{unknown} are unknown"},
                       static_cast<int>(unknown.size()), {{"unknown", subject.phrases().list(unknown)}});
}

QString withWords(const FindingText &subject, const QString &clause, const QString &words)
{
    if (words.isEmpty())
        return clause;
    return subject.say({QT_TRANSLATE_NOOP("Wording", "{clause} ({words})")}, {{"clause", clause}, {"words", words}});
}

} // namespace rollcall
