// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/Pseudonyms.h"

#include "redaction/Identities.h"

#include <map>
#include <mutex>

namespace rollcall {

struct Pseudonyms::Private
{
    mutable std::mutex mutex;
    std::map<std::pair<Kind, QByteArray>, QByteArray> pseudonyms;
    std::map<Kind, int> counts;
    std::shared_ptr<const LearntNames> names;

    /// Files that are being redacted keep the names they began with.
    template <class Change>
    void change(const QStringList &texts, Change change)
    {
        const std::scoped_lock lock(mutex);
        const auto changed = std::make_shared<LearntNames>(*names);
        for (const QString &text : texts)
            change(*changed, text.toUtf8());
        names = changed;
    }
};

Pseudonyms::Pseudonyms(bool keepsServers) : d(std::make_unique<Private>())
{
    d->names = std::make_shared<LearntNames>(keepsServers);
}

Pseudonyms::~Pseudonyms() = default;

void Pseudonyms::learnHosts(const QStringList &names)
{
    d->change(names, [](LearntNames &learnt, const QByteArray &name) { learnt.learn(Kind::Host, name); });
}

void Pseudonyms::learnUsers(const QStringList &names)
{
    d->change(names, [](LearntNames &learnt, const QByteArray &name) { learnt.learn(Kind::User, name); });
}

void Pseudonyms::keep(const QStringList &names)
{
    d->change(names, [](LearntNames &learnt, const QByteArray &name) { learnt.keep(name); });
}

std::shared_ptr<const LearntNames> Pseudonyms::names() const
{
    const std::scoped_lock lock(d->mutex);
    return d->names;
}

QByteArray Pseudonyms::of(Kind kind, QByteArrayView text)
{
    const QByteArray lowerCase = QByteArray::fromRawData(text.data(), text.size()).toLower();
    const std::scoped_lock lock(d->mutex);
    if (const auto known = d->pseudonyms.find({kind, lowerCase}); known != d->pseudonyms.end())
        return known->second;
    // A deep copy, because lowerCase may point into the caller's text.
    QByteArray &name = d->pseudonyms[{kind, QByteArray(lowerCase.constData(), lowerCase.size())}];
    const QByteArray number = QByteArray::number(++d->counts[kind]);
    switch (kind) {
    case Kind::Mail:
        return name = "user-" + number + "@example.invalid";
    case Kind::Ip:
        return name = "ip-" + number;
    case Kind::Mac:
        return name = "mac-" + number;
    case Kind::Host:
        return name = "host-" + number;
    case Kind::User:
        return name = "user-" + number;
    }
    return name;
}

} // namespace rollcall
