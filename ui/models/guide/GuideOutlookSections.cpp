// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a plan shows at a glance: its three answers, what was found on the hosts, and what will happen.
#include "guide/plan/Stages.h"
#include "guide/rollout/Standing.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

#include <QCoreApplication>
#include <QLocale>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

struct GuideOutlook
{
    Q_DECLARE_TR_FUNCTIONS(GuideOutlook)
};

using Facts = QMap<QString, QString>;

QString sizeOf(const QString &mebibytes)
{
    return QLocale().formattedDataSize(mebibytes.toLongLong() * 1024 * 1024, 1, QLocale::DataSizeSIFormat);
}

QString installationOf(const Facts &facts)
{
    const QString kind = facts.value(u"kind"_s);
    if (kind == u"compose" || kind == u"docker")
        return (kind == u"compose" ? GuideOutlook::tr("Docker Compose, container %1")
                                   : GuideOutlook::tr("Docker, container %1"))
            .arg(facts.value(u"container"_s));
    if (kind.isEmpty())
        return {};
    return (kind == u"package" ? GuideOutlook::tr("Debian package in %1") : GuideOutlook::tr("Tarball in %1"))
        .arg(facts.value(u"folder"_s));
}

QString databaseOf(const Facts &facts)
{
    QStringList parts{facts.value(u"databaseName"_s)};
    if (facts.contains(u"postgresql"_s))
        parts << u"PostgreSQL "_s + facts.value(u"postgresql"_s);
    if (facts.contains(u"databaseMiB"_s))
        parts << sizeOf(facts.value(u"databaseMiB"_s));
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString lastBackupOf(const Facts &facts)
{
    const QDateTime at = QDateTime::fromString(facts.value(u"lastBackupAt"_s), Qt::ISODate);
    return at.isValid()
               ? QString(QLocale().toString(at.toLocalTime(), QLocale::ShortFormat) + u" · "_s + facts[u"lastBackup"_s])
               : QString();
}

QString roomOf(const Facts &facts)
{
    if (!facts.contains(u"freeMiB"_s))
        return {};
    const QString free = sizeOf(facts.value(u"freeMiB"_s));
    return facts.contains(u"programMiB"_s) ? GuideOutlook::tr("%1 are free, and the program takes %2")
                                                 .arg(free, sizeOf(facts.value(u"programMiB"_s)))
                                           : GuideOutlook::tr("%1 are free").arg(free);
}

} // namespace

GuideSection answers(const GuideDraft &draft)
{
    GuideSection section{.id = u"outlook"_s};
    if (draft.request().kind().isCleanUp()) // they would move the list at the first tick
        return section;
    for (const PlanOutline::Answer &answer : draft.outline(true).answers) {
        const QString below = (QStringList{answer.caption.value_or(answer.text)} + answer.details).join(u' ').trimmed();
        section.rows.push_back({.text = answer.headline,
                                .details = {Wording::plain(below, 2000)},
                                .isLarge = true,
                                .label = answer.label});
    }
    return section;
}

