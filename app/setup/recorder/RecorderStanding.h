// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/recorder/RecorderMachine.h"

namespace rollcall {

/// Finds out whether the recorder that this user prepared needs attention. It asks no other machine.
class RecorderStanding final : public QObject
{
    Q_OBJECT

public:
    /// `path`: of the cluster file.
    RecorderStanding(const SetupMeans &means, const RecorderNote &note, const QString &path);

    bool isLocal() const { return m_machine != nullptr; }
    bool isOutdated() const { return m_isOutdated; }
    /// Sentences about what a running recorder would miss.
    QStringList warnings() const;
    /// Only for this computer, once it has answered.
    const std::optional<RecorderSurvey> &survey() const { return m_survey; }

Q_SIGNALS:
    void changed();

private:
    std::unique_ptr<RecorderCopy> m_copy;
    std::unique_ptr<RecorderMachine> m_machine;
    std::optional<RecorderSurvey> m_survey;
    RecorderNote m_note; ///< empty if it is about another recorder
    bool m_isOutdated = false;
};

} // namespace rollcall
