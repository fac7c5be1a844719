// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/SettingsReader.h"

#include "bundle/settings/SettingsFile.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Phrases.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

std::vector<WatchReader::Request> SettingsReader::wanted(const ClusterState &state)
{
    const bool differs = std::ranges::count(state.findings, Code::ConfigMismatch, &Finding::code) > 0;
    return {{.pause = differs ? 1min : 5min}};
}

void SettingsReader::read(const QString &, Visit &visit)
{
    const ClusterFile &file = m_watch.file();
    auto outdated = std::exchange(m_told, {});
    for (int i = 0; i < std::ssize(file.nodes) && (m_isAskedFor || file.rules->investigate); ++i) {
        if (const TargetSettings node = file.settings(TargetId{i}); ask(node, visit))
            m_told.insert(outdated.extract(node.name));
    }
    for (const auto &[node, settings] : outdated)
        m_runner.tell(node, FileSettings());
    visit.then([this] {
        for (const auto &[node, settings] : std::exchange(m_found, {})) {
            if (!settings.byHand.isEmpty())
                m_runner.noteRefusal(*this, node, 24h);
            m_runner.tell(node, m_told[node] = settings);
        }
    });
}

/// False if the node's file may not be read.
bool SettingsReader::ask(const TargetSettings &node, Visit &visit)
{
    if (!m_runner.isAgreed() || node.ssh.isEmpty() || nodeRole(node).isWatchedOnly ||
        profileOf(node.product).host.settings.isEmpty())
        return false;
    const HostMachine machine = machineOf(node, m_watch.file().jumpHost);
    std::unique_ptr<HostCollection> collection = m_watch.hosts().collect(machine, {SettingsCommand});
    if (!m_runner.isAgreed()(machine, collection->commands().front()))
        return false;
    if (m_runner.isRefused(*this, node.name))
        return true;
    m_found[node.name] = readHostSettings(machine, {.reason = u"no answer in time"_s}, {}, m_redaction);
    visit.run(std::move(collection), [this, machine, name = node.name](const HostCommand &, const HostOutcome &outcome,
                                                                       const QByteArray &output) {
        m_found[name] = readHostSettings(machine, outcome, output, m_redaction);
    });
    return true;
}

QStringList SettingsReader::problems() const
{
    std::map<QString, QStringList> nodes;
    for (const auto &[node, settings] : m_told) {
        if (!settings.isRead)
            nodes[settingsGap(settings, Phrases(Wording().language(), nullptr))].append(node);
    }
    QStringList lines;
    for (const auto &[gap, names] : nodes)
        lines.append(Wording::plain(names.join(u", "), 200) + u": "_s + gap);
    return lines;
}

} // namespace rollcall
