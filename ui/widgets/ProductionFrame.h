// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QWidget>

namespace rollcall {

/// A frame around every page, which is coloured for production clusters to set them apart, and striped for the past.
class ProductionFrame final : public QWidget
{
    Q_OBJECT

public:
    explicit ProductionFrame(const Theme &theme, QWidget *content, QWidget *parent = nullptr);
    void setProduction(bool isProduction);
    bool isProduction() const { return m_isProduction; }

    void setPast(bool isPast);
    bool isPast() const { return m_isPast; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const Theme &m_theme;
    bool m_isProduction = false;
    bool m_isPast = false;
};

} // namespace rollcall
