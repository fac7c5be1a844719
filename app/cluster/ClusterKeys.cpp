// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ClusterKeys.h"
#include "cluster/BuiltInData.h"

#include "base/Codes.h"
#include "cluster/FileKey.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"

#include <array>
#include <vector>

namespace rollcall {

using namespace Qt::StringLiterals;

const QStringList &ClusterFile::products()
{
    static const QStringList words = [] {
        QStringList names;
        for (const ProductProfile &profile : productProfiles())
            names.append(profile.name);
        return names;
    }();
    return words;
}

const QStringList &knownKeys(FileSection section)
{
    static const auto names = [] {
        std::array<QStringList, std::size_t(FileSection::SecretReference) + 1> all;
        for (std::size_t each = 0; each < all.size(); ++each) {
            for (const FileKey &key : keysOf(FileSection(each)))
                all[each].append(QLatin1StringView(key.name));
        }
        // Each kind of proxy adds keys of its own, which follow `kind`.
        QStringList &proxy = all[std::size_t(FileSection::Proxy)];
        QStringList own;
        for (const Operations &each : Operations::proxies())
            own += each.values.keys();
        own.removeDuplicates();
        proxy = proxy.first(1) + own + proxy.sliced(1);
        return all;
    }();
    return names.at(std::size_t(section));
}

QStringList requiredKeys(FileSection section)
{
    QStringList names;
    for (const FileKey &key : keysOf(section)) {
        if (key.isRequired)
            names.append(QLatin1StringView(key.name));
    }
    return names;
}

const QStringList &environmentWords()
{
    static const QStringList words{u"production"_s, u"staging"_s, u"test"_s};
    return words;
}

const QStringList &installKindWords()
{
    static const QStringList words{u"tarball"_s, u"package"_s, u"docker"_s, u"kubernetes"_s};
    return words;
}

const QStringList &architectureWords()
{
    static const QStringList words{u"amd64"_s, u"arm64"_s};
    return words;
}

const QStringList &configPlaceWords()
{
    static const QStringList words{u"file"_s, u"database"_s};
    return words;
}

const QStringList &probeKindWords()
{
    static const QStringList words{u"http"_s, u"tcp"_s, u"prometheus"_s};
    return words;
}

const QStringList &partKindWords()
{
    static const QStringList words = [] {
        QStringList kinds;
        for (const auto &[name, part] : builtInData(u"parts"_s))
            kinds.append(part[u"kind"].toString());
        kinds.removeDuplicates();
        return kinds;
    }();
    return words;
}

const QStringList &probeAuthWords()
{
    static const QStringList words{u"none"_s, u"token"_s, u"login"_s};
    return words;
}

const QStringList &probeMethodWords()
{
    static const QStringList words{u"GET"_s, u"HEAD"_s, u"POST"_s, u"OPTIONS"_s};
    return words;
}

const QStringList &channelKindWords()
{
    static const QStringList words{u"chat"_s, u"webhook"_s, u"email"_s, u"apprise"_s, u"pagerduty"_s};
    return words;
}

const QStringList &severityWords()
{
    static const QStringList words{u"info"_s, u"warning"_s, u"critical"_s};
    return words;
}

const QStringList &codeWords()
{
    static const QStringList words = [] {
        QStringList names;
        for (const char *name : codeNames)
            names.append(QLatin1StringView(name));
        names.sort();
        return names;
    }();
    return words;
}

} // namespace rollcall
