// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/guide/WindowRehearsal.h"

#include "platform/NamedFile.h"
#include "ui/models/guide/GuideSessions.h"

#include <QPointer>

namespace rollcall {

using namespace Qt::StringLiterals;

WindowRehearsal::WindowRehearsal(Clock &clock, GuideSessions &guide, const QString &product, const QString &release)
    : RehearsalClient(clock, {.release = release, .product = product}), m_guide(guide)
{
    connect(this, &RehearsalClient::opened, this, &WindowRehearsal::examine);
    connect(&guide, &GuideSessions::rehearsalSetAside, this, [this] {
        if (std::exchange(m_isKept, false))
            Q_EMIT abandoned();
    });
}

void WindowRehearsal::examine()
{
    constexpr qint64 Largest = qint64{1024} * 1024;
    const Result<QByteArray> read = NamedFile::readPatiently(clusterFile(), Largest);
    const QByteArray text = read ? read.value() : QByteArray();
    const Result<ClusterFile> file = ClusterFile::parse(text, u"built-in cluster"_s);
    // It is still changed after a renewal if somebody else takes part.
    if (!file || !isChanged() || m_wasRenewed) {
        Q_EMIT ready(text);
        return;
    }
    m_guide.findInterrupted(file.value(), [this, self = QPointer(this), text](bool isFound) {
        if (!self || !isOpen())
            return;
        m_isKept = isFound;
        m_wasRenewed = !isFound;
        if (isFound)
            Q_EMIT ready(text);
        else
            renew();
    });
}

} // namespace rollcall
