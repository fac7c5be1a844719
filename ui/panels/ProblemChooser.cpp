// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemChooser.h"
#include "health/wording/Phrases.h"
#include "ui/models/Words.h"
#include "ui/models/board/PartGroup.h"
#include "ui/widgets/SegmentedSwitch.h"
#include <QAbstractButton>
#include <QHBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

ProblemChooser::ProblemChooser(const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_theme(theme),
      m_switch(new SegmentedSwitch(theme, tr("Problem"), QStringList(4), this)),
      m_list(new QComboBox(this))
{
    m_switch->setObjectName(u"problemSwitch"_s);
    m_list->setObjectName(u"problemList"_s);
    m_list->setAccessibleName(tr("Problem"));
    m_list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->addWidget(m_switch, 0, Qt::AlignLeading);
    line->addWidget(m_list, 1);
    connect(m_switch, &SegmentedSwitch::activated, this, &ProblemChooser::choose);
    connect(m_list, &QComboBox::activated, this, &ProblemChooser::choose);
}

void ProblemChooser::choose(int index)
{
    m_chosen = m_keys.value(index);
    Q_EMIT chosen();
}

int ProblemChooser::current() const
{
    return std::max(0, int(m_keys.indexOf(m_chosen)));
}

bool ProblemChooser::fit(const QStringList &texts, int room) const
{
    const auto isUnique = [&texts](const QString &text) { return texts.count(text) == 1; };
    return texts.size() <= m_switch->count() && std::ranges::all_of(texts, isUnique) &&
           QFontMetrics(m_theme.font(Theme::Text::Body, true)).horizontalAdvance(texts.join(u' ')) +
                   texts.size() * m_theme.unit(3) <
               room;
}

void ProblemChooser::setProblems(const ClusterFile &file, const std::vector<Problem> &problems, int room)
{
    const Phrases phrases(words::wording().language(), &file);
    QStringList texts;
    QStringList names;
    m_keys.clear();
    for (const Problem &problem : problems) {
        const QString reason = words::wording().shortReason(problem.cause());
        const QString who = problem.blamed.empty() ? PartGroup::blamedFor(problem) : phrases.names(problem.blamed, 2);
        const bool saysAll = problem.blamed.empty() && reason.contains(who, Qt::CaseInsensitive);
        names << (who.isEmpty() ? phrases.capital(reason) : who);
        texts << (saysAll ? phrases.capital(reason) : tr("%1: %2").arg(who, reason));
        m_keys << file.name + (problem.id.isEmpty() ? texts.last() : problem.id);
    }
    if (!m_keys.contains(m_chosen))
        m_chosen.clear();
    setVisible(problems.size() > 1);

    const QStringList segments = fit(texts, room) ? texts : fit(names, room) ? names : QStringList();
    m_switch->setVisible(!segments.isEmpty());
    m_list->setVisible(segments.isEmpty());
    for (int i = 0; i < m_switch->count(); ++i) {
        m_switch->segment(i)->setText(segments.value(i).replace(u'&', u"&&"_s));
        m_switch->segment(i)->setVisible(i < segments.size());
    }
    if (!segments.isEmpty())
        return m_switch->setCurrentIndex(current());
    if (m_list->count() != texts.size()) {
        m_list->clear();
        m_list->addItems(texts);
    }
    for (int i = 0; i < m_list->count(); ++i) { // the reason at the end stays
        m_list->setItemText(i, m_list->fontMetrics().elidedText(texts[i], Qt::ElideMiddle, room - m_theme.unit(5)));
        m_list->setItemData(i, texts[i], Qt::AccessibleTextRole);
        m_list->setItemData(i, u"<div>%1</div>"_s.arg(texts[i].toHtmlEscaped()), Qt::ToolTipRole);
    }
    m_list->setCurrentIndex(current());
}

} // namespace rollcall
