// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/SecretVault.h"

#include "secrets/SecretText.h"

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

SecretVault::SecretVault(std::unique_ptr<WritableStore> keychain) : m_keychain(std::move(keychain))
{
    connect(this, &SecretVault::changed, this, [this](const QString &name) { m_lacking.remove(name); });
}

void SecretVault::later(std::function<void()> call)
{
    QMetaObject::invokeMethod(this, std::move(call), Qt::QueuedConnection);
}

void SecretVault::find(const QString &name, std::function<void(Result<Secret>)> done)
{
    if (isInMemory(name))
        later([done, secret = m_memory.at(name)] { done(secret); });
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
        if (isAbsent(result)) {
            keepInMemory(name, secret);
            return answer(Place::Memory);
        }
        if (!result)
            return answer(result.error());
        m_memory.erase(name);
        Q_EMIT changed(name);
        answer(Place::Keychain);
    };
    if (m_keychain)
        m_keychain->write(name, secret, written);
    else
        later([written] { written(Error{Absent, {}}); });
}

void SecretVault::remove(const QString &name, WritableStore::Done done)
{
    const bool wasInMemory = m_memory.erase(name) > 0;
    const auto removed = [this, name, wasInMemory, answer = std::move(done)](const Result<void> &result) {
        if (result || wasInMemory)
            Q_EMIT changed(name);
        answer(wasInMemory && isAbsent(result) ? Result<void>() : result);
    };
    if (m_keychain)
        m_keychain->remove(name, removed);
    else
        later([removed] { removed({}); });
}

void SecretVault::copy(const QString &from, const QString &to, WritableStore::Done done)
{
    find(from, [this, to, answer = std::move(done)](const Result<Secret> &secret) {
        if (!secret)
            return answer(secret.error());
        find(to, [this, to, answer, secret](const Result<Secret> &other) {
            if (other && other.value() != secret.value())
                return answer(Error{u"secret.exists"_s, SecretText::tr("another secret is already named %1").arg(to)});
            if (!other && !isAbsent(other) && other.error().code != "secret.missing"_L1)
                return answer(other.error());
            write(to, secret.value(),
                  [answer](const Result<Place> &place) { answer(place ? Result<void>() : place.error()); });
        });
    });
}

} // namespace rollcall
