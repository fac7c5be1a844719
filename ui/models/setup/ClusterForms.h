// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/FileKey.h"
#include "ui/models/setup/ClusterDraft.h"

#include <QCoreApplication>

namespace rollcall {

/// How one key of the cluster file appears in the editor.
struct FormField
{
    using Kind = FileKey::Kind;
    QString path = {};
    QString label = {};
    QString hint = {}; ///< the default or an example, shown while the key is absent
    Kind kind = Kind::Text;
    QStringList choices = {};

    QString toText(const QJsonValue &value) const;
    /// Undefined for an empty text. What does not fit the kind stays text, so that the file's reader explains it.
    QJsonValue fromText(const QString &typed) const;
};

/// One form of the editor: a group of the cluster's keys, a node or a probe.
struct FormPage
{
    QString id = {}; ///< for a node or probe, its path
    QString title = {};
    bool isEntry() const { return id.endsWith(u']'); }
};

/// The editor's forms. Together they cover every key of the cluster file except `schema`.
class ClusterForms
{
    Q_DECLARE_TR_FUNCTIONS(ClusterForms)

public:
    static QList<FormPage> pages(const ClusterDraft &draft);
    static QList<FormField> fields(const QString &page);
    /// False for a key that only other products or proxies use, unless the file has it.
    static bool applies(const QString &path, const ClusterDraft &draft);

    struct Place
    {
        QString page = {};
        FormField field = {};
    };
    /// The field for a fault's path; nothing for unknown keys and whole entries.
    static std::optional<Place> placeOf(const QString &path);

private:
    static QList<FormPage> clusterPages();
    static QList<FormField> credentials();
    static QList<FormField> network();
    static QList<FormField> ports();
    static QList<FormField> canary();
    static QList<FormField> prometheus();
    static QList<FormField> database();
    static QList<FormField> node();
    static QList<FormField> probe();
};

} // namespace rollcall