GuideSection found(const GuideDraft &draft)
{
    QMap<QString, Facts> hosts;
    for (const SiteFact &fact : draft.prepared()->site) {
        if (fact.source == u"host")
            hosts[fact.node].insert(fact.fact, fact.value);
    }
    GuideSection section{.id = u"found"_s,
                         .heading = hosts.size() == 1
                                        ? GuideOutlook::tr("Found on %1").arg(Wording::plain(hosts.firstKey(), 64))
                                        : GuideOutlook::tr("Found on %1 nodes").arg(hosts.size()),
                         .actions = {{u"check"_s, GuideOutlook::tr("Check Now")}}};
    if (hosts.isEmpty() || !(draft.isUpgrade() || draft.request().kind().copiesData()))
        return section;
    const auto add = [&section](const QString &label, QStringList texts, bool isGood) {
        texts.removeAll(QString());
        texts.removeDuplicates();
        if (!texts.isEmpty())
            section.rows.push_back({.mark = isGood ? GuideMark::Good : GuideMark::Warning,
                                    .text = Wording::plain(texts.mid(0, 3).join(u"; "), 400),
                                    .label = label});
    };
    const auto ofAll = [&hosts](QString (*text)(const Facts &)) {
        QStringList texts;
        std::ranges::transform(hosts, std::back_inserter(texts), text);
        return texts;
    };
    const auto fullest = std::ranges::min_element(
        hosts, {}, [](const Facts &facts) { return facts.value(u"freeMiB"_s, u"999999999999"_s).toLongLong(); });
    add(GuideOutlook::tr("Installed as"), ofAll(installationOf), !draft.reason(PlanReason::Kind::OtherInstallation));
    add(GuideOutlook::tr("Database"), {std::ranges::max(ofAll(databaseOf), {}, &QString::size)},
        !draft.reason(PlanReason::Kind::OtherDatabase) && !draft.reason(PlanReason::Kind::MinimumUnmet));
    if (draft.isUpgrade())
        add(GuideOutlook::tr("Room"), {roomOf(*fullest)}, !draft.reason(PlanReason::Kind::LittleRoom));
    add(GuideOutlook::tr("Last backup"), ofAll(lastBackupOf),
        std::ranges::none_of(draft.checks(), [](const Check &check) {
            return check.id == u"data.backup" && check.result != Check::Result::Pass;
        }));
    if (!section.rows.empty() && draft.isUpgrade() && !draft.reason(PlanReason::Kind::Untried)) {
        add(GuideOutlook::tr("Uploads"), {GuideOutlook::tr("The upgrade neither touches them nor backs them up.")},
            false);
        if (std::ranges::count(draft.procedures(), u"backup"_s, &GuideDraft::Choice::id) > 0) {
            section.rows.back().id = u"uploads"_s;
            section.rows.back().actions = {{u"backup"_s, GuideOutlook::tr("Plan a Full Backup"), {}, true}};
        }
    }
    return section;
}

GuideSection outlook(const ProcedurePlan &plan, const ClusterState &cluster, bool isUnnoticed)
{
    GuideSection section{.id = u"stages"_s, .heading = GuideOutlook::tr("What will happen")};
    for (const std::vector<StepStage> &turns : foldedStagesOf(plan)) {
        const StepStage *stage = turns.data();
        const bool mayDisturb =
            !isUnnoticed &&
            std::ranges::any_of(std::span(plan.steps).subspan(stage->first, stage->end - stage->first),
                                [](const ProcedureStep &step) {
                                    return step.traits.has(PlanTrait::Migrates) || step.traits.has(PlanTrait::Starts) ||
                                           step.isByHand ||
                                           (!step.commands.empty() &&
                                            std::ranges::count(step.exit, GateKind::RolledOut, &Gate::kind) > 0);
                                });
        GuideRow &row =
            section.rows.emplace_back(GuideRow{.mark = GuideMark::Waiting,
                                               .text = effectOf(*stage, plan, words::wording().language()),
                                               .label = guide_words::text(stage->name),
                                               .aside = stage->cutsOff ? GuideOutlook::tr("users are cut off")
                                                        : mayDisturb   ? QString()
                                                                       : GuideOutlook::tr("users keep working")});
        for (std::size_t i = stage->first; i < stage->end && row.code.isEmpty(); ++i)
            row.code = diffOf(plan.steps[i], plan, cluster).join(u'\n');
        if (const QStringList others = laterNodesOf(turns); !others.isEmpty())
            row.details << guide_words::text(
                {.text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Then the same for {nodes}.")),
                 .values = {{u"nodes"_s, namesValue(others)}}});
    }
    return section;
}

GuideSection stepsFrom(const ProcedurePlan &plan, std::size_t first, const QString &heading)
{
    constexpr std::size_t Most = 150;
    GuideSection section{.id = u"steps"_s, .heading = heading, .isFolded = true, .isJoined = true};
    for (std::size_t i = first; i < std::min(plan.steps.size(), first + Most); ++i)
        section.rows.push_back({.text = QString::number(i + 1) + u". "_s + guide_words::text(plan.steps[i].title),
                                .commands = plan.steps[i].commands});
    if (first + Most < plan.steps.size())
        section.rows.push_back({.details = {GuideOutlook::tr("Only the first %1 are listed.").arg(Most)}});
    return section;
}

} // namespace rollcall::guide_sections
