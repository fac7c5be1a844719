// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <QJsonValue>
#include <optional>
#include <vector>

namespace rollcall {

struct DatabaseAddress;

/// A cluster file while it is being edited, with undo. It holds the text and changes only the bytes of the edited
/// value, so a hand-written file keeps its order, layout and spelled-out defaults. Paths look like those of a
/// FileFault: `nodes[1].tls.pin`.
class ClusterDraft
{
public:
    struct Check
    {
        std::optional<ClusterFile> file = {}; ///< set if there are no faults
        std::vector<FileFault> faults = {};
    };

    /// Any text. If empty: a new cluster without a name, and one node without a URL.
    explicit ClusterDraft(const QByteArray &json = {});

    const QByteArray &toJson() const { return m_text; }
    void setJson(const QByteArray &json);
    /// Whether the text is a JSON object without duplicate keys. Otherwise no value can be read or set.
    bool isObject() const { return m_object.has_value(); }
    /// A repeated address and an unknown code are faults here, unless the file had them from the start.
    Check check(const QString &fileName) const;
    /// In the order of the text, those of repeated nodes included.
    QStringList nodeNames() const;

    /// Undefined if absent.
    QJsonValue value(const QString &path) const;
    /// Undefined removes the key, and parents that become empty. Probes follow a node that is renamed.
    void setValue(const QString &path, const QJsonValue &wanted);
    /// These return the path of the new entry.
    QString addNode();
    QString addProbe();
    /// Adds its servers and sets what they share, as one step. The login refers to `keychainName`; if that is empty,
    /// the login stays as it is.
    QString addDatabase(const DatabaseAddress &address, const QString &keychainName);
    /// A heartbeat replaces the one that is there.
    void addChannel(const AlertChannel &channel);
    /// Removes an entry of a list.
    void removeEntry(const QString &path);

    /// The keychain entries that the file refers to, each once.
    QStringList keychainNames() const;
    /// A name for a new entry. Its random part keeps clusters with the same name from sharing a secret.
    QString newKeychainName(const QString &purpose) const;
    void renameKeychainEntry(const QString &from, const QString &to);

    bool isModified() const { return m_text != m_initial; }
    bool canUndo() const { return !m_undo.isEmpty(); }
    bool canRedo() const { return !m_redo.isEmpty(); }
    /// Consecutive changes of one value are one step.
    void undo();
    void redo();

private:
    void beginStep(const QString &subject = {});
    void adopt(const QByteArray &text);
    QString append(const QString &list, const QString &stem, QJsonObject entry);

    QByteArray m_initial;
    QByteArray m_text;
    std::optional<QJsonObject> m_object;
    QByteArrayList m_undo;
    QByteArrayList m_redo;
    QString m_subject; ///< what the latest step changed, if it can be continued
};

} // namespace rollcall
