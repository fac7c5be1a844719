// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"

#include <QCoreApplication>
#include <QJsonArray>

// Findings about denied access, and what is unknown because of it.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class AccessFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString joined(const FindingText &s, const QString &clause)
    {
        const QString unknown = unknownClause(s);
        return unknown.isEmpty() ? clause : s.phrases().joined({clause, unknown});
    }

    /// Only a detail of several words is a sentence for people; a bare status or error id is not.
    static QString wordsOf(const FindingText &s)
    {
        const QString detail = s.word(u"detail");
        return detail.count(u' ') > 1 ? detail : QString();
    }

    /// Whether a password was refused, and no token.
    static bool isOfCanaryLogin(const QJsonObject &evidence)
    {
        return evidence.value("probes"_L1) == QJsonValue(QJsonArray{u"canary.login"_s});
    }

    static QString rejected(const FindingText &s)
    {
        if (isOfCanaryLogin(s.evidence())) {
            return s.word(u"detail").contains("login_attempts.too_many"_L1)
                       ? s.say({QT_TR_NOOP("the canary cannot log in on {nodes}: its account is locked after too many "
                                           "wrong passwords")})
                       : s.say({QT_TR_NOOP("the canary cannot log in on {nodes}: its password was refused and is not "
                                           "sent again")});
        }
        return joined(
            s, withWords(s, s.say({QT_TR_N_NOOP("{nodes} rejects the credentials"), "{nodes} reject the credentials"}),
                         wordsOf(s)));
    }

    /// Not a matter of permissions: the server wants a second factor of every account but bots.
    static bool lacksSecondFactor(const QJsonObject &evidence)
    {
        return evidence.value("detail"_L1) == "api.context.mfa_required.app_error"_L1;
    }

    static QString forbidden(const FindingText &s)
    {
        if (lacksSecondFactor(s.evidence()))
            return joined(s, s.say({QT_TR_N_NOOP("{nodes} requires a second factor, which the token's account has not "
                                                 "set up"),
                                    "{nodes} require a second factor, which the token's account has not set up"}));
        if (s.has(u"setting"))
            return joined(s, s.say({QT_TR_NOOP("{setting} is on, so no role may read the member list of {nodes}")}));
        return joined(s, s.say({QT_TR_N_NOOP("{nodes} refuses some requests: the credentials lack a permission"),
                                "{nodes} refuse some requests: the credentials lack a permission"}));
    }

    static QString forbiddenBrief(const FindingText &s)
    {
        if (s.has(u"setting"))
            return s.say({QT_TR_NOOP("administrators are restricted")});
        return lacksSecondFactor(s.evidence()) ? s.say({QT_TR_NOOP("second factor missing")})
                                               : s.say({QT_TR_NOOP("permission missing")});
    }

    static QString permissions(const FindingText &s)
    {
        return s.has(u"permissions") ? s.say({QT_TR_N_NOOP("the permission {permissions} is missing"),
                                              "these permissions are missing: {permissions}"},
                                             static_cast<int>(s.names(u"permissions").size()))
                                     : QString();
    }

    static QString hint(const FindingText &s) { return s.word(u"detail"); }

    static constexpr StepText rejectedByAll[] = {
        {QT_TR_NOOP("In Mattermost, see whether the token is still active: under Integrations for a bot, otherwise "
                    "under Profile, Security. If not, create a new one, preferably for a bot account."),
         nullptr,
         Where::Here,
         {docs::Integrations, "Enable personal access tokens"}},
        {QT_TR_NOOP("If it is active, see whether a proxy in front of the node drops the header Authorization.")},
    };
    static constexpr StepText rejectedByGitLab[] = {
        {QT_TR_NOOP("Create a new token with the scope read_user, and store it where the cluster file expects it.")},
    };
    static constexpr const char *TryAgain = QT_TR_NOOP(
        "A refused password is not sent again until it changes, because that could lock the account. To try it "
        "once more, choose Check Now, or run rollcall trust with the cluster file.");
    static constexpr StepText otherLogin[] = {
        {QT_TR_NOOP("Check the user and password that the cluster file names under login, and that this account is not "
                    "locked and has read access.")},
        {TryAgain},
    };
    static Steps otherProductAdvice(const AdviceContext &s)
    {
        return s.byProduct({{"gitlab", rejectedByGitLab}}, otherLogin);
    }
    static constexpr StepText rejectedPassword[] = {
        {QT_TR_NOOP("Correct the password that the cluster file refers to. If the account is locked, have it unlocked "
                    "or its password reset.")},
        {TryAgain},
    };
    static Steps rejectedAdvice(const AdviceContext &s)
    {
        if (isOfCanaryLogin(s.evidence()))
            return rejectedPassword;
        return s.byProduct({{"mattermost", rejectedByAll}}, otherProductAdvice(s));
    }

    static constexpr StepText forbiddenAdvice[] = {
        {QT_TR_NOOP("Give the token's user the Viewer role (system_read_only_admin) in the System Console, under "
                    "Delegated Granular Administration. If it has that role, restore the role's permissions."),
         nullptr,
         Where::Here,
         {docs::Roles, "Assign admin roles"}},
        {QT_TR_NOOP("The same for a bot, without the console."),
         "mmctl permissions role assign system_read_only_admin BOT"},
    };

    static constexpr StepText adminAdvice[] = {
        {QT_TR_NOOP("Make the token's account a System Admin. This edition offers no read-only role."),
         "mmctl roles system-admin BOT"},
    };

    static constexpr StepText factorAdvice[] = {
        {QT_TR_NOOP("Use the token of a bot account: bots need no second factor. Give it the same role."),
         "mmctl bot create rollcall --with-token && mmctl permissions role assign system_read_only_admin rollcall",
         Where::Here,
         {docs::Roles, "Assign admin roles"}},
        {QT_TR_NOOP("Or sign in as the token's user once, and set up the second factor. The token stays the same.")},
    };
    static constexpr StepText restrictedAdvice[] = {
        {QT_TR_NOOP("Set ExperimentalSettings.RestrictSystemAdmin to false on every node. While it is on, the member "
                    "list, the logs and the support packet are denied to every role, so assigning one does not help.")},
        {QT_TR_NOOP(
            "If it has to stay on, let Rollcall read the members from the gossip port, and the logs over ssh.")},
    };
    static Steps forbiddenSteps(const AdviceContext &s)
    {
        const Steps own = s.has(u"setting")                 ? Steps(restrictedAdvice)
                          : lacksSecondFactor(s.evidence()) ? Steps(factorAdvice)
                          : s.has(u"licensed")              ? Steps(adminAdvice)
                                                            : forbiddenAdvice;
        return s.byProduct({{"mattermost", own}}, otherProductAdvice(s));
    }

    static constexpr StepText unlisted[] = {
        {QT_TR_NOOP("See which address GitLab thinks the requests come from.\nYour address: go to the next step; the "
                    "proxy's address: ask the node directly, or set real_ip in its NGINX."),
         "sudo grep -oP '/-/readiness.*\"remote_ip\":\"\\K[^\"]*' /var/log/gitlab/gitlab-rails/production_json.log | "
         "tail",
         Where::Node,
         {docs::GitLabAllowlist, "Set IP allowlist for Linux package installations"}},
        {QT_TR_NOOP("Add this line to /etc/gitlab/gitlab.rb, with the addresses that are there already; then sudo "
                    "gitlab-ctl reconfigure, which may restart services: gitlab_rails['monitoring_whitelist'] = "
                    "['127.0.0.0/8', '::1/128', '{localAddress}']"),
         "sudo grep monitoring_whitelist /etc/gitlab/gitlab.rb",
         Where::Node,
         {docs::GitLabAllowlist, "Set IP allowlist for Linux package installations"}},
    };
    static constexpr StepText unpublished[] = {
        {QT_TR_NOOP(
             "See whether the container publishes the port of the health checks, 9201.\nNo port 9201: publish it."),
         "docker port {service}",
         Where::Node,
         {docs::MiHealth, "Health Check API"}},
    };
    static Steps notAllowedAdvice(const AdviceContext &s) { return s.byProduct({{"gitlab", unlisted}}, unpublished); }

    static constexpr Entry entries[] = {
        {.code = Code::AuthRejected,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .traits = {Trait::Fickle, Trait::Sampled},
         .sentence = rejected,
         .brief = QT_TR_NOOP("credentials rejected"),
         .advice = rejectedAdvice,
         .past = {QT_TR_NOOP("{nodes} rejected the credentials")}},
        {.code = Code::AuthForbidden,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .traits = {Trait::Fickle, Trait::Sampled},
         .sentence = forbidden,
         .brief = forbiddenBrief,
         .advice = forbiddenSteps,
         .more = permissions,
         .past = {QT_TR_NOOP("the credentials lacked a permission on {nodes}")}},
        {.code = Code::AccessNotAllowed,
         .severity = Severity::Unknown,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .traits = {Trait::Fickle, Trait::Sampled},
         .sentence = {QT_TR_N_NOOP("{nodes} refuses monitoring requests from this computer's address"),
                      "{nodes} refuse monitoring requests from this computer's address"},
         .brief = QT_TR_NOOP("this address is not allowed"),
         .advice = notAllowedAdvice,
         .more = hint,
         .past = {QT_TR_NOOP("{nodes} refused monitoring requests")}},
    };
    static_assert(isComplete(entries, Family::Access));
};

} // namespace

std::span<const Entry> accessEntries()
{
    return AccessFindings::entries;
}

} // namespace rollcall
