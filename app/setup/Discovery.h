// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/ConnectionTest.h"
#include "setup/MemberLookup.h"
#include "setup/Recognition.h"

namespace rollcall {

class SecretVault;

/// A node or load balancer that was pasted or found.
struct FoundServer
{
    enum class Source { Pasted, Gossip, MemberList, Balancer };
    /// Why a server that answers does not count as a member of the cluster.
    enum class Doubt { None, OtherProduct, OtherCluster, Unproven };
    Node node; ///< `product` is empty until it is recognised
    Source source = Source::Pasted;
    ConnectionReport report;
    Doubt doubt = Doubt::None;
    bool isBalancer = false;
    bool isChosen = false;
    bool isBusy = true;
    bool isDuplicate = false; ///< it is also listed under its own address
};

/// Turns pasted addresses into a cluster file: recognises the product, tells load balancers from nodes and finds the
/// other nodes. Chooses only the members of one cluster. Saves nothing, and sends no secret except in tryCredential().
class Discovery final : public QObject
{
    Q_OBJECT

public:
    explicit Discovery(SetupMeans means);
    ~Discovery() override;

    /// Asks these servers. False if some were left out because there would be more than MostPastedNodes.
    bool add(const std::vector<PastedNode> &pasted);
    /// Servers keep their index.
    int count() const { return static_cast<int>(m_entries.size()); }
    const FoundServer &at(int index) const;
    bool isBusy() const;
    void choose(int index, bool isChosen);
    /// Corrects the guess whether a server is the load balancer.
    void setBalancer(int index, bool isBalancer);

    /// Each of these asks the servers again.
    void retry();
    void setRoute(const QString &jumpHost, const QString &httpProxy);
    void setCaFile(const QString &path);
    /// Takes the remedy that the server's report offers: pins the key, uses the certified name or accepts the host key.
    Result<void> accept(int index);

    /// Tests a credential on the servers that are chosen now; those it reveals do not get it. A Mattermost login is
    /// only used to read the member list. Does nothing while busy.
    void tryCredential(const TypedCredential &credential);
    /// Whether destroying this object now could leave a session open.
    bool isLookingUp() const { return m_lookup && !m_lookup->isFinished(); }

    QString product() const;
    /// Whether a chosen server says that of its licence.
    bool licenceShows(bool LicenceMark::*what) const;
    /// The chosen servers, with a suggested name and without credentials.
    ClusterFile file() const;

Q_SIGNALS:
    void changed();
    /// The outcome of reading the member list.
    void lookedUp(const QString &message, bool needsCode);

private:
    struct Entry;
    Entry &entryAt(int index) const { return *m_entries[static_cast<std::size_t>(index)]; }
    Entry *insert(const PastedNode &address, FoundServer::Source source, const Entry *namedBy = nullptr);
    std::vector<Entry *> follow(const Entry &from, const std::vector<PastedNode> &named, FoundServer::Source source);
    HttpRequest requestTo(const Entry &entry, const QString &path = {}) const;
    void start(Entry &entry);
    void tryNextUrl(Entry &entry);
    void askNextPath(Entry &entry);
    void answered(Entry &entry, const HttpResult &result);
    bool useSiteName(Entry &entry, const HttpResult &result);
    void identify(Entry &entry, const HttpResult &result);
    void explore(Entry &entry, const HttpResult &result);
    void sampleBalancer(Entry &entry, int times);
    void askGossip(Entry &entry);
    void finish(Entry &entry);
    std::vector<const Entry *> clusterCore() const;
    /// Whether this is the public address of a single server, and the only way to it that was chosen.
    bool isWholeSite(const Entry &entry) const;
    void chooseMembers();
    void keepCluster();

    SetupMeans m_means;
    ClusterFile m_shared; ///< route and CA
    std::unique_ptr<SecretVault> m_typed;
    std::unique_ptr<JumpRoute> m_route;
    std::vector<std::unique_ptr<Entry>> m_entries;
    std::unique_ptr<MemberLookup> m_lookup;
    bool m_isClusterKept = false; ///< the user has acted on the chosen cluster, so later answers cannot replace it
};

} // namespace rollcall
