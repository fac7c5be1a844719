// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/panels/Panel.h"

namespace rollcall {

class CardLinesView;
class PartStrip;

/// The side card while a part's chip is pressed: what is known of it.
class PartCard final : public Panel
{
    Q_OBJECT

public:
    PartCard(const PageContext &context, const PartStrip &strip, QWidget *parent);
    void refresh(ClusterKey cluster) override;

Q_SIGNALS:
    void closed();
    /// `index` is that in the state's diagnosis.
    void problemWanted(int index);

private:
    const PartStrip &m_strip;
    CardLinesView *m_lines;
};

} // namespace rollcall
