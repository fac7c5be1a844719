// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/proxy/RequestPath.h"

#include "cluster/Roles.h"
#include "health/findings/proxy/UserPath.h"
#include "health/model/Sources.h"
#include "health/tracking/activities/ActivityLedger.h"

#include <QJsonArray>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

class RequestPath
{
public:
    RequestPath(const RuleInput &input, Findings &findings)
        : m_input(input),
          m_findings(findings),
          m_proxy(input.target(input.file->proxyId())),
          m_seen(m_proxy.facts->proxy.orEmpty())
    {}

    void follow(const ActivityReadings *readings)
    {
        raiseOtherSite();
        if (!stopsAtName() && !stopsAtDoor() && !stopsInProxy(readings))
            findBlockedNodes();
    }

private:
    Finding *find(Code code) const
    {
        const auto found = std::ranges::find_if(m_findings.proposed, [&](const ProposedFinding &each) {
            return each.finding.code == code && each.finding.targets == std::vector{m_proxy.id};
        });
        return found == m_findings.proposed.end() ? nullptr : &found->finding;
    }

    /// The public address used to lead to the nodes, and now shows a default site or a maintenance page.
    void raiseOtherSite()
    {
        const Outcome *last = m_proxy.isLive() ? lastResultOf(*m_proxy.facts) : nullptr;
        const auto isOdd = [](const TargetInput &each) {
            return servesUsers(*each.settings) && each.isLive() && !isUrlWell(*each.facts);
        };
        if (!last || last->answered() || last->isFromNode || last->status >= 500 ||
            QList{401, 403, 429}.contains(last->status) || // those may be meant for us alone
            (!m_proxy.facts->identity && !m_proxy.facts->health) || std::ranges::any_of(m_input.targets, isOdd))
            return;
        for (const Code code : {Code::AnswerUnexpected, Code::AnswerMalformed}) {
            if (Finding *finding = find(code); finding && finding->severity >= Severity::Warning) {
                finding->severity = Severity::Critical;
                finding->evidence.edit().answer.isOtherSite = true;
            }
        }
    }

    bool stopsAtName()
    {
        const QStringList &served = m_proxy.facts->servedAt;
        const QString now = m_proxy.facts->peerAddress, before = served.value(served.size() - 1);
        // A name may have many addresses, or one of each family. One that accepts connections may be as good as the
        // last.
        const bool hasMoved = !before.isEmpty() && served.size() < 4 && !served.contains(now) &&
                              now.contains(u':') == before.contains(u':') &&
                              !isAcceptingInSilence(m_proxy.facts->reachability);
        bool isFound = false;
        for (const Code code : {Code::ProxyUnreachable, Code::TlsName, Code::TlsUntrusted, Code::AnswerUnexpected,
                                Code::AnswerMalformed}) {
            Finding *finding = find(code);
            const bool isUnknown = finding && finding->evidence->answer.kind == "dns"_L1;
            if (!finding || (!isUnknown && !hasMoved))
                continue;
            isFound = true;
            finding->evidence.edit().proxy.link = u"name"_s;
            if (!isUnknown) {
                finding->evidence.edit().proxy.leadsTo = now;
                finding->evidence.edit().proxy.ledTo = before;
            }
        }
        return isFound;
    }

    /// Only a look at the proxy's machine tells a stopped proxy from a closed way to it.
    bool stopsAtDoor()
    {
        Finding *silent = find(Code::ProxyUnreachable);
        const ProxyWay &way = m_seen.way;
        const Reachability &reach = m_proxy.facts->reachability;
        const bool isRefused = reach.failure == NetFailure::Refused;
        // nginx is only assumed, unless the cluster file names it or its configuration was read.
        const bool isKnown = !m_input.file->proxy.kind.isEmpty() || m_seen.read.contains(u"configuration"_s);
        if (!silent || !isKnown || !way.wasSilent || !way.listens)
            return silent && isRefused;
        const bool runs = way.runs, listens = *way.listens;
        if (!runs && listens) // another program, or one that the ssh user may not see
            return false;
        // It may be waiting for a node, or stand behind a balancer that has the public port.
        if (runs && !isRefused && (!listens || isAcceptingInSilence(reach) || !way.blocked.isEmpty()))
            return false;
        silent->evidence.edit().proxy.link = listens ? u"connection"_s : u"proxy"_s;
        silent->evidence.edit().proxy.daemon = way.program;
        silent->evidence.edit().proxy.runs = runs;
        return true;
    }

