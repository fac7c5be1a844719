// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"

#include <array>

class QComboBox;
class QLabel;
class QLineEdit;

namespace rollcall {

class Languages;
class Notifications;
class SettingRows;

/// All settings on one searchable page. Each takes effect at once.
class SettingsPage final : public Page
{
    Q_OBJECT
public:
    /// One group of settings.
    struct Section
    {
        QString title;
        QString keywords; ///< other words by which it is found
        std::function<QWidget *()> make;
        QWidget *widget = nullptr; ///< null until the page is first shown
    };

    /// The pointers may be null, which leaves out their sections.
    SettingsPage(const PageContext &context, Notifications *notifications, Languages *languages,
                 const QList<QAction *> &clusterActions, QAction *keys, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("settings"); }
    bool hasContent() const override { return true; }
    QString title() const override { return tr("Settings"); }
    QString keywords() const override { return tr("preferences, options, configure"); }
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    void reveal(const Link &link) override;
    bool takeEscape() override;
    QWidget *filterField() override;

    const std::vector<Section> &sections() const { return m_sections; }

private:
    void build();
    QWidget *makeSheet();
    static QComboBox *addChoice(SettingRows &rows, const QString &label, const QString &name);
    QWidget *makeAppearance();
    QWidget *makeLanguage(Languages &languages);
    QWidget *makeRetention();
    void showRetention();
    void changeRetention(std::size_t tier);
    void filter();

    std::shared_ptr<const ClusterFile> m_file; ///< whose retention is shown; null: no cluster is open
    std::vector<Section> m_sections;
    QLineEdit *m_search = nullptr;
    QLabel *m_nothing = nullptr;
    QLabel *m_retentionHint = nullptr;
    std::array<QComboBox *, 3> m_retention{}; ///< raw, by minute, by hour
};

} // namespace rollcall
