// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/StoredSettings.h"

#include "platform/OpenFile.h"
#include "platform/ProcessPrivacy.h"

#include <QCoreApplication>
#include <QFile>
#include <QTemporaryDir>

namespace rollcall {

namespace {

// Qt offers its INI codec only for named files, so both directions go through a second QSettings.

bool readIni(QIODevice &device, QSettings::SettingsMap &values)
{
    const QSettings ini(pathOfDescriptor(qobject_cast<QFileDevice *>(&device)->handle()), QSettings::IniFormat);
    for (const QString &key : ini.allKeys())
        values.insert(key, ini.value(key));
    return true;
}

/// QSettings replaces its file even if the last flush fails. So this checks the draft, and flushes by itself.
bool writeIni(QIODevice &device, const QSettings::SettingsMap &values)
{
    auto *file = qobject_cast<QFileDevice *>(&device);
    const QTemporaryDir folder(file->fileName());
    if (!folder.isValid())
        return false;
    QFile draft(folder.filePath(QStringLiteral("draft")));
    QSettings ini(draft.fileName(), QSettings::IniFormat);
    for (auto each = values.begin(); each != values.end(); ++each)
        ini.setValue(each.key(), each.value());
    ini.sync();
    const QByteArray text = draft.open(QFile::ReadOnly) ? draft.readAll() : QByteArray();
    QByteArrayList lines = text.split('\n');
    lines.removeLast(); // empty, or cut short
    lines.removeIf([](const QByteArray &line) { return !line.contains('='); });
    return lines.size() == values.size() && file->write(text) == text.size() && file->flush();
}

QSettings::Format checkedIni()
{
    static const QSettings::Format format = QSettings::registerFormat(QStringLiteral("conf"), readIni, writeIni);
    return format;
}

} // namespace

StoredSettings::StoredSettings(Clock &clock, std::function<void()> failed)
    : QSettings(checkedIni(), UserScope, QStringLiteral("rollcall"), QStringLiteral("rollcall")),
      m_clock(clock),
      m_failed(std::move(failed)),
      m_retry(clock.makeTimer([this] { store(); }))
{}

void StoredSettings::restrictToOwner()
{
    const QString file = QSettings().fileName();
    for (const QString &path : {QFileInfo(file).path(), file})
        makePrivate(QFile::encodeName(path).constData());
}

bool StoredSettings::event(QEvent *event)
{
    const bool isHandled = QSettings::event(event);
    if (event->type() == QEvent::UpdateRequest && status() != NoError)
        store();
    return isHandled;
}

void StoredSettings::store()
{
    // A status is never reset. A new object shares the unsaved changes, writes them at once, and has its own status.
    const bool wasFailing = std::exchange(m_isFailing, QSettings(fileName(), format()).status() == AccessError);
    if (!m_isFailing)
        return;
    m_retry->startAt(m_clock.now() + std::chrono::seconds(10));
    if (!wasFailing)
        m_failed();
}

} // namespace rollcall
