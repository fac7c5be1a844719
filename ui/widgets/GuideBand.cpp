// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/GuideBand.h"

#include "ui/models/guide/GuideWords.h"
#include "ui/widgets/NoticeBar.h"

#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

GuideBand::GuideBand(OpenClusters &clusters, const Theme &theme, GuideSessions *guide, QWidget *content,
                     QWidget *parent)
    : QWidget(parent), m_clusters(clusters), m_guide(guide), m_bar(new NoticeBar(theme, this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_bar->setObjectName(u"guideBand"_s);
    m_bar->setAccessibleName(tr("Procedures in progress"));
    layout->addWidget(m_bar);
    layout->addWidget(content, 1);
    if (!guide)
        return;
    connect(guide, &GuideSessions::changed, this, &GuideBand::refresh);
    connect(m_bar, &NoticeBar::actionWanted, this, [this](int line) {
        if (static_cast<std::size_t>(line) < m_lines.size())
            Q_EMIT guideWanted(m_lines[static_cast<std::size_t>(line)]);
    });
    refresh();
}

std::pair<QString, QString> GuideBand::stepOf(ClusterKey cluster) const
{
    const GuideController *session = m_guide && cluster.isValid() ? m_guide->of(cluster) : nullptr;
    if (!session || !session->state().current())
        return {};
    const RolloutState &state = session->state();
    const QString step = guide_words::position(state.step, state.plan->steps.size());
    return {state.isPaused ? tr("%1 (paused)").arg(step) : step, guide_words::text(state.current()->title)};
}

void GuideBand::setShownPage(ClusterKey cluster, bool isGuide)
{
    m_isGuideShown = isGuide;
    m_shown = cluster;
    refresh();
}

void GuideBand::refresh()
{
    if (!m_guide)
        return;
    std::vector<NoticeBar::Notice> notices;
    m_lines.clear();
    for (const ClusterKey cluster : m_clusters.keys()) {
        const auto [step, title] = stepOf(cluster);
        if (cluster == m_shown && (m_isGuideShown || !step.isEmpty()))
            continue;
        const QString name = Wording::plain(m_clusters.state(cluster)->file->name, 60);
        if (!step.isEmpty()) {
            notices.push_back({tr("%1, %2: %3").arg(name, step, title), tr("Open the Guide")});
            m_lines.push_back(cluster);
        } else if (const GuideSessions::Interrupted *interrupted = m_guide->interrupted(cluster)) {
            notices.push_back({tr("%1: “%2” was interrupted at step %3 of %4.")
                                   .arg(name, guide_words::text(interrupted->plan->title))
                                   .arg(std::min(interrupted->step + 1, interrupted->plan->steps.size()))
                                   .arg(interrupted->plan->steps.size()),
                               tr("Continue…")});
            m_lines.push_back(cluster);
        }
    }
    m_bar->setNotices(notices);
}

} // namespace rollcall
