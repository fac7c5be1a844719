// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/SecretStore.h"

#include "base/TypedText.h"
#include "platform/BackgroundTask.h"
#include "platform/NamedFile.h"
#include "platform/OpenFile.h"
#include "secrets/SecretText.h"

#include <QDir>
#include <QFile>
#include <QObject>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 LargestSecret = qint64(64) * 1024;

/// Converts a file error into an error about a secret.
Error fault(const Error &error, const QString &path)
{
    const QString &code = error.code;
    if (code == "file.missing"_L1)
        return {u"secret.missing"_s, SecretText::tr("the secret file %1 does not exist").arg(path)};
    if (code == "file.too_large"_L1)
        return {u"secret.too_large"_s, SecretText::tr("the secret file %1 is larger than %2 KiB; this is no secret")
                                           .arg(path, QString::number(LargestSecret / 1024))};
    if (code == "file.denied"_L1)
        return {u"secret.unreadable"_s, SecretText::tr("you may not read the secret file %1").arg(path)};
    if (code == "file.unreadable"_L1)
        return {u"secret.unreadable"_s,
                SecretText::tr("the secret file %1 cannot be read (%2)").arg(path, error.message.section(u": "_s, 1))};
    if (code == "file.link"_L1)
        return {u"secret.not_regular"_s,
                SecretText::tr("the secret file %1 is a symbolic link; name the file itself").arg(path)};
    return {u"secret.not_regular"_s, SecretText::tr("the secret file %1 is not a regular file").arg(path)};
}

/// Accepts a single line or a text key. Rejects a web page or a program that a cluster file names by mistake.
bool looksLikeSecret(QByteArrayView content)
{
    while (content.endsWith('\n') || content.endsWith('\r'))
        content.chop(1);
    const auto isPrintable = [](char c) { return c >= ' ' && c != 127; };
    return content.startsWith("-----BEGIN ") || (!content.isEmpty() && std::ranges::all_of(content, isPrintable));
}

/// Whether the open file is in the user's own home folder, where nobody else needs access. Elsewhere, other users may
/// have to read it, as in /etc.
bool isOfTheirHome(const NamedFile &file)
{
    const QString path = QFile::symLinkTarget(pathOfDescriptor(file.descriptor()));
    const QString home = QDir(QDir::homePath()).canonicalPath();
    return home.size() > 1 && path.startsWith(QString(home + u'/')) &&
           fileStatus(home, Links::Followed).value_or(FileStatus()).isOwn;
}

QString exposure(const NamedFile &file, QByteArrayView content, const QString &path)
{
    const QString mode = QString::number(file.status().permissions, 8);
    if (!looksLikeSecret(content))
        return SecretText::tr("the secret file %1 has mode 0%2, so that others may read it, and does not look like a "
                              "secret: is it the right file?")
            .arg(path, mode);
    if (!isOfTheirHome(file))
        return SecretText::tr("the secret file %1 has mode 0%2, so that others may read it; keep the secret in a file "
                              "of its own with mode 0600")
            .arg(path, mode);
    return SecretText::tr("the secret file %1 has mode 0%2, so that others may read it; run: chmod 600 %1")
        .arg(path, mode);
}

Result<Secret> readFile(const QString &path)
{
    Result<NamedFile> opened = NamedFile::open(path, NamedFile::Links::Refused);
    if (!opened)
        return fault(opened.error(), path);
    NamedFile &file = opened.value();
    if (!file.status().isOwn)
        return Error{u"secret.foreign"_s, SecretText::tr("the secret file %1 belongs to another user; it must belong "
                                                         "to the one who runs this program")
                                              .arg(path)};
    Result<QByteArray> read = file.readAll(LargestSecret);
    if (!read)
        return fault(read.error(), path);
    qsizetype length = read.value().size();
    const bool isNarrow = read.value().endsWith(asUtf8(read.value())); // in UTF-16, one byte is half a character
    if (isNarrow && length > 0 && read.value()[length - 1] == '\n')
        --length;
    if (isNarrow && length > 0 && read.value()[length - 1] == '\r')
        --length;
    Secret secret(QByteArray(read.value().constData(), length));
    const Secret whole(std::move(read).value()); // takes over the buffer and overwrites it when destroyed
    if ((file.status().permissions & ~0600) != 0)
        return Error{u"secret.exposed"_s, exposure(file, asUtf8(whole.reveal()), path)};
    if (secret.isEmpty())
        return Error{u"secret.empty"_s, SecretText::tr("the secret file %1 is empty").arg(path)};
    return secret;
}

class FileStore final : public SecretStore
{
public:
    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        runInBackground<Result<Secret>>(
            &m_context, [name] { return readFile(name); },
            [done = std::move(done)](Result<Secret> &&secret) { done(std::move(secret)); });
    }

private:
    QObject m_context; ///< destroyed with the store, which cancels pending calls
};

} // namespace

std::unique_ptr<SecretStore> makeFileStore()
{
    return std::make_unique<FileStore>();
}

} // namespace rollcall
