// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "platform/OpenFile.h"
#include "trust/Agreement.h"

#include <QString>
#include <memory>
#include <set>
#include <vector>

namespace rollcall {

/// What this user has agreed to. Stored in one file of mode 0600, separate from the cluster files, which
/// several processes may read and write at once. If an agreement is missing, or the file is lost or damaged,
/// the user is asked again.
class Agreements
{
public:
    /// `rollcall/agreements.json` in the user's configuration folder; shared by the window, terminals and services.
    static QString usualPath();

    /// If `path` is empty, nothing is stored, and nothing is agreed initially.
    explicit Agreements(QString path = {});

    /// Empty if nothing is stored.
    const QString &path() const { return m_path; }
    /// Reads the file again.
    void refresh();
    /// Why the file cannot be read: one English line; empty if all is well.
    const QString &trouble() const { return m_trouble; }

    bool covers(const Agreement &agreement) const;
    /// Groups the agreements for display, in the order in which the secrets and requests first appear, with the
    /// previously agreed destinations.
    std::vector<AgreementGroup> grouped(const std::vector<Agreement> &agreements) const;

    /// Stores the agreements. If that fails, they hold for this run only.
    Result<void> agree(const std::vector<Agreement> &agreements);
    void agreeForThisRun(const std::vector<Agreement> &agreements);
    /// Adopts the agreements that a running demonstration publishes for its own secrets, if `wanted` contains one of
    /// them. They hold until the next call of this or of refresh().
    void agreeToRunningDemo(const std::vector<Agreement> &wanted);

    /// Agrees to what a person changed in a cluster file using this program. Agreements that were already pending
    /// before the change stay pending, because nobody was asked about them. `before` is null for a new file.
    Result<void> agreeToOwnChange(const ClusterFile *before, const ClusterFile &after);

private:
    std::optional<Destination> agreedBefore(const Agreement &agreement) const;

    QString m_path;
    QString m_trouble;
    std::set<Agreement> m_kept;
    std::set<Agreement> m_ofThisRun;
    std::set<Agreement> m_ofDemo;
};

/// Publishes the agreements of a demonstration in a file beside its secrets, for the lifetime of this object. The file
/// only counts while it is locked, and the lock ends with the process in any case.
class DemoAgreements
{
public:
    /// Publishes nothing if none of the secrets is in a file.
    static Result<std::unique_ptr<DemoAgreements>> publish(const std::vector<Agreement> &agreements);

private:
    explicit DemoAgreements(OpenFile file) : m_file(std::move(file)) {}
    OpenFile m_file; ///< not open: nothing was published
};

} // namespace rollcall
