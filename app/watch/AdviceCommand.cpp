// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/AdviceCommand.h"

#include "host/UserTerminal.h"

namespace rollcall {

using namespace Qt::StringLiterals;

std::optional<AdviceCommand> AdviceCommand::of(const ClusterFile &file, const Step &step)
{
    const auto node = std::ranges::find(file.nodes, step.host, &Node::name);
    if (node == file.nodes.end())
        return std::nullopt;
    const HostMachine host =
        machineOf(file.settings(TargetId{static_cast<int>(node - file.nodes.begin())}), file.jumpHost);
    if (host.login.isEmpty())
        return std::nullopt;
    // The listed command for a container prints other words than the step explains.
    const bool isContainer = host.install.kind == InstallSettings::Kind::Docker;
    const QString wanted = !isContainer && step.does == Does::ReadStatus              ? u"unit"_s
                           : step.does == Does::ReadLog || step.does == Does::SaveLog ? u"recent-journal"_s
                                                                                      : QString();
    for (const std::vector<HostCommand> &list : {hostCommands(host), tailCommands(host)}) {
        if (const auto found = std::ranges::find(list, wanted, &HostCommand::name); found != list.end())
            return AdviceCommand{host, *found};
    }
    return std::nullopt;
}

void AdviceCommand::run(HostAccess &access, const std::shared_ptr<const Redaction> &redaction, QObject *owner,
                        const std::function<void(const QString &)> &done) const
{
    HostCollection *collection = access.collect(machine, {command.name}).release();
    collection->setParent(owner);
    const auto output = std::make_shared<QByteArray>();
    QObject::connect(collection, &HostCollection::output, owner,
                     [output](const HostCommand &, const QByteArray &chunk) { output->append(chunk); });
    QObject::connect(
        collection, &HostCollection::ended, owner,
        [output, redaction, done](const HostCommand &ran, const HostOutcome &outcome) {
            constexpr qsizetype MostLines = 40;
            // What is left of a cut line may be a part of a secret that cannot be recognised.
            if (output->size() >= ran.mostBytes)
                output->remove(0, output->indexOf('\n') + 1);
            output->truncate(output->lastIndexOf('\n') + 1);
            QStringList lines =
                QString::fromUtf8(redaction->body(*output + outcome.reason.toUtf8())).split(u'\n', Qt::SkipEmptyParts);
            lines = lines.last(std::min(lines.size(), MostLines));
            lines.prepend(u"$ "_s + ran.shell);
            for (QString &line : lines)
                line = Wording::plain(line, 2000);
            done(lines.join(u'\n'));
        });
    QObject::connect(collection, &HostCollection::finished, collection, &QObject::deleteLater);
    collection->start();
}

bool openNodeTerminal(const ClusterFile &file, TargetId node)
{
    return openLoginInTerminal(file.settings(node).ssh, file.jumpHost);
}

} // namespace rollcall
