// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QString>
#include <QStringList>
#include <functional>
#include <vector>

class QWidget;

namespace rollcall {

/// All dialogs with which the window asks the user: files, confirmations, errors. Tests replace it with a script. No
/// call blocks: `done` runs once the user has answered, and not at all if the parent is destroyed first.
class Prompts
{
public:
    struct Confirmation
    {
        QString title;
        QString text;
        QString confirm; ///< label of the confirming button
        /// If not empty, the user must type this to enable the button (a production cluster's name).
        QString typed;
        /// Details below the text: a heading with its lines. Scrolls if there is not enough space.
        struct Section
        {
            QString heading;
            QStringList lines;
        };
        std::vector<Section> sections = {};
        /// If not empty, the label of the refusing button, which then becomes the default.
        QString refuse = {};
        /// Called in place of `done` if the user refuses.
        std::function<void()> refused = {};
        /// Like `refused`, but only for the button, since Escape should change nothing.
        std::function<void()> refusedByButton = {};
        /// The page that F1 opens; empty: none.
        QString help = {};
        /// Whether confirming deletes or discards something. Its button then has red text, and is no default.
        bool destroys = false;
        /// Whether the reason is a password, which is neither shown nor trimmed.
        bool isSecret = false;
    };

    virtual ~Prompts() = default;
    virtual void askOpenFile(QWidget *parent, const QString &title, std::function<void(const QString &)> done) = 0;
    /// A `proposed` name that ends in a slash asks for the name of a new folder.
    virtual void askSaveFile(QWidget *parent, const QString &title, const QString &proposed,
                             std::function<void(const QString &)> done) = 0;
    virtual void confirm(QWidget *parent, const Confirmation &question, std::function<void()> done) = 0;
    /// Both are plain text; `details` can be copied.
    virtual void showError(QWidget *parent, const QString &title, const QString &text, const QString &details) = 0;
    /// Like confirm(), but the user has to give a reason of at least `least` letters. `hint` says what it is for.
    virtual void askReason(QWidget *parent, const Confirmation &question, const QString &hint, int least,
                           std::function<void(const QString &)> done) = 0;
};

/// Shows real dialogs.
class DialogPrompts final : public Prompts
{
    Q_DECLARE_TR_FUNCTIONS(DialogPrompts)

public:
    void askOpenFile(QWidget *parent, const QString &title, std::function<void(const QString &)> done) override;
    void askSaveFile(QWidget *parent, const QString &title, const QString &proposed,
                     std::function<void(const QString &)> done) override;
    void confirm(QWidget *parent, const Confirmation &question, std::function<void()> done) override;
    void askReason(QWidget *parent, const Confirmation &question, const QString &hint, int least,
                   std::function<void(const QString &)> done) override;
    void showError(QWidget *parent, const QString &title, const QString &text, const QString &details) override;
};

} // namespace rollcall
