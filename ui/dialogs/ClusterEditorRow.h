// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/setup/ClusterForms.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace rollcall {

class Theme;

/// The controls for one key of the cluster file, with room for a message below them. The main control is named by the
/// key's path.
class ClusterEditorRow final : public QWidget
{
    Q_OBJECT

public:
    /// `canStore`: offer to enter the value of a keychain entry.
    ClusterEditorRow(const Theme &theme, FormField field, const ClusterDraft &draft, bool canStore, QWidget *parent);

    const FormField &field() const { return m_field; }
    /// Shows the draft's value without emitting edited().
    void load();
    /// An empty text hides the message.
    void setMessage(const QString &text, const QColor &ink);

Q_SIGNALS:
    void edited(const QJsonValue &value);
    void secretWanted(const QString &keychainName);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void makeChoice();
    bool isRole() const { return m_field.path.endsWith(u"].role"); }
    void offerRoles();
    void onChosen();
    void refreshReference();
    QJsonValue value() const;

    FormField m_field;
    const ClusterDraft &m_draft;
    QJsonObject m_switchedOff; ///< restored when the switch is turned on again
    QComboBox *m_choice = nullptr;
    QLineEdit *m_line = nullptr;
    QPlainTextEdit *m_lines = nullptr;
    QPushButton *m_enter = nullptr;
    QLabel *m_message = nullptr;
};

} // namespace rollcall
