// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Prompts.h"

#include <QStringList>
#include <deque>

namespace rollcall::test {

/// Answers the program's questions to the user from a script, and records what was shown.
class ScriptedPrompts final : public Prompts
{
public:
    struct Shown
    {
        QString title;
        QString text;
        QString details;
    };

    void askOpenFile(QWidget *, const QString &, std::function<void(const QString &)> done) override
    {
        answer(filesToOpen, done);
    }
    void askSaveFile(QWidget *, const QString &, const QString &proposed,
                     std::function<void(const QString &)> done) override
    {
        proposals << proposed;
        answer(filesToSave, done);
    }
    void confirm(QWidget *, const Confirmation &question, std::function<void()> done) override
    {
        questions << question.text;
        confirmations.push_back(question);
        for (const Confirmation::Section &section : question.sections)
            questions.back() += u'\n' + section.heading + u'\n' + section.lines.join(u'\n');
        if (confirms)
            done();
        else if (question.refused)
            question.refused();
        else if (question.refusedByButton)
            question.refusedByButton();
    }
    void askReason(QWidget *, const Confirmation &question, const QString &, int least,
                   std::function<void(const QString &)> done) override
    {
        questions << question.text;
        confirmations.push_back(question);
        if (reason.size() >= least)
            done(reason);
    }
    void showError(QWidget *, const QString &title, const QString &text, const QString &details) override
    {
        errors.push_back({title, text, details});
    }

    std::deque<QString> filesToOpen; ///< used in order; once empty, the user cancels
    std::deque<QString> filesToSave;
    bool confirms = true;
    QString reason = QStringLiteral("Agreed with the on-call team"); ///< given for every question; too short: cancels
    QStringList proposals;
    QStringList questions;
    std::vector<Confirmation> confirmations; ///< all confirmations requested so far
    std::vector<Shown> errors;

private:
    static void answer(std::deque<QString> &script, const std::function<void(const QString &)> &done)
    {
        if (script.empty())
            return;
        const QString next = script.front();
        script.pop_front();
        done(next);
    }
};

} // namespace rollcall::test
