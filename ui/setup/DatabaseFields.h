// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/setup/ClusterDraft.h"
#include "ui/models/setup/DatabaseAddress.h"

#include <QCheckBox>
#include <QLineEdit>

namespace rollcall {

class Theme;

/// The fields for PostgreSQL servers and their login. A pasted connection string is spread over them.
class DatabaseFields final : public QWidget
{
    Q_OBJECT

public:
    /// A password that `draft` already has need not be typed again.
    DatabaseFields(const Theme &theme, const ClusterDraft &draft, bool asksLogin, const QString &servers = {});

    /// Appends to those that are there.
    void addServers(const QString &servers);
    /// Null if no login is asked for.
    QLineEdit *userField() const { return m_user; }
    QLineEdit *databaseField() const { return m_database; }
    /// If something is wrong, its field gets the focus.
    Result<DatabaseAddress> collect();

private:
    void spreadAddress();

    QString m_storedUser; ///< whose password is known
    QString m_caFile;
    qsizetype m_typedLength = 0;
    QLineEdit *m_address = nullptr;
    QLineEdit *m_database = nullptr;
    QLineEdit *m_user = nullptr;
    QLineEdit *m_password = nullptr;
    QCheckBox *m_tls = nullptr;
};

} // namespace rollcall
