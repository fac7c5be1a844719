// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/compare/CompareReader.h"

class QComboBox;
class QLineEdit;

namespace rollcall {

class CompareCards;
class EmptyState;
class SegmentedSwitch;

/// Settings and software compared between nodes, over time, or between two bundles.
class ComparePage final : public Page
{
    Q_OBJECT

public:
    ComparePage(const PageContext &context, bool hasGuide, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("compare"); }
    QString title() const override { return tr("Compare"); }
    QString keywords() const override { return tr("differences, configuration, versions, plugins, what changed"); }
    QString subject() const override { return id(); }
    bool hasContent() const override;
    void reveal(const Link &link) override;
    bool takeEscape() override;
    QWidget *filterField() override;

    bool isReading() const { return m_reader.isReading(); }

private:
    using Mode = CompareReader::Mode;

    QWidget *makeTools();
    QWidget *makeFiles();
    Mode mode() const;
    /// The opened files, if their configurations belong to what is shown.
    QStringList openedFiles() const;
    /// Returns whether another one is chosen now.
    bool listProducts();
    void showMismatch(TargetId target);
    void read();
    void askForSettings();
    void showNotices();
    /// With the filter applied.
    CompareSheet shownSheet() const;
    void showSheet();
    void exportSheet();
    void follow(const QString &link);

    bool m_hasGuide;
    CompareReader m_reader;
    Job m_findingIncident;
    QString m_before;
    QString m_after;
    QStringList m_products;
    bool m_isAwaited = false; ///< the next result is said aloud

    SegmentedSwitch *m_mode = nullptr;
    SegmentedSwitch *m_scope = nullptr;
    QComboBox *m_product = nullptr;
    QLineEdit *m_filter = nullptr;
    QPushButton *m_export = nullptr;
    QPushButton *m_fix = nullptr;
    QPushButton *m_open = nullptr;
    QPushButton *m_cancel = nullptr;
    QWidget *m_files = nullptr;
    CompareCards *m_cards;
    EmptyState *m_empty;
};

} // namespace rollcall
