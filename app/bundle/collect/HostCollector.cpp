// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/HostCollector.h"

#include "base/ScriptLines.h"
#include "bundle/settings/SettingsFile.h"
#include "logs/LogWindow.h"
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Status = BundleFile::Status;

Status statusOf(HostOutcome::Status status)
{
    switch (status) {
    case HostOutcome::Status::Ok:
        return Status::Ok;
    case HostOutcome::Status::Partial:
        return Status::Partial;
    case HostOutcome::Status::Refused:
        return Status::Refused;
    case HostOutcome::Status::Missing:
        return Status::Missing;
    case HostOutcome::Status::Cancelled:
        return Status::Skipped;
    }
    return Status::Missing;
}

bool isLog(const HostCommand &command)
{
    return command.file.endsWith(".log"_L1) || command.name == "journal"_L1;
}

} // namespace

struct HostCollector::Machine
{
    HostMachine machine;
    std::unique_ptr<HostCollection> collection;
    std::unique_ptr<Staging::Writer> writer; ///< of the command that runs; null before its first output
    std::optional<LogWindow> window;         ///< in front of the writer, if that is a log
    qint64 commandBytes = 0;
    QByteArray settings; ///< with its secrets, so it is never staged
    std::vector<HostCommand> unwanted;
    BundleItem item;
};

HostCollector::HostCollector(HostAccess &access, Clock &clock, const ClusterFile &file, BundleOptions options,
                             QObject *parent)
    : Collector(parent), m_access(access), m_clock(clock), m_options(std::move(options))
{
    for (int i = 0; i < file.targetCount(); ++i) {
        const TargetSettings settings = file.settings(TargetId{i});
        if (!settings.isNode() || settings.ssh.isEmpty())
            continue;
        auto machine = std::make_unique<Machine>();
        machine->machine = machineOf(settings, file.jumpHost);
        machine->item.node = settings.name;
        machine->item.name = u"machine"_s;
        m_machines.push_back(std::move(machine));
    }
}

HostCollector::~HostCollector() = default;

void HostCollector::prepare()
{
    for (const auto &each : m_machines) {
        Machine *const machine = each.get();
        QStringList names;
        for (const HostCommand &command : hostCommands(machine->machine)) {
            if (m_options.hasLogs || !isLog(command))
                names.append(command.name);
            else
                machine->unwanted.push_back(command);
        }
        machine->collection = m_access.collect(machine->machine, names);
        connect(
            machine->collection.get(), &HostCollection::output, this,
            [this, machine](const HostCommand &command, const QByteArray &chunk) { take(*machine, command, chunk); });
        connect(machine->collection.get(), &HostCollection::ended, this,
                [this, machine](const HostCommand &command, const HostOutcome &outcome) {
                    end(*machine, command, outcome);
                });
        connect(machine->collection.get(), &HostCollection::finished, this, [this, machine] {
            machine->item.state = machine->item.reason.isEmpty() ? BundleItem::State::Done : BundleItem::State::Failed;
            if (machine->item.bytes == 0 && !machine->item.reason.isEmpty())
                m_gaps.push_back({machine->item.node, u"machine: "_s % machine->item.reason});
            --m_open;
            Q_EMIT progressed();
        });
    }
}

void HostCollector::collect(const std::shared_ptr<Staging> &staging)
{
    m_staging = staging;
    m_open = static_cast<int>(m_machines.size());
    for (const auto &machine : m_machines) {
        for (const HostCommand &command : machine->unwanted) {
            BundleFile file = describe(*machine, command);
            file.status = Status::Skipped;
            file.reason = u"logs were not wanted"_s;
            m_staging->addMissing(std::move(file));
        }
        machine->item.state = BundleItem::State::Running;
        machine->collection->start();
    }
    Q_EMIT progressed();
}

