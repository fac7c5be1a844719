// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/consistency/MixedVersions.h"
#include "health/findings/consistency/PluginTexts.h"
#include "health/findings/consistency/StoppedRun.h"
#include "health/model/ConfigDifference.h"
#include "health/model/Entry.h"
#include "health/wording/Groups.h"
#include "health/wording/Reasons.h"
#include "health/wording/Regression.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QVersionNumber>
#include <algorithm>
#include <cmath>

// Findings about values that must be the same on all nodes.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ConsistencyFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString versions(const FindingText &s)
    {
        if (s.has(u"builds"))
            return s.say({QT_TR_NOOP("the nodes run different builds of {version}: {builds}")},
                         {{"builds", Groups(s, u"builds").listed()}});
        const Phrases &phrases = s.phrases();
        const Groups groups(s, u"versions");
        const auto &odd = groups.odd();
        if (odd.empty() || odd.size() > 2 || (odd.size() == 1 && !groups.common()))
            return s.say({QT_TR_NOOP("the nodes run different versions: {versions}")}, {{"versions", groups.listed()}});
        const int first = static_cast<int>(odd.front().nodes.size());
        const Argument nodes{"nodes", phrases.list(odd.front().nodes)};
        const Argument version{"version", odd.front().value};
        const Argument others{"others", phrases.list(odd.back().nodes)};
        const Argument theirs{"theirs", odd.back().value};
        if (!groups.common())
            return s.say(
                {QT_TR_N_NOOP("{nodes} runs {version}, {others} {theirs}"), "{nodes} run {version}, {others} {theirs}"},
                first, {nodes, version, others, theirs});
        const Argument count{"count", phrases.number(groups.commonCount())};
        const Argument common{"common", *groups.common()};
        if (odd.size() == 2)
            return groups.isEveryone()
                       ? s.say(
                             {QT_TR_N_NOOP("{nodes} runs {version}, {others} {theirs}, the other {count} run {common}"),
                              "{nodes} run {version}, {others} {theirs}, the other {count} run {common}"},
                             first, {nodes, version, others, theirs, count, common})
                       : s.say({QT_TR_N_NOOP("{nodes} runs {version}, {others} {theirs}, {count} others run {common}"),
                                "{nodes} run {version}, {others} {theirs}, {count} others run {common}"},
                               first, {nodes, version, others, theirs, count, common});
        return groups.isEveryone() ? s.say({QT_TR_N_NOOP("{nodes} runs {version}, the other {count} run {common}"),
                                            "{nodes} run {version}, the other {count} run {common}"},
                                           first, {nodes, version, count, common})
                                   : s.say({QT_TR_N_NOOP("{nodes} runs {version}, {count} others run {common}"),
                                            "{nodes} run {version}, {count} others run {common}"},
                                           first, {nodes, version, count, common});
    }

    static QString versionsBrief(const FindingText &s)
    {
        if (s.has(u"builds"))
            return s.say({QT_TR_NOOP("another build")});
        const QJsonObject groups = s.evidence().value("versions"_L1).toObject();
        const QJsonValue majority = s.evidence().value("majority"_L1);
        if (!majority.isString() || groups.size() != 2)
            return s.say({QT_TR_NOOP("versions differ")});
        const QStringList values = groups.keys();
        const QString odd = values.front() == majority.toString() ? values.back() : values.front();
        return s.say({QT_TR_NOOP("{version} instead of {common}")},
                     {{"version", Wording::plain(odd, 20)}, {"common", Wording::plain(majority.toString(), 20)}});
    }

    /// Where it is open which member is which node, the members are named.
    static QString memberConfig(const FindingText &s, const Groups &groups)
    {
        QStringList members;
        for (const Groups::Group &group : groups.odd())
            members += group.nodes;
        const Argument names{"members", s.phrases().list(members)};
        if (!groups.common())
            return s.say({QT_TR_NOOP("the members {members} have different configurations")}, {names});
        return s.say({QT_TR_N_NOOP("the member {members} has a different configuration from {count} others"),
                      "the members {members} have a different configuration from {count} others"},
                     static_cast<int>(members.size()), {names, {"count", s.phrases().number(groups.commonCount())}});
    }

    /// Says no more than was seen, because the configurations may be equal.
    static QString hashOnly(const FindingText &s, const Groups &groups)
    {
        QStringList odd;
        for (const Groups::Group &group : groups.odd())
            odd += group.nodes;
        const Argument names{"nodes", s.phrases().list(odd)};
        if (!s.evidence().contains(u"keys"))
            return s.say({QT_TR_NOOP("the configuration hash differs on {nodes}{cut}, and the settings were not read: "
                                     "either one differs, or the hash only dates from a node's start, as it can before "
                                     "Mattermost 12.1")},
                         {names});
        if (s.has(u"unreadable"))
            return s.say({QT_TR_NOOP("the configuration hash differs on {nodes}{cut}, but all readable settings are "
                                     "equal: either a value differs that is masked or hidden from this token, or the "
                                     "hash only dates from a node's start, as it can before Mattermost 12.1")},
                         {names});
        if (s.has(u"ownKeys"))
            return s.say({QT_TR_NOOP("the configuration hash differs on {nodes}{cut}, but the readable settings differ "
                                     "only in each node's own addresses and folders: a masked value may differ too, or "
                                     "the hash only dates from a node's start, as it can before Mattermost 12.1")},
                         {names});
        return s.say(
            {QT_TR_NOOP(
                "the configuration hash differs on {nodes}{cut}, but all readable settings are equal: either a masked "
                "value differs, or the hash only dates from a node's start, as it can before Mattermost 12.1")},
            {names});
    }

    static QString configBrief(const FindingText &s)
    {
        return s.say(
            {s.has(u"mayBeFromStart") ? QT_TR_NOOP("another configuration hash") : QT_TR_NOOP("settings differ")});
    }

    static QString config(const FindingText &s)
    {
        const Groups groups(s, u"hashes");
        if (s.has(u"mayBeFromStart"))
            return hashOnly(s, groups);
        const Argument count{"count", s.phrases().number(groups.commonCount())};
        QString clause;
        if (s.count() == 0)
            clause = memberConfig(s, groups);
        else if (!groups.common())
            clause = s.say({QT_TR_NOOP("{nodes} have different configurations")});
        else if (groups.isEveryone())
            clause = s.say({QT_TR_N_NOOP("{nodes} has a different configuration from the other {count}"),
                            "{nodes} have a different configuration from the other {count}"},
                           {count});
        else
            clause = s.say({QT_TR_N_NOOP("{nodes} has a different configuration from {count} others"),
                            "{nodes} have a different configuration from {count} others"},
                           {count});
        if (s.has(u"unreadable"))
            return withWords(s, clause, s.say({QT_TR_NOOP("in a value that is masked or hidden from this token")}));
        if (s.has(u"maskedOnly"))
            return withWords(s, clause,
                             s.has(u"ownKeys") ? s.say({QT_TR_NOOP("in a value that is masked, or only in each node's "
                                                                   "own addresses and folders")})
                                               : s.say({QT_TR_NOOP("in a value that is masked")}));
        return withWords(s, clause, s.phrases().list(tellingFirst(s.names(u"keys")), 3));
    }

    static QString clientConfig(const FindingText &s)
    {
        const Groups groups(s, u"hashes");
        const Argument count{"count", s.phrases().number(groups.commonCount())};
        if (!groups.common())
            return s.say({QT_TR_NOOP(
                "{nodes} have different client configurations{cut}, so browsers may reload again and again")});
        if (groups.isEveryone())
            return s.say(
                {QT_TR_N_NOOP("{nodes} has another client configuration than the other {count}{cut}, so "
                              "browsers may reload again and again"),
                 "{nodes} have another client configuration than the other {count}{cut}, so browsers may reload "
                 "again and again"},
                {count});
        return s.say(
            {QT_TR_N_NOOP(
                 "{nodes} has another client configuration than {count} others{cut}, so browsers may reload again "
                 "and again"),
             "{nodes} have another client configuration than {count} others{cut}, so browsers may reload again and "
             "again"},
            {count});
    }

    static QString schema(const FindingText &s)
    {
        return s.say({QT_TR_NOOP("the nodes have different database schemas: {versions}")},
                     {{"versions", Groups(s, u"versions").listed()}});
    }

    static bool isOfLicence(const FindingText &s) { return s.word(u"setting") == "licence"_L1; }

    static QString setting(const FindingText &s)
    {
        if (isOfLicence(s)) {
            const QStringList without = namesIn(s.evidence().value("values"_L1)["none"_L1]);
            const QStringList with = namesIn(s.evidence().value("values"_L1)["present"_L1]);
            return s.say(
                {QT_TR_N_NOOP("{without} has no licence, unlike {with}"), "{without} have no licence, unlike {with}"},
                static_cast<int>(without.size()),
                {{"without", s.phrases().list(without)}, {"with", s.phrases().list(with)}});
        }
        if (s.has(u"lacking"))
            return s.say({QT_TR_N_NOOP("{lacking} lacks {items}"), "{lacking} lack {items}"},
                         int(s.names(u"lacking").size()));
        if (s.has(u"items") &&
            s.evidence()[u"values"].toObject().keys().join(u' ').contains(u'…')) // lists that were cut
            return s.say({QT_TR_NOOP("only some nodes have {items}")});
        return s.say({s.has(u"items") ? QT_TR_NOOP("the nodes have different {setting}: {values}")
                                      : QT_TR_NOOP("{setting} differs: {values}")},
                     {{"setting", s.word(u"setting", 80)}, {"values", Groups(s, u"values").listed()}});
    }

    static QString settingBrief(const FindingText &s)
    {
        if (isOfLicence(s))
            return s.say({QT_TR_NOOP("the licence differs")});
        return s.say({QT_TR_NOOP("{setting} differs")}, {{"setting", s.word(u"setting", 36)}});
    }

    /// Translates the product's numeric state into words.

    /// Whether the offset is a multiple of half an hour, allowing for some drift.
    static bool isTimeZone(Milliseconds offset)
    {
        constexpr double HalfHour = 30 * 60 * 1000;
        constexpr double Creep = 2 * 60 * 1000;
        const auto away = static_cast<double>(offset.count());
        return away > 2 * HalfHour - Creep && away < 28 * HalfHour + Creep &&
               std::abs(std::remainder(away, HalfHour)) < Creep;
    }

    static QString clock(const FindingText &s)
    {
        qint64 lowest = 0;
        qint64 highest = 0;
        const QJsonObject offsets = s.evidence().value("offsetsMs"_L1).toObject();
        for (const auto &offset : offsets) {
            lowest = std::min<qint64>(lowest, offset.toInteger());
            highest = std::max<qint64>(highest, offset.toInteger());
        }
        // With two clocks, nobody knows which one is right: each is off the median by half their difference.
        const bool isPair = offsets.size() == 2 && std::abs(lowest + highest) <= 1;
        const Milliseconds offset(isPair ? highest - lowest : std::max(highest, -lowest));
        const Argument by{"offset", s.phrases().duration(offset)};
        const QJsonObject dates = s.evidence().value("dates"_L1).toObject();
        if (s.count() == 1 && !dates.isEmpty())
            return s.say({QT_TR_NOOP("the clock of {nodes} stands at {date}")},
                         {{"date", dates.begin().value().toString()}});
        if (isPair)
            return isTimeZone(offset)
                       ? s.say({QT_TR_NOOP("the clocks of {nodes} are {offset} apart, as with a wrong time zone")},
                               {by})
                       : s.say({QT_TR_NOOP("the clocks of {nodes} are {offset} apart")}, {by});
        if (isTimeZone(offset))
            return s.say({QT_TR_N_NOOP("the clock of {nodes} is off by {offset}, as with a wrong time zone"),
                          "the clocks of {nodes} are off by up to {offset}, as with a wrong time zone"},
                         {by});
        return s.say({QT_TR_N_NOOP("the clock of {nodes} is off by {offset}"),
                      "the clocks of {nodes} are off by up to {offset}"},
                     {by});
    }

    static constexpr StepText oldVersion[] = {
        {QT_TR_NOOP("See whether the old program still runs.\n(deleted) at the end: the new files are there, so "
                    "restart {node}, which cuts its users off; anything else: upgrade {node}."),
         {"sudo readlink /proc/$({service.pid})/exe", Does::UseService},
         Where::Node,
         {docs::Availability, "Update the Server version while operating continuously"}},
        {QT_TR_NOOP("See which version is installed."),
         {"{service.exec} bin/mattermost version", Does::UseService},
         Where::Node},
    };
    static constexpr StepText oldGitLab[] = {
        {QT_TR_NOOP("See which version is installed.\nThe new one: restart GitLab on {node}, which interrupts it; the "
                    "old one: upgrade {node}."),
         "sudo head -n 1 /opt/gitlab/version-manifest.txt", Where::Node},
    };
    static constexpr StepText oldImage[] = {
        {QT_TR_NOOP("Compare the image with that on {peer}.\nDifferent images: deploy the same one; the same image: a "
                    "tag such as latest was pulled at different times."),
         "docker inspect -f '{{.Config.Image}} {{.Image}}' {service}", Where::Node},
    };
    static constexpr StepText oldPack[] = {
        {QT_TR_NOOP("See which pack runs, here and on {peer}, and install the same one."),
         "ls -d {installPath}*; ps -eo args | grep -o '[c]arbon.home=[^ ]*'", Where::Node},
    };
    static constexpr StepText halfUpgraded[] = {
        {QT_TR_NOOP("This looks like an unfinished upgrade. Finish it on the nodes that run the older version. Do not "
                    "downgrade the others: the newer version may have migrated the database.")},
    };
    static Steps versionAdvice(const AdviceContext &s)
    {
        const QStringList versions = s.evidence().value("versions"_L1).toObject().keys();
        const auto number = [](const QString &version) { return QVersionNumber::fromString(version); };
        if (versions.size() > 1 && s.word(u"majority") != std::ranges::max(versions, {}, number))
            return halfUpgraded;
        if (s.isContainer())
            return oldImage;
        return s.byProduct({{"mattermost", oldVersion}, {"gitlab", oldGitLab}}, oldPack);
    }

    static constexpr StepText reload{
        QT_TR_NOOP(
            "Load it into the running server: since 5.38 a changed file is not read by itself. Or restart the node."),
        {"{service.exec} bin/mmctl --local config reload", Does::UseService},
        Where::Node,
        {docs::Availability, "Update configuration changes while operating continuously"}};
    static constexpr StepText otherFile[] = {
        {QT_TR_NOOP("Give {node} the same configuration as the other nodes. With a token that may read it, Rollcall "
                    "names the settings that differ."),
         nullptr,
         Where::Here,
         {docs::Availability, "Update configuration changes while operating continuously"}},
        reload,
    };
    static constexpr StepText otherKey[] = {
        {QT_TR_NOOP("Choose the right value of each differing setting, and set it on all nodes."),
         nullptr,
         Where::Here,
         {docs::Availability, "Update configuration changes while operating continuously"}},
        reload,
        {QT_TR_NOOP("If the files are equal, an environment variable of one node may say otherwise. This lists their "
                    "names alone."),
         {"sudo grep -zo '^MM_[A-Z0-9_]*' /proc/$({service.pid})/environ | tr '\\0' '\\n'", Does::UseService,
          Look::Variables},
         Where::Node,
         {docs::DatabaseConfig, "Modify the Mattermost systemd file"}},
    };
    static constexpr StepText otherSecret[] = {
        {QT_TR_NOOP("Make the secrets in {config} equal on all nodes: DataSource, AtRestEncryptKey, PublicLinkSalt, "
                    "the S3 key and the mail password."),
         nullptr,
         Where::Here,
         {docs::DatabaseConfig, "Configuration in your database"}},
        reload,
    };
    static constexpr StepText otherHash[] = {
        otherSecret[0],
        {QT_TR_NOOP("If nothing differs, the hash is probably left from a node's start, which does no harm. To be "
                    "sure, restart the nodes one after the other: the hashes are then equal."),
         serviceCommand::Restart, Where::Node},
    };
    static constexpr StepText otherGitLabRb[] = {
        {QT_TR_NOOP("Choose the right value of each differing setting, and set it on all nodes of this role. If the "
                    "nodes have different jobs, give each its role in the cluster file.")},
        {QT_TR_NOOP("Apply gitlab.rb on each node where you changed it, one at a time. This may restart its services."),
         "sudo gitlab-ctl reconfigure", Where::Node},
    };
    static constexpr StepText otherToml[] = {
        otherGitLabRb[0],
        {QT_TR_NOOP("Restart each node where you changed deployment.toml, one at a time.")},
    };
    static Steps configAdvice(const AdviceContext &s)
    {
        if (s.has(u"file"))
            return s.word(u"file").endsWith(u".rb") ? Steps(otherGitLabRb) : otherToml;
        if (s.has(u"mayBeFromStart") && s.evidence().contains(u"keys"))
            return otherHash;
        if (s.evidence().value("maskedOnly"_L1).toBool())
            return otherSecret;
        return s.evidence().value("keys"_L1).toArray().isEmpty() ? Steps(otherFile) : otherKey;
    }

    static constexpr StepText clientAdvice[] = {
        {QT_TR_NOOP("Give {node} the same configuration and licence as the other nodes."),
         nullptr,
         Where::Here,
         {docs::Availability, "App refreshes continuously"}},
        reload,
    };

    static constexpr StepText otherStore[] = {
        {QT_TR_NOOP("Take {node} out of the proxy now: what is uploaded there is lost to the others.")},
        otherKey[0],
        reload,
    };
    static constexpr StepText otherCapps[] = {
        {QT_TR_NOOP("Compare the archives with those on {peer}, and copy what is missing."),
         "ls -l {installPath}/repository/deployment/server/carbonapps", Where::Node},
    };
    static constexpr StepText otherLicence[] = {
        {QT_TR_NOOP("Restart {node}: it reads the licence when it starts, and its users reconnect elsewhere.\nStill "
                    "none: the others have theirs from a file or an environment variable, so copy it."),
         serviceCommand::Restart, Where::Node},
    };
    static Steps settingAdvice(const AdviceContext &s)
    {
        if (s.word(u"setting") == "licence"_L1)
            return otherLicence;
        const Steps own = s.word(u"setting").startsWith("FileSettings."_L1) ? Steps(otherStore) : otherKey;
        return s.byProduct(
            {{"mattermost", own}, {"wso2-mi", s.word(u"setting") == u"CApps" ? otherCapps : versionAdvice(s)}},
            versionAdvice(s));
    }

    static constexpr StepText clockAdvice[] = {
        {QT_TR_NOOP("See whether the clock is synchronised.\nNTP=no: switch it on with sudo timedatectl set-ntp true, "
                    "which moves the clock; both yes: compare with {peer}."),
         "timedatectl show | grep NTP",
         Where::Node,
         {docs::Availability, "Mattermost servers"}},
        {QT_TR_NOOP("If it is on and does not synchronise, see which servers it reaches.\nNo servers: UDP port 123 is "
                    "blocked."),
         "chronyc sources || timedatectl timesync-status", Where::Node},
    };

    static constexpr Entry entries[] = {
        {.code = Code::VersionMismatch,
         .severity = Severity::Critical,
         .scope = Scope::Cluster,
         .rank = Rank::Version,
         .hold = Hold::None,
         .shownIn = ShownIn::Version,
         .stageOf = StageOf::Versions,
         .breaks = Need::OneVersion,
         .sentence = versions,
         .brief = versionsBrief,
         .advice = versionAdvice,
         .past = {QT_TR_NOOP("the nodes ran different versions")}},
        {.code = Code::ConfigMismatch,
         .severity = Severity::Critical,
         .scope = Scope::Cluster,
         .rank = Rank::Configuration,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Hashes,
         .breaks = Need::OneConfiguration,
         .sentence = config,
         .brief = configBrief,
         .advice = configAdvice,
         .past = {QT_TR_NOOP("the nodes had different settings")}},
        {.code = Code::ConfigClientMismatch,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Version,
         .needs = Need::OneConfiguration,
         .traits = Trait::Implied,
         .sentence = clientConfig,
         .brief = QT_TR_NOOP("another client configuration"),
         .advice = clientAdvice,
         .past = {QT_TR_NOOP("the nodes had different settings")}},
        {.code = Code::SchemaMismatch,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Schema,
         .needs = Need::OneVersion,
         .sentence = schema,
         .brief = QT_TR_NOOP("another schema version"),
         .advice = versionAdvice,
         .past = {QT_TR_NOOP("the nodes had different database schemas")}},
        {.code = Code::PluginMismatch,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Plugins,
         .needs = {Need::OneVersion, Need::Plugins},
         .sentence = PluginTexts::plugin,
         .brief = PluginTexts::pluginBrief,
         .advice = PluginTexts::pluginAdvice,
         .past = {QT_TR_NOOP("the nodes had different plugins")}},
        {.code = Code::PluginFailed,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Proxy, // after everything that concerns whole nodes
         .hold = Hold::Cause,
         .shownIn = ShownIn::Plugins,
         .breaks = Need::Plugins,
         .traits = Trait::Uncounted,
         .sentence = PluginTexts::pluginFailed,
         .brief = PluginTexts::pluginFailedBrief,
         .advice = PluginTexts::failedPluginAdvice,
         .past = {QT_TR_NOOP("a plugin failed on {nodes}")}},
        {.code = Code::SettingMismatch,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Setting,
         .needs = {Need::OneVersion, Need::OneConfiguration},
         .sentence = setting,
         .brief = settingBrief,
         .advice = settingAdvice,
         .past = {QT_TR_NOOP("the nodes had different settings")}},
        {.code = Code::UpgradeMixedVersions,
         .severity = Severity::Info,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Version,
         .stageOf = StageOf::Versions,
         .sentence = MixedVersions::sentence,
         .brief = MixedVersions::brief,
         .advice = MixedVersions::advice,
         .past = {QT_TR_NOOP("the nodes ran different versions")}},
        {.code = Code::UpgradeHeld,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Overload,
         .hold = Hold::None,
         .shownIn = ShownIn::Itself,
         .charts = Shown::Requests,
         .traits = Trait::Uncounted,
         .sentence = Regression::sentence,
         .brief = QT_TR_NOOP("worse since the change"),
         .advice = Regression::advice,
         .more = Regression::figures,
         .past = {QT_TR_NOOP("a configuration change was put on hold")}},
        {.code = Code::UpgradeStopped,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Away,
         .hold = Hold::None,
         .shownIn = ShownIn::Itself,
         .charts = Shown::Requests,
         .sentence = StoppedRun::sentence,
         .brief = QT_TR_NOOP("the guide has stopped"),
         .advice = StoppedRun::advice,
         .more = StoppedRun::detail,
         .isAlwaysNews = true,
         .past = {QT_TR_NOOP("a guided change had stopped")}},
        {.code = Code::ClockSkew,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Clock,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Clock,
         .charts = Shown::Clock,
         .sentence = clock,
         .brief = QT_TR_NOOP("clock is off"),
         .advice = clockAdvice,
         .past = {QT_TR_NOOP("the clock was wrong on {nodes}")}},
    };
    static_assert(isComplete(entries, Family::Consistency));
};

} // namespace

std::span<const Entry> consistencyEntries()
{
    return ConsistencyFindings::entries;
}

} // namespace rollcall
