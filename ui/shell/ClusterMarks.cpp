// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/ClusterMarks.h"

#include "ui/models/Words.h"
#include "ui/theme/StateShape.h"

#include <QHBoxLayout>
#include <QTextDocument>
#include <QToolButton>

namespace rollcall {

using namespace Qt::StringLiterals;

ClusterMarks::ClusterMarks(const OpenClusters &clusters, const Theme &theme, QWidget *parent)
    : QWidget(parent), m_clusters(clusters), m_theme(theme)
{
    constexpr std::size_t Most = 8;
    auto *line = new QHBoxLayout(this);
    line->setSpacing(0);
    for (std::size_t i = 0; i < Most; ++i) {
        QToolButton *button = m_buttons.emplace_back(new QToolButton(this));
        button->setObjectName(u"clusterMark%1"_s.arg(i));
        button->setAutoRaise(true);
        connect(button, &QToolButton::clicked, this, [this, i] { Q_EMIT chosen(m_keys[i]); });
        line->addWidget(button);
    }
    line->addStretch();
    hide();
}

void ClusterMarks::refresh(int width)
{
    m_keys = m_clusters.worstFirst();
    const int margin = m_theme.unit(1.75), size = m_theme.unit(3);
    const auto room = std::size_t(std::max(1, (width - 2 * margin) / size));
    layout()->setContentsMargins(margin, 0, 0, 0);
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        QToolButton &button = *m_buttons[i];
        button.setVisible(i < std::min(m_keys.size(), room));
        if (button.isHidden() || m_keys.size() < 2)
            continue;
        const ClusterStatePtr state = m_clusters.state(m_keys[i]);
        const QString text =
            tr("%1: %2").arg(Wording::plain(state->file->name, 60), words::stateWord(state->confirmedState()));
        button.setFixedSize(size, size);
        button.setIconSize({m_theme.unit(2), m_theme.unit(2)});
        button.setIcon(
            markPixmap(toneOf(state->confirmedState()), m_theme.colours(), m_theme.unit(2), devicePixelRatioF()));
        button.setAccessibleName(text);
        button.setToolTip(Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal));
    }
    setVisible(m_keys.size() > 1);
}

} // namespace rollcall