BundleFile HostCollector::describe(const Machine &machine, const HostCommand &command) const
{
    BundleFile file;
    file.node = machine.item.node;
    file.path = u"nodes/"_s % file.node % u'/' % command.file;
    const QStringList lines = asReadableLines(command.shown).split(u'\n');
    file.source = u"ssh "_s % file.node % u": "_s %
                  (lines.size() == 1 ? lines.front() : QString(lines.front() % u"..."_s % lines.back()));
    file.collectedAt = m_clock.utc();
    return file;
}

void HostCollector::take(Machine &machine, const HostCommand &command, const QByteArray &chunk)
{
    if (command.name == SettingsCommand) {
        machine.settings += chunk;
        return;
    }
    if (!machine.writer) {
        machine.writer = m_staging->create(describe(machine, command));
        if (isLog(command))
            machine.window.emplace(
                m_options.from, m_options.to, [&machine](QByteArrayView bytes) { return machine.writer->write(bytes); },
                LogWindow::Start::Unknown);
    }
    if (machine.window)
        machine.window->take(chunk);
    else
        machine.writer->write(chunk);
    machine.commandBytes += chunk.size();
    machine.item.bytes += chunk.size();
}

void HostCollector::end(Machine &machine, const HostCommand &command, const HostOutcome &outcome)
{
    if (command.name == SettingsCommand)
        return endSettings(machine, command, outcome);
    if (command.isOptional && !machine.writer &&
        !(command.isAddition && outcome.status == HostOutcome::Status::Refused))
        return;
    QString reason = outcome.reason;
    if (!outcome.byHand.isEmpty())
        reason += u"; by hand: "_s % outcome.byHand;
    Status status = statusOf(outcome.status);
    const bool isFull = std::exchange(machine.commandBytes, 0) >= command.mostBytes;
    if (machine.window) {
        machine.window->finish();
        if (status == Status::Ok && isFull && !machine.window->reachesBack()) {
            status = Status::Partial;
            reason = u"only the newest %1 bytes"_s.arg(command.mostBytes);
        }
        machine.window.reset();
    }
    // A tool or file that a machine does not have is no gap.
    if (status == Status::Refused || (status == Status::Partial && isLog(command)))
        m_gaps.push_back({machine.item.node, command.file % u": "_s % reason});
    if (machine.writer) {
        machine.writer->finish(status == Status::Ok ? status : Status::Partial, reason);
        machine.writer.reset();
    } else if (status == Status::Ok) {
        m_staging->add(describe(machine, command), {});
    } else {
        BundleFile file = describe(machine, command);
        file.status = status;
        file.reason = reason;
        m_staging->addMissing(std::move(file));
    }
    if (status != Status::Ok && machine.item.reason.isEmpty())
        machine.item.reason = outcome.reason;
}

void HostCollector::endSettings(Machine &machine, const HostCommand &command, const HostOutcome &outcome)
{
    FileSettings settings =
        readHostSettings(machine.machine, outcome, std::exchange(machine.settings, {}), m_staging->redaction());
    for (QJsonValueRef value : settings.values) { // under these keys, a host name would not be recognised
        if (value.isString() && m_staging->mode() == RedactionMode::Identities)
            value = QString::fromUtf8(m_staging->redaction().mark(value.toString().toUtf8()));
    }
    m_staging->add(describe(machine, command), QJsonDocument(settings.toJson()).toJson());
    if (!settings.isRead && outcome.status != HostOutcome::Status::Missing)
        m_gaps.push_back({machine.item.node, settings.file % u": "_s % settings.reason});
}

void HostCollector::cancel(const QString &)
{
    for (const auto &machine : m_machines) {
        if (machine->collection && machine->item.state == BundleItem::State::Running)
            machine->collection->cancel();
    }
}

std::vector<BundleItem> HostCollector::items() const
{
    std::vector<BundleItem> items;
    for (const auto &machine : m_machines)
        items.push_back(machine->item);
    return items;
}

} // namespace rollcall
