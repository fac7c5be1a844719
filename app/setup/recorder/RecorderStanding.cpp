// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/recorder/RecorderStanding.h"

#include "cluster/ExtraSettings.h"

namespace rollcall {

RecorderStanding::RecorderStanding(const SetupMeans &means, const RecorderNote &note, const QString &path)
{
    const RecorderPlace &place = note.place;
    const Result<ClusterFile> file = ClusterFile::load(path); // a watch's file also has the pods
    if (!file || (!place.isLocal() && file.value().extras->recorder != RecorderSettings{place.login, place.name}))
        return;
    m_note = note;
    m_copy = std::make_unique<RecorderCopy>(means, file.value(), place.isLocal());
    connect(m_copy.get(), &RecorderCopy::finished, this, [this, digest = note.digest] {
        m_isOutdated = m_copy->fault().isEmpty() && m_copy->digest() != digest;
        Q_EMIT changed();
    });
    if (!place.isLocal())
        return;
    m_machine = std::make_unique<RecorderMachine>(means, place, path);
    m_machine->look([this](const Result<RecorderSurvey> &survey) {
        m_survey = survey ? survey.value() : RecorderSurvey();
        Q_EMIT changed();
    });
}

QStringList RecorderStanding::warnings() const
{
    QStringList all;
    if (!(m_survey ? m_survey->lingers : m_note.lingers))
        all << tr("It stops when its user logs out.");
    if (!m_note.nodeBeside.isEmpty())
        all << tr("It would fail together with %1.").arg(m_note.nodeBeside);
    if (!m_note.unreached.isEmpty())
        all << tr("It cannot log in to %1.").arg(m_note.unreached.join(u", "));
    return all;
}

} // namespace rollcall
