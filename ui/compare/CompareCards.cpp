// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/CompareCards.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/TextGridView.h"
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

CompareCards::CompareCards(const Theme &theme, QWidget *parent)
    : ScrollArea(parent),
      m_theme(theme),
      m_settings(new TextGridView(theme, u"compareSettings"_s, tr("Comparison"))),
      m_expected(new TextGridView(theme, u"compareExpected"_s, tr("Expected to differ"))),
      m_software(new TextGridView(theme, u"compareSoftware"_s, tr("Software"))),
      m_noSettings(new Label(theme)),
      m_gaps(new Label(theme, Label::Role::Muted)),
      m_fold(new Fold(theme, {})),
      m_softwareCard(new Card(theme)),
      m_gapsCard(new Card(theme, tr("Not compared")))
{
    m_noSettings->setObjectName(u"compareNoSettings"_s);
    m_gaps->setObjectName(u"compareGaps"_s);
    m_gaps->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_fold->button()->setObjectName(u"compareFold"_s);
    auto *card = new Card(theme);
    card->setFlush();
    card->body()->setSpacing(0);
    // The table is beside the fold, not in it, so that its columns line up with those above.
    for (QWidget *part : std::initializer_list<QWidget *>{m_settings, m_noSettings, m_fold, m_expected})
        card->body()->addWidget(part);
    connect(m_fold, &Fold::toggled, m_expected, &QWidget::setVisible);
    connect(m_settings, &TextGridView::linkPressed, this, &CompareCards::linkPressed);
    m_softwareCard->setFlush();
    m_softwareCard->body()->addWidget(m_software);
    m_gapsCard->body()->addWidget(m_gaps);
    for (Card *each : {card, m_softwareCard, m_gapsCard})
        body()->addWidget(each);
    body()->addStretch(1);
    connect(&theme, &Theme::changed, this, &CompareCards::makeRoom);
}

void CompareCards::setSheet(const CompareSheet &sheet)
{
    m_settings->setGrid(sheet.settings);
    m_settings->setVisible(!sheet.settings.rows.empty());
    m_noSettings->setTextOrHide(sheet.settings.rows.empty() ? sheet.noDifference : QString());
    const auto expected = static_cast<int>(sheet.expected.rows.size());
    m_fold->setTitle(tr("%n setting(s) differ as expected: each node's own address or name", nullptr, expected));
    m_fold->setVisible(expected > 0);
    m_expected->setGrid(sheet.expected);
    m_expected->setVisible(expected > 0 && m_fold->isOpen());
    m_software->setGrid(sheet.software);
    m_softwareCard->setVisible(!sheet.software.rows.empty());
    const int place = sheet.software.notable() > 0 && sheet.settings.notable() == 0 ? 0 : 1;
    if (body()->indexOf(m_softwareCard) != place) {
        body()->removeWidget(m_softwareCard);
        body()->insertWidget(place, m_softwareCard);
    }
    m_gaps->setText(sheet.gaps.join(u'\n'));
    m_gapsCard->setVisible(!sheet.gaps.isEmpty());
}

void CompareCards::resizeEvent(QResizeEvent *event)
{
    ScrollArea::resizeEvent(event);
    makeRoom();
}

void CompareCards::makeRoom()
{
    const int margin = cellMargin(m_theme);
    body()->setSpacing(m_theme.gap());
    m_noSettings->setContentsMargins(margin, margin, margin, margin);
    m_fold->setContentsMargins(margin, m_theme.unit(0.75), margin, m_theme.unit(0.25));
    // A long table keeps its header, and the next card stays in sight.
    for (TextGridView *table : {m_settings, m_expected, m_software})
        table->setHeightLimit(std::max(height() - m_theme.unit(14), 4 * m_theme.rowHeight()));
}

} // namespace rollcall
