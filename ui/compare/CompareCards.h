// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/compare/CompareSheet.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/ScrollArea.h"

namespace rollcall {

class Card;
class Fold;
class Label;
class TextGridView;

/// A comparison as cards: settings, software, and what was not compared. The one with the differences comes first.
class CompareCards final : public ScrollArea
{
    Q_OBJECT

public:
    explicit CompareCards(const Theme &theme, QWidget *parent = nullptr);

    void setSheet(const CompareSheet &sheet);

Q_SIGNALS:
    void linkPressed(const QString &link);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeRoom();

    const Theme &m_theme;
    TextGridView *m_settings;
    TextGridView *m_expected;
    TextGridView *m_software;
    Label *m_noSettings;
    Label *m_gaps;
    Fold *m_fold;
    Card *m_softwareCard;
    Card *m_gapsCard;
};

} // namespace rollcall
