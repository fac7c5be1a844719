// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/BoardTools.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/SegmentedSwitch.h"
#include <QHBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

BoardTools::BoardTools(const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_title(new Label(theme, Label::Role::Title, {}, this)),
      m_filter(new QLineEdit(this)),
      m_densities(new SegmentedSwitch(theme, tr("View"), {tr("Tiles"), tr("List")}, this))
{
    m_title->setObjectName(u"boardTitle"_s);
    m_filter->setObjectName(u"filter"_s);
    m_filter->setAccessibleName(tr("Filter"));
    m_filter->setPlaceholderText(tr("Filter ( / )"));
    m_filter->setToolTip(tr("Name, version, state, reason, cluster or group. !word leaves out what matches."));
    m_filter->setClearButtonEnabled(true);
    m_filter->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);

    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(theme.unit());
    line->addWidget(m_title, 0, Qt::AlignVCenter);
    line->addStretch(1);
    line->addWidget(m_filter);
    line->addWidget(m_densities);
    connect(m_densities, &SegmentedSwitch::activated, this,
            [this](int index) { Q_EMIT densityChosen(index == 0 ? Density::Desk : Density::List); });
}

void BoardTools::setTitle(const QString &title)
{
    m_title->setTextOrHide(title);
}

void BoardTools::setDensity(Density density)
{
    m_densities->setCurrentIndex(density == Density::List ? 1 : 0);
}

} // namespace rollcall
