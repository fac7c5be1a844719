// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/setup/ClusterSecrets.h"
#include "ui/widgets/Card.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace rollcall {

/// Asks for the keychain entries that a cluster file names and this user lacks, each by what it is for, and then offers
/// private files for those that only memory holds. Hidden while there are neither.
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
    void keepInFiles();

    ClusterSecrets &m_secrets;
    QStringList m_inMemory;
    Label *m_text;
    QPushButton *m_button;
    QFormLayout *m_form;
    Label *m_status;
    QMap<QString, QLineEdit *> m_fields; ///< by entry
};

} // namespace rollcall