    /// nginx names the upstream in each error that is a node's. Any other is its own, and matters once users are turned
    /// away.
    bool stopsInProxy(const ActivityReadings *readings)
    {
        const QString &words = m_seen.lastError;
        if (const Finding *known = find(Code::ProxyMisconfigured))
            return bool(known->evidence->proxy.explains);
        if (words.isEmpty() || words.contains(u"upstream") || m_seen.isErrorPassing)
            return false;
        const auto isOwn = [isLimit = words.startsWith(u"limiting")](int status) {
            return isLimit ? status == 429 || status == 444 || status == 503 : status == 403;
        };
        // A permission that the nodes deny concerns one activity, and a rule of the proxy all that a client does.
        std::set<const Activity *> refused;
        double failed = 0, all = 0;
        for (const WayReading &each : readings && readings->log ? readings->log->ways : std::vector<WayReading>()) {
            all += each.seconds > 0 ? each.recent.count() : 0;
            if (each.seconds > 0 && isOwn(each.status) && each.recent.failed() >= 2) {
                refused.insert(each.way->activity);
                failed += each.recent.failed();
            }
        }
        const Finding *error = find(Code::ProxyError);
        const Outcome *ours = lastResultOf(*m_proxy.facts);
        const bool refusesUs =
            error ? isOwn(*error->evidence->answer.status) : ours && !ours->isFromNode && isOwn(ours->status);
        if (!refusesUs && (refused.size() < 2 || failed < 8 || failed < all / 5))
            return false;
        addCause(Evidence{.proxy = {.link = u"proxy"_s, .refusal = words}},
                 {Code::ProxyError, Code::ActivityFailing, Code::AnswerUnexpected, Code::AnswerRateLimited,
                  Code::ProxyWebsocketRefused, Code::LogRepeatedError});
        return true;
    }

    /// Those that the proxy asks at their `url`, that answer this computer, and that its machine cannot connect to.
    void findBlockedNodes()
    {
        const QMap<QString, QString> &blocked = m_seen.way.blocked;
        QStringList names;
        for (const TargetInput &node : m_input.targets) {
            if (node.isLive() && blocked.contains(node.settings->name) && m_seen.atUrl.contains(node.settings->name))
                names << node.settings->name;
        }
        if (names.isEmpty())
            return;
        addCause(
            Evidence{.answer = {.kind = blocked[names.front()]}, .proxy = {.link = u"upstream"_s, .blocked = names}},
            {Code::ProxyUnreachable, Code::ProxyError, Code::ProxyNodeNotReached, Code::ActivityFailing,
             Code::ActivitySlow, Code::AnswerSlow, Code::AnswerUnexpected, Code::ProxyWebsocketRefused,
             Code::LogRepeatedError});
    }

    void addCause(Evidence evidence, std::initializer_list<Code> effects)
    {
        evidence.proxy.explains = std::vector(effects);
        m_findings.add(Code::ProxyMisconfigured, {m_proxy.id}, evidence);
    }

    const RuleInput &m_input;
    Findings &m_findings;
    const TargetInput &m_proxy;
    const ProxyFact &m_seen;
};

} // namespace

void followRequest(const RuleInput &input, const ActivityReadings *readings, Findings &findings)
{
    if (input.file->hasProxy())
        RequestPath(input, findings).follow(readings);
}

} // namespace rollcall
