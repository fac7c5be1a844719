// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trust/Agreement.h"
#include "ui/Prompts.h"
#include "ui/models/setup/ClusterForms.h"
#include "ui/theme/Theme.h"

#include <QDialog>

class QListWidget;
class QPlainTextEdit;
class QPushButton;
class QScrollArea;
class QTabWidget;

namespace rollcall {

class Agreements;
class ClusterEditor;
class ClusterEditorRow;
class SecretVault;
class WrappedLabel;

/// What the editor can do besides editing. It does not offer what is left out.
struct EditorServices
{
    SecretVault *secrets = nullptr;
    /// Tests the connection to one node of the unsaved file, whose paths are absolute.
    std::function<void(const ClusterFile &file, TargetId node, ClusterEditor *editor)> testNode = {};
};

/// An editor for cluster files: forms for every key, and the text itself. Validates while typing, with the same code
/// that reads the file, and changes only what the user changed.
class ClusterEditor final : public QDialog
{
    Q_OBJECT

public:
    /// For a new cluster, `path` is empty and is asked for on saving.
    ClusterEditor(const Theme &theme, Prompts &prompts, const QString &path, const QByteArray &json,
                  QWidget *parent = nullptr, EditorServices services = {});

    /// Selects a form by its FormPage::id.
    void showForm(const QString &id);
    /// Sets the node's `tls.pin`, as a step that can be undone.
    void pinKey(TargetId node, const QString &pin);
    /// Asks for database servers, and suggests these.
    void addDatabase(const QString &servers = {});
    /// Validates and saves the file. saved() follows on success.
    void save();
    /// Asks before it discards changes.
    void reject() override;

    void done(int result) override;
    /// What saving now would agree to, in addition to `stored`.
    std::vector<Agreement> typedAgreements(const Agreements &stored) const;
    /// Whether closing would lose changes.
    bool isModified() const { return m_draft.isModified(); }

Q_SIGNALS:
    void saved(const QString &path);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeForms();
    QWidget *makeText();
    QPushButton *addButton(QLayout *row, const QString &name, const QString &title,
                           const std::function<void()> &action);
    ClusterEditorRow *makeRow(const FormField &field, QWidget *page);
    void buildForm();
    void listForms();
    void travel(void (ClusterDraft::*step)());
    void loadTab();
    void refresh();
    bool isBlank(const QString &path) const;
    void showFormFaults(const std::vector<FileFault> &faults);
    void showTextFaults(const std::vector<FileFault> &faults);
    void summarize(const QStringList &lines, const QColor &ink);
    std::optional<ClusterFile> resolved(const ClusterDraft &draft) const;
    void testNode();
    void write(const QString &path);

    const Theme &m_theme;
    Prompts &m_prompts;
    EditorServices m_services;
    QString m_path;
    QByteArray m_original; ///< the file as read, to detect changes by someone else
    ClusterDraft m_draft;
    QStringList m_newSecrets; ///< keychain entries that go again unless the saved file refers to them
    QList<FormPage> m_pages;
    FormPage m_page;
    QList<ClusterEditorRow *> m_rows;

    QTabWidget *m_tabs = nullptr;
    QListWidget *m_list = nullptr;
    QScrollArea *m_scroll = nullptr;
    QPlainTextEdit *m_text = nullptr;
    WrappedLabel *m_summary = nullptr;
    QPushButton *m_remove = nullptr;
    QPushButton *m_test = nullptr;
    QPushButton *m_undo = nullptr;
    QPushButton *m_redo = nullptr;
    QPushButton *m_save = nullptr;
};

} // namespace rollcall
