// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/TargetSet.h"

#include "probe/Session.h"

#include <algorithm>

namespace rollcall {

int WatchedTarget::placeOf(const ProbeSpecPtr &spec) const
{
    const auto it = std::ranges::find(specs, spec);
    return it == specs.end() ? -1 : static_cast<int>(it - specs.begin());
}

std::vector<TargetId> TargetSet::setFile(const ClusterFile &file)
{
    m_unasked = file.targetCount();
    std::vector<WatchedTarget> oldTargets =
        std::exchange(m_targets, std::vector<WatchedTarget>(static_cast<std::size_t>(m_unasked)));
    // State follows the address: a renamed node keeps it, and another machine under an old name starts from scratch.
    std::vector<TargetId> origins(m_targets.size());
    QSet<QString> names; // of the targets that stay or are taken
    for (int i = 0; i < m_unasked; ++i)
        names.insert(file.targetName(TargetId{i}));
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        const TargetSettings &settings = m_targets[i].settings = file.settings(TargetId{static_cast<int>(i)});
        m_targets[i].product = productNamed(settings.product);
        if (!m_targets[i].product)
            markAsked(m_targets[i]);
        const auto isAtAddress = [&settings](const TargetSettings &old) {
            return old.isProxy == settings.isProxy && old.url == settings.url && old.product == settings.product;
        };
        auto same = std::ranges::find_if(oldTargets, [&](const WatchedTarget &old) {
            return old.settings.name == settings.name && isAtAddress(old.settings);
        });
        if (same == oldTargets.end() && !settings.isPod())
            same = std::ranges::find_if(oldTargets, [&](const WatchedTarget &old) {
                return isAtAddress(old.settings) && old.settings.connectTo == settings.connectTo &&
                       !names.contains(old.settings.name);
            });
        if (same == oldTargets.end())
            continue;
        names.insert(same->settings.name);
        origins[i] = TargetId{static_cast<int>(same - oldTargets.begin())};
        m_targets[i].answers = std::move(same->answers);
        m_targets[i].formerSpecs = same->formerSpecs.empty() ? std::move(same->specs) : std::move(same->formerSpecs);
        if (same->isAsked)
            markAsked(m_targets[i]);
    }
    return origins;
}

const Secret *TargetSet::newSession(const ProbeSpec &spec)
{
    if (!spec.session || !spec.session->token() || spec.target.index() >= size())
        return nullptr;
    std::optional<Secret> &known = m_targets[spec.target.index()].session;
    if (known == spec.session->token())
        return nullptr;
    known = spec.session->token();
    return &*known;
}

bool WatchedTarget::acceptsCanary(const TargetFacts &facts, TimePoint now) const
{
    if (now < limitedUntil)
        return false;
    const auto isServing = [](const Boxed<Known<HealthFact>> &health) {
        const HealthFact *fact = current(health);
        return !fact || fact->phase == HealthFact::Phase::Serving;
    };
    return isServing(facts.health) && isServing(facts.deepHealth);
}

ProbeSpecPtr withSession(ProbeSpec spec, std::shared_ptr<TcpSession> session)
{
    std::get<TcpRequest>(spec.request).session = std::move(session);
    return std::make_shared<const ProbeSpec>(std::move(spec));
}

ProbeSpecPtr withSessionsOf(const ProbeSpecPtr &spec, const std::vector<ProbeSpecPtr> &former)
{
    const auto before = std::ranges::find(former, spec->id, &ProbeSpec::id);
    if (before == former.end())
        return spec;
    if (spec->isTcp() && spec->tcp().session && (*before)->isTcp() && (*before)->tcp().session)
        return withSession(*spec, (*before)->tcp().session);
    if (!spec->session || !(*before)->session)
        return spec;
    auto kept = std::make_shared<ProbeSpec>(*spec);
    kept->session = (*before)->session;
    return kept;
}

} // namespace rollcall
