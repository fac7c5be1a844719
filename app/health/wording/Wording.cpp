// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Wording.h"

#include "base/PlainText.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/Entry.h"
#include "health/wording/CauseWording.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/FindingAdvice.h"
#include "health/wording/Phrases.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

Wording::Wording() : m_language{[](const char *, int) { return QString(); }} {}

Wording::Wording(Language language) : m_language(std::move(language)) {}

QString Wording::bare(double value, int decimals)
{
    return QString::number(value, 'f', decimals);
}

QString Wording::plain(QStringView text, qsizetype longest)
{
    return plainText(text, longest);
}

QString Wording::message(const ClusterFile &file, const Finding &finding) const
{
    const Phrases phrases(m_language, &file);
    const Entry &entry = entryOf(finding.code);
    const FindingText subject(phrases, finding, finding.targets);
    QStringList clauses = clausesWithCause(subject);
    if (!entry.more.isEmpty())
        clauses.append(entry.more.of(subject));
    clauses.removeAll(QString());
    return phrases.sentence(clauses);
}

QString Wording::shortReason(const Finding &finding) const
{
    static const ClusterFile none;
    const Phrases phrases(m_language, &none);
    const QString brief = entryOf(finding.code).brief.of(FindingText(phrases, finding, finding.targets));
    return isOver(finding) ? phrases.say({QT_TRANSLATE_NOOP("Wording", "earlier: {brief}")}, {{"brief", brief}})
                           : brief;
}

std::vector<Step> Wording::advice(const ClusterFile &file, const Finding &finding) const
{
    return adviceAfter({}, Phrases(m_language, &file), finding);
}

QString Wording::values(const ClusterFile &file, const DifferentSetting &setting) const
{
    const Phrases phrases(m_language, &file);
    if (setting.sides.empty())
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "differs, hidden")});
    QStringList sides;
    for (const auto &[value, nodes] : setting.sides) {
        const QString names = phrases.names(nodes);
        if (!value)
            sides.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "not set on {nodes}")}, {{"nodes", names}}));
        else if (value->isEmpty())
            sides.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "empty on {nodes}")}, {{"nodes", names}}));
        else
            sides.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "{value} on {nodes}")},
                                     {{"value", *value}, {"nodes", names}}));
    }
    return sides.join(u" | "_s);
}

/// What stays unknown about a node without credentials; null if they are configured or not needed.
static const char *unknownWithoutCredentials(const TargetState &node)
{
    const ProductProfile &profile = profileOf(node.settings.product);
    const bool wouldTell = std::ranges::any_of(profile.coverage, [&node](const ProductProfile::AspectProbe &use) {
        return use.needs != ProductProfile::Needs::Nothing && (use.aspect != u"version" || !node.version);
    });
    return wouldTell && servesUsers(node.settings) && profile.lacksCredential(node.settings)
               ? profile.withoutCredential.constData()
               : nullptr;
}

QStringList Wording::unknowns(const ClusterState &state, TargetId target) const
{
    const Phrases phrases(m_language, state.file.get());
    const TargetState &node = state.target(target);
    const TargetFacts &facts = node.facts;
    QStringList result;
    if (!node.settings.isNode())
        return result;
    if (!facts.reachability.isLive()) {
        result.append(phrases.text(
            {node.hasAnswered ? QT_TRANSLATE_NOOP("Wording", "It does not answer: what is shown is what it said last.")
                              : QT_TRANSLATE_NOOP("Wording", "It has not answered yet: nothing is known of it.")}));
        return result;
    }
    if (const char *sentence = unknownWithoutCredentials(node))
        result.append(phrases.text({sentence}));
    if (const QString blind = blindSpotOf(state, node.settings.product, phrases); !blind.isEmpty())
        result.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "Not checked: {gaps}.")}, {{"gaps", blind}}));
    for (const auto &[probe, outcome] : facts.outcomes) {
        const auto spec = facts.specs.find(probe);
        if (spec == facts.specs.end())
            continue;
        const QString &endpoint = spec->second->endpoint;
        switch (outcome.kind) {
        case Outcome::Kind::Answered:
            break;
        case Outcome::Kind::Absent:
            result.append(
                phrases.say({QT_TRANSLATE_NOOP("Wording", "{endpoint} is not offered by this version or edition.")},
                            {{"endpoint", endpoint}}));
            break;
        case Outcome::Kind::Rejected:
            result.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "{endpoint} rejects the credentials.")},
                                      {{"endpoint", endpoint}}));
            break;
        case Outcome::Kind::Forbidden:
            result.append(
                outcome.permission.isEmpty()
                    ? phrases.say({QT_TRANSLATE_NOOP("Wording", "{endpoint} is forbidden to this token.")},
                                  {{"endpoint", endpoint}})
                    : phrases.say({QT_TRANSLATE_NOOP("Wording", "{endpoint} needs the permission {permission}.")},
                                  {{"endpoint", endpoint}, {"permission", plain(outcome.permission, 80)}}));
            break;
        case Outcome::Kind::Failed:
        case Outcome::Kind::Malformed:
        case Outcome::Kind::Unexpected:
        case Outcome::Kind::TooLarge:
        case Outcome::Kind::RateLimited:
        case Outcome::Kind::NotAllowed:
            result.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "{endpoint} gave no usable answer.")},
                                      {{"endpoint", endpoint}}));
            break;
        }
    }
    return result;
}

QString Wording::duration(Milliseconds duration) const
{
    return Phrases(m_language, nullptr).duration(duration);
}

QString Wording::stateWord(State state) const
{
    const Phrases phrases(m_language, nullptr);
    switch (state) {
    case State::Ok:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "ok")});
    case State::Unknown:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "unknown")});
    case State::Warning:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "warning")});
    case State::Critical:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "critical")});
    }
    return phrases.text({QT_TRANSLATE_NOOP("Wording", "unknown")});
}

} // namespace rollcall
