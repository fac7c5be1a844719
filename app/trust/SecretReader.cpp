// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/SecretReader.h"

#include "cluster/ExtraSettings.h"
#include "secrets/SecretText.h"
#include "secrets/TypedSecret.h"
#include "trust/ChannelAgreements.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

SecretStore *storeOf(const SecretStores &stores, const SecretReference &reference)
{
    switch (reference.kind) {
    case SecretReference::Kind::Keychain:
        return stores.keychain;
    case SecretReference::Kind::Environment:
        return stores.environment;
    case SecretReference::Kind::File:
        return stores.file;
    }
    return nullptr;
}

/// A secret with several uses gets the one that alters it least. Keys are left out.
std::map<SecretReference, SecretUse> usesIn(const ClusterFile &file)
{
    std::map<SecretReference, SecretUse> uses;
    const auto add = [&uses](const std::optional<SecretReference> &secret, SecretUse use) {
        if (secret)
            uses[*secret] = std::max(uses[*secret], use);
    };
    const auto addCredentials = [&add](const auto &owner) {
        add(owner.token, SecretUse::Token);
        if (owner.login)
            add(owner.login->password, SecretUse::Password);
    };
    addCredentials(file);
    if (file.proxy.login)
        add(file.proxy.login->password, SecretUse::Password);
    if (file.database.login)
        add(file.database.login->password, SecretUse::Password);
    for (const AlertChannel &channel : channelsOf(file)) {
        add(channel.url, SecretUse::Header);
        add(channel.key, SecretUse::Token);
        if (channel.login)
            add(channel.login->password, SecretUse::Password);
    }
    if (file.extras->prometheus)
        addCredentials(*file.extras->prometheus);
    for (const Node &node : file.nodes) {
        addCredentials(node);
        add(node.healthToken, SecretUse::Token);
    }
    for (const GenericProbe &probe : file.probes) {
        for (const HeaderValue &value : probe.headers)
            add(value.secret, SecretUse::Header);
    }
    return uses;
}

} // namespace

QString placeOf(const SecretReference &reference)
{
    switch (reference.kind) {
    case SecretReference::Kind::Keychain:
        return SecretText::tr("keychain entry \"%1\"").arg(reference.name);
    case SecretReference::Kind::Environment:
        return SecretText::tr("environment variable %1").arg(reference.name);
    case SecretReference::Kind::File:
        return SecretText::tr("file %1").arg(reference.name);
    }
    return {};
}

/// Shared with the callbacks of the stores, which may outlive the reader.
struct SecretReader::Reading
{
    struct Entry
    {
        QString name;
        SecretUse use;
        std::optional<Result<Secret>> result;
        std::optional<Secret> unusable = {};
    };
    std::map<SecretReference, Entry> entries;
    int answered = 0;
    std::function<void()> progressed;
};

SecretReader::SecretReader(const ClusterFile &file, const std::map<SecretReference, QString> &names,
                           SecretStores stores, std::function<void()> progressed)
    : m_stores(stores), m_reading(std::make_shared<Reading>())
{
    m_reading->progressed = std::move(progressed);
    const std::map<SecretReference, SecretUse> uses = usesIn(file);
    for (const auto &[reference, name] : names) {
        const auto use = uses.find(reference);
        m_reading->entries.emplace(reference,
                                   Reading::Entry{name, use == uses.end() ? SecretUse::Key : use->second, {}});
    }
}

SecretReader::~SecretReader() = default;

void SecretReader::start()
{
    for (auto &[reference, entry] : m_reading->entries) {
        SecretStore *store = storeOf(m_stores, reference);
        if (!store) {
            entry.result =
                Error{u"secret.no_store"_s,
                      SecretText::tr("%1: there is nothing here that could read it").arg(placeOf(reference))};
            ++m_reading->answered;
            continue;
        }
        store->read(entry.name, [weak = std::weak_ptr(m_reading), key = reference](Result<Secret> answer) {
            const auto reading = weak.lock();
            if (!reading)
                return;
            Reading::Entry &read = reading->entries.at(key);
            read.result = answer ? typedSecret(answer.value(), read.use, placeOf(key)) : answer;
            if (answer && !read.result->ok())
                read.unusable = std::move(answer).value();
            ++reading->answered;
            reading->progressed();
        });
    }
}

bool SecretReader::isComplete() const
{
    return m_reading->answered == static_cast<int>(m_reading->entries.size());
}

int SecretReader::answered() const
{
    return m_reading->answered;
}

std::optional<Secret> SecretReader::secret(const SecretReference &reference) const
{
    const auto it = m_reading->entries.find(reference);
    if (it == m_reading->entries.end() || !it->second.result || !it->second.result->ok())
        return std::nullopt;
    return it->second.result->value();
}

std::optional<Secret> SecretReader::known(const SecretReference &reference) const
{
    const auto it = m_reading->entries.find(reference);
    return it != m_reading->entries.end() && it->second.unusable ? it->second.unusable : secret(reference);
}

std::optional<Error> SecretReader::error(const SecretReference &reference) const
{
    const auto it = m_reading->entries.find(reference);
    if (it == m_reading->entries.end() || (it->second.result && it->second.result->ok()))
        return std::nullopt;
    if (it->second.result)
        return it->second.result->error();
    return Error{u"secret.pending"_s,
                 SecretText::tr("%1: no answer yet; what needs it is not asked until then").arg(placeOf(reference))};
}

} // namespace rollcall
