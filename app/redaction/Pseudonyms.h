// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QStringList>
#include <memory>

namespace rollcall {

class LearntNames;

/// Replaces e-mail addresses, host names and the like by pseudonyms such as `host-3`, `ip-5` and
/// `user-12@example.invalid`. Equal texts get equal pseudonyms, whatever their case. Shared by all files of one export.
/// Thread-safe.
class Pseudonyms
{
public:
    enum class Kind { Mail, Ip, Mac, Host, User };

    /// `keepsServers`: only people are replaced.
    explicit Pseudonyms(bool keepsServers = false);
    ~Pseudonyms();
    Pseudonyms(const Pseudonyms &) = delete;
    Pseudonyms &operator=(const Pseudonyms &) = delete;

    // Names that do not reveal by their form what they are. Each applies to the text that is redacted afterwards.

    /// Adds names that are replaced wherever they stand as a whole word, such as the hosts of the cluster file.
    void learnHosts(const QStringList &names);
    void learnUsers(const QStringList &names);
    /// Sets names, addresses and domains that stay readable, such as the names of nodes in the cluster file.
    void keep(const QStringList &names);

    /// The names above, as they are now.
    std::shared_ptr<const LearntNames> names() const;
    /// The pseudonym of a text, made on first use.
    QByteArray of(Kind kind, QByteArrayView text);

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace rollcall
