// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/SecretVault.h"

#include "platform/SavedFile.h"
#include "secrets/SecretText.h"
#include "secrets/ServiceStores.h"

#include <QDir>
#include <QStandardPaths>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto Absent = "keychain.absent"_L1;

template <class T>
bool isAbsent(const Result<T> &result)
{
    return !result && result.error().code == Absent;
}

} // namespace

SecretVault::SecretVault(std::unique_ptr<WritableStore> keychain, QString folder)
    : m_keychain(std::move(keychain)), m_folder(std::move(folder))
{
    connect(this, &SecretVault::changed, this, [this](const QString &name) { m_lacking.remove(name); });
}

std::unique_ptr<SecretVault> SecretVault::ofUser(std::unique_ptr<WritableStore> keychain)
{
    const QString settings = QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation);
    return std::make_unique<SecretVault>(std::move(keychain), settings + u"/rollcall/secrets"_s);
}

QString SecretVault::pathOf(const QString &name) const
{
    return m_folder + u'/' + nameOfCopy(u"keychain"_s, name);
}

bool SecretVault::isInFile(const QString &name) const
{
    return !m_folder.isEmpty() && QFileInfo::exists(pathOf(name));
}

Result<void> SecretVault::writeFile(const QString &name, const Secret &secret)
{
    QDir().mkpath(m_folder);
    QFile::setPermissions(m_folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    if (const Result<void> saved = savePrivateFile(pathOf(name), secret.reveal()); !saved)
        return Error{saved.error().code, u"%1: %2"_s.arg(pathOf(name), saved.error().message)};
    m_memory.erase(name);
    return {};
}

Result<void> SecretVault::removeFile(const QString &name)
{
    if (QFile file(pathOf(name)); isInFile(name) && !file.remove())
        return Error{u"file.unwritable"_s, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
    return {};
}

Result<void> SecretVault::keepInFile(const QString &name)
{
    if (!canKeepInFile(name))
        return {};
    Result<void> written = writeFile(name, m_memory.at(name));
    if (written)
        Q_EMIT changed(name);
    return written;
}

void SecretVault::later(std::function<void()> call)
{
    QMetaObject::invokeMethod(this, std::move(call), Qt::QueuedConnection);
}

void SecretVault::find(const QString &name, std::function<void(Result<Secret>)> done)
{
    if (isInMemory(name))
        later([done, secret = m_memory.at(name)] { done(secret); });
    else if (isInFile(name))
        m_files->read(pathOf(name), std::move(done));
    else if (m_keychain)
        m_keychain->read(name, std::move(done));
    else
        later([done] { done(Error{Absent, SecretText::tr("there is no keychain")}); });
}

void SecretVault::read(const QString &name, std::function<void(Result<Secret>)> done)
{
    find(name, [this, name, answer = std::move(done)](Result<Secret> secret) {
        m_lacking.remove(name);
        if (!secret && !isInMemory(name) && (isAbsent(secret) || secret.error().code == "secret.missing"_L1)) {
            m_lacking.insert(name);
            Q_EMIT wanted(name);
        }
        answer(std::move(secret));
    });
}

void SecretVault::keepInMemory(const QString &name, const Secret &secret)
{
    m_memory.insert_or_assign(name, secret);
    Q_EMIT changed(name);
}

void SecretVault::write(const QString &name, const Secret &secret, std::function<void(Result<Place>)> done)
{
    const auto written = [this, name, secret, answer = std::move(done)](const Result<void> &result) {
        const bool hasChosenFiles = !m_folder.isEmpty() && !QDir(m_folder).isEmpty();
        if (isAbsent(result) && !hasChosenFiles) {
            keepInMemory(name, secret);
            return answer(Place::Memory);
        }
        // A file that stayed would hide the keychain's value.
        const Result<void> kept = result ? removeFile(name) : isAbsent(result) ? writeFile(name, secret) : result;
        if (!kept)
            return answer(kept.error());
        m_memory.erase(name);
        Q_EMIT changed(name);
        answer(result ? Place::Keychain : Place::File);
    };
    if (m_keychain)
        m_keychain->write(name, secret, written);
    else
        later([written] { written(Error{Absent, {}}); });
}

void SecretVault::remove(const QString &name, WritableStore::Done done)
{
    const bool wasHere = m_memory.erase(name) > 0 || isInFile(name);
    const auto removed = [this, name, wasHere, deleted = removeFile(name),
                          answer = std::move(done)](const Result<void> &result) {
        if (result || wasHere)
            Q_EMIT changed(name);
        answer(!deleted || (wasHere && isAbsent(result)) ? deleted : result);
    };
    if (m_keychain)
        m_keychain->remove(name, removed);
    else
        later([removed] { removed({}); });
}

void SecretVault::copy(const QString &from, const QString &to, WritableStore::Done done)
{
    find(from, [this, to, hasFile = isInFile(from), answer = std::move(done)](const Result<Secret> &secret) {
        if (!secret)
            return answer(secret.error());
        find(to, [this, to, hasFile, answer, secret](const Result<Secret> &other) {
            if (other && other.value() != secret.value())
                return answer(Error{u"secret.exists"_s, SecretText::tr("another secret is already named %1").arg(to)});
            if (!other && !isAbsent(other) && other.error().code != "secret.missing"_L1)
                return answer(other.error());
            write(to, secret.value(), [this, to, hasFile, answer](const Result<Place> &place) {
                if (!place)
                    return answer(place.error());
                answer(hasFile ? keepInFile(to) : Result<void>());
            });
        });
    });
}

} // namespace rollcall
