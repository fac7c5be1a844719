// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/ReleaseUpdate.h"

#include <QWidget>

class QPushButton;

namespace rollcall {

class Label;
class Theme;

/// Reads the release feed when it is pressed, and shows the result. Hidden for products without a table of releases.
class ReleasesButton : public QWidget
{
    Q_OBJECT
public:
    ReleasesButton(const Theme &theme, const QString &product, QWidget *parent = nullptr);
    void setProduct(const QString &product);

Q_SIGNALS:
    /// loadUpgradeData() has newer data now.
    void updated();

private:
    void ask();
    void finish(const Result<std::vector<Release>> &news);

    QPushButton *m_button;
    Label *m_result;
    QString m_product;
    std::unique_ptr<ReleaseUpdate> m_update;
    bool m_isAsking = false;
};

} // namespace rollcall
