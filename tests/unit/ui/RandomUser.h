// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Prompts.h"

#include <QObject>
#include <QUrl>
#include <random>

class QAction;

namespace rollcall {
class MainWindow;
}

namespace rollcall::test {

/// Shows the real questions, so that they can stay open, but never a file dialog.
class ConfinedPrompts final : public Prompts
{
public:
    using Answer = std::function<void(const QString &)>;

    void askOpenFile(QWidget *, const QString &, Answer done) override { done(toOpen); }
    void askSaveFile(QWidget *, const QString &, const QString &proposed, Answer done) override
    {
        done(folder + u"/saved-" + proposed.section(u'/', -1));
    }
    void confirm(QWidget *parent, const Confirmation &question, std::function<void()> done) override
    {
        m_dialogs.confirm(parent, question, std::move(done));
    }
    void askReason(QWidget *parent, const Confirmation &question, const QString &hint, int least, Answer done) override
    {
        m_dialogs.askReason(parent, question, hint, least, std::move(done));
    }
    void showError(QWidget *parent, const QString &title, const QString &text, const QString &details) override
    {
        errors << title;
        m_dialogs.showError(parent, title, text, details);
    }

    QString toOpen;
    QString folder; ///< for all that is saved
    QStringList errors;

private:
    DialogPrompts m_dialogs;
};

/// Uses whatever a window offers, and prints each action before it. It never changes an address or names a key, and
/// links lead nowhere. The window must have no means for setup, hosts or notifications.
class RandomUser final : public QObject
{
    Q_OBJECT

public:
    RandomUser(MainWindow &window, unsigned seed);
    ~RandomUser() override;

    int below(qsizetype limit) { return int(m_random() % std::size_t(limit)); }
    void act();
    void press(QKeyCombination keys);
    QWidget &focused();
    void closeDialogs();
    static void note(const QString &action);

private:
    Q_SLOT void ignoreLink(const QUrl &) {}
    /// The popup, dialog or window that takes input.
    QWidget &front();
    void click(QWidget &within, bool wantsButton);
    void choose(QList<QAction *> actions);

    MainWindow &m_window;
    std::mt19937 m_random;
    QByteArray m_path = qgetenv("PATH");
};

} // namespace rollcall::test
