// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/SetupMeans.h"
#include "trust/SecretReader.h"

#include <QObject>
#include <QVersionNumber>

namespace rollcall {

/// What a recorder needs of a cluster. It reads only secrets that the user has agreed to send.
class RecorderCopy final : public QObject
{
    Q_OBJECT

public:
    struct Item
    {
        SecretReference source;
        Secret content;
        bool isCertificate = false;
    };
    struct Adapted
    {
        ClusterFile file;
        QStringList notes = {};       ///< what the recorder will not see, and why
        QStringList newCommands = {}; ///< optional ones for the hosts, which the user has not been asked about yet
    };

    /// `isLocal`: the service reads the same cluster file, and the files that it names.
    RecorderCopy(const SetupMeans &means, ClusterFile file, bool isLocal);

    bool isFinished() const { return m_isFinished; }
    /// Why it cannot be copied; empty: it can.
    const QString &fault() const { return m_fault; }
    /// By file name on the recorder.
    const std::map<QString, Item> &items() const { return m_items; }
    /// Changes with the file, a secret, a certificate, or the consent to ssh.
    QString digest() const;
    /// For a recorder that keeps the items in `folder`.
    Adapted adaptedTo(const QString &folder) const;

Q_SIGNALS:
    /// Never from within the constructor.
    void finished();

private:
    bool mayLogIn() const;
    void collect();
    void addCertificate(const QString &path, bool withKey);
    void add(const QString &name, const Item &item);

    const SetupMeans &m_means;
    ClusterFile m_file;
    bool m_isLocal;
    bool m_isFinished = false;
    QString m_fault;
    std::map<SecretReference, QString> m_names;
    std::unique_ptr<SecretReader> m_reader;
    std::map<QString, Item> m_items;
    QByteArray m_contentHash;
};

} // namespace rollcall
