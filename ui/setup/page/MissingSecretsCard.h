// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/ClusterSecrets.h"
#include "ui/parts/Card.h"

#include <QFormLayout>
#include <QLineEdit>

namespace rollcall {

/// Asks for the keychain entries that a cluster file names and this user lacks, each by what it is for. Hidden while
/// there are none.
class MissingSecretsCard final : public Card
{
    Q_OBJECT

public:
    MissingSecretsCard(const Theme &theme, ClusterSecrets &secrets);

    void showCluster(ClusterKey cluster, const ClusterFile &file);
    /// Such as `The database password`.
    static QString purposeOf(const ClusterFile &file, const SecretReference &secret);

private:
    void store();

    ClusterSecrets &m_secrets;
    QFormLayout *m_form;
    Label *m_status;
    QMap<QString, QLineEdit *> m_fields; ///< by entry
};

} // namespace rollcall
