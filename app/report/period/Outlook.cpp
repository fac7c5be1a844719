// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/Outlook.h"

#include "guide/plan/PatchContents.h"
#include "guide/plan/VersionOffers.h"
#include "health/wording/Phrases.h"

#include <algorithm>
#include <map>

namespace rollcall {

namespace {

/// What runs out first on any target.
struct FirstEnds
{
    std::optional<Version> version;
    QDateTime certificate;
    QString host;
    QDateTime licence;

    void add(const TargetState &target, const QString &product)
    {
        const auto isSooner = [](const QDateTime &end, const QDateTime &than) {
            return end.isValid() && (!than.isValid() || end < than);
        };
        if (const auto runs = Version::parse(target.version.value_or(QString()));
            runs && target.settings.isNode() && target.settings.product == product)
            version = std::min(*runs, version.value_or(*runs));
        if (const QDateTime end = target.certificateExpiresAt.value_or(QDateTime()); isSooner(end, certificate)) {
            certificate = end;
            host = Wording::plain(target.settings.url.host());
        }
        if (const LicenseFact *fact = current(target.facts.license); fact && isSooner(fact->expiresAt, licence))
            licence = fact->expiresAt;
    }
};

} // namespace

std::optional<OutlookLine> missingFixes(const ClusterState &state, const UpgradeData &releases, const Wording &wording)
{
    FirstEnds first;
    for (const TargetStatePtr &target : state.targets)
        first.add(*target, releases.product);
    const Release *line = first.version ? releases.release(*first.version) : nullptr;
    const PatchContents patches =
        line ? PatchContents::between(releases, *first.version, line->latest) : PatchContents();
    if (patches.securityReleases == 0)
        return std::nullopt;
    const QString newest = line->latest.toString();
    return OutlookLine{.state = patches.highest >= PatchStatement::Severity::High ? State::Warning : State::Unknown,
                       .text = Phrases(wording.language(), nullptr)
                                   .say({QT_TRANSLATE_NOOP("Wording", "{version} is out.")}, {{"version", newest}}) +
                               u' ' + patches.securityText(wording),
                       .upgradeTo = newest};
}

std::vector<OutlookLine> comingUp(const ClusterState &state, const UpgradeData &releases, const PeriodStyle &style)
{
    FirstEnds first;
    for (const TargetStatePtr &target : state.targets)
        first.add(*target, releases.product);
    const Phrases phrases(style.wording.language(), nullptr);
    const QDate today = state.utc.toTimeZone(style.zone).date();
    const Version version = first.version.value_or(Version());
    std::multimap<QDate, OutlookLine> byDate;
    const auto add = [&](const QDate &end, const char *coming, const char *past, OutlookLine line) {
        const qint64 days = today.daysTo(end);
        if (!end.isValid() || days > 90)
            return;
        line.state = days <= 30 ? State::Warning : State::Unknown;
        line.isPast = days < 0;
        line.text =
            phrases.say({line.isPast ? past : coming},
                        {{"date", end.toString(Qt::ISODate)}, {"version", version.release()}, {"host", first.host}});
        if (days > 0)
            line.note = phrases.say({QT_TRANSLATE_N_NOOP("Wording", "In {count} day"), "In {count} days"}, int(days),
                                    {{"count", phrases.figure(double(days))}});
        byDate.emplace(end, std::move(line));
    };
    if (first.version) {
        OutlookLine line;
        for (const VersionOffer &offer : versionOffers(releases, version, today)) {
            if (offer.isRecommended && !version.isSameRelease(offer.release.minor))
                line.upgradeTo = offer.release.latest.toString();
        }
        const auto dated =
            std::ranges::find_if(releases.releases, [](const Release &each) { return each.supportEnds.isValid(); });
        if (dated != releases.releases.end() && version < dated->minor && dated->supportEnds < today)
            add(dated->supportEnds, "", QT_TRANSLATE_NOOP("Wording", "Support for {version} has ended"), line);
        else if (const Release *release = releases.release(version))
            add(release->supportEnds, QT_TRANSLATE_NOOP("Wording", "Support for {version} ends on {date}"),
                QT_TRANSLATE_NOOP("Wording", "Support for {version} ended on {date}"), line);
    }
    add(first.certificate.toTimeZone(style.zone).date(),
        QT_TRANSLATE_NOOP("Wording", "The certificate of {host} expires on {date}"),
        QT_TRANSLATE_NOOP("Wording", "The certificate of {host} expired on {date}"), {});
    add(first.licence.toTimeZone(style.zone).date(), QT_TRANSLATE_NOOP("Wording", "The licence expires on {date}"),
        QT_TRANSLATE_NOOP("Wording", "The licence expired on {date}"), {});
    std::vector<OutlookLine> lines;
    lines.reserve(byDate.size());
    for (auto &[date, line] : byDate)
        lines.push_back(std::move(line));
    return lines;
}

} // namespace rollcall
