// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/TrialInputs.h"

#include "base/ShellQuoting.h"
#include "cluster/FieldForms.h"
#include "cluster/Operations.h"
#include "guide/procedure/PlanValues.h"
#include "guide/rollout/StepRunner.h"
#include "net/Ssh.h"

#include <QSysInfo>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr auto DumpOnHost = "cd / && sudo -u postgres pg_dump -Fc {dbName}"_L1;
constexpr auto DumpAtPort = "cd / && sudo -u postgres env PGPORT={dbPort} pg_dump -Fc {dbName}"_L1;
constexpr auto DumpInCompose =
    R"(sudo {compose} exec -T {dbService} sh -c 'pg_dump -U "$POSTGRES_USER" -Fc "$0"' {dbName})"_L1;
/// The repository is that of the present container, so it fits the edition and any private registry.
constexpr auto SaveImage = R"(i=$(sudo docker inspect -f "{{.Config.Image}}" {container}) && )"
                           R"(i=$(echo "$i" | sed "s/@.*//; s,:[^:/]*\$,,"):{to} && )"
                           R"(sudo docker pull -q "$i" >&2 && sudo docker save "$i")"_L1;

} // namespace

QString TrialInput::pasted() const
{
    QString command = remote.shell;
    if (const std::optional<JumpHost> login = readJumpHost(remote.login)) {
        QStringList words{u"ssh"_s, u"-n"_s}; // or it would read the rest of what was pasted
        if (!remote.jumpHost.isEmpty())
            words << u"-J"_s << shellWord(remote.jumpHost);
        if (!login->port.isEmpty())
            words << u"-p"_s << login->port;
        command = (words << shellWord(login->destination) << shellLine({command})).join(u' ');
    } else {
        command = u"(%1)"_s.arg(command);
    }
    return u"(umask 077 && %1 > %2)"_s.arg(command, fileName());
}

QString TrialInput::fileName() const
{
    return kind == Kind::Image ? u"trial-image.tar"_s : u"trial.dump"_s;
}

std::vector<TrialInput> trialInputs(const Preparation &prepared)
{
    if (!prepared.canBeTried)
        return {};
    const ClusterFile &file = *prepared.file;
    const InstallSettings install = file.nodes.empty() ? InstallSettings() : file.settings(TargetId{0}).install;
    const QString node = file.nodes.empty() ? QString() : file.nodes.front().name;
    const bool isCompose = installationOf(install) == "compose"_L1;
    const QString service = procedures::databaseServiceOf(file);
    // As for the procedure's own dump.
    QMap<QString, QString> values{{u"dbName"_s, file.database.name.isEmpty() ? u"mattermost"_s : file.database.name},
                                  {u"dbService"_s, service},
                                  {u"databaseIn"_s, service.isEmpty() ? u"host"_s : u"compose"_s},
                                  {u"databaseOn"_s, u"database"_s},
                                  {u"service"_s, install.service},
                                  {u"to"_s, prepared.stage.to}};
    values.insert(prepared.stage.values);

    std::vector<TrialInput> inputs;
    const auto add = [&](TrialInput::Kind kind, const QString &host, const QString &command) {
        const QString run = filledCommand(withCompose(command, install),
                                          [&values](QStringView name) { return values.value(name.toString()); });
        const StepOffer offer = wholeOfferOf({.commands = {{host, run}}}, file);
        inputs.push_back({kind, host, offer.commands.empty() ? RemoteCommand{.shell = run} : offer.commands[0].remote});
    };
    if (install.kind == InstallSettings::Kind::Docker)
        add(TrialInput::Kind::Image, node,
            QString(SaveImage).replace("{container}"_L1,
                                       isCompose ? "$(sudo {compose} ps -aq {service} | head -1)"_L1 : "{service}"_L1));
    if (values[u"databaseIn"_s] == "compose"_L1)
        add(TrialInput::Kind::Dump, node, DumpInCompose);
    else
        add(TrialInput::Kind::Dump, values[u"databaseOn"_s], values.contains(u"dbPort"_s) ? DumpAtPort : DumpOnHost);
    return inputs;
}

std::vector<PlanOutline::Line> trialCommandLines(const Preparation &prepared)
{
    const std::vector<TrialInput> inputs = trialInputs(prepared);
    if (inputs.empty())
        return {};
    std::vector<PlanOutline::Line> lines;
    QStringList here;
    QString release = inputs.front().fileName();
    if (inputs.front().kind != TrialInput::Kind::Image) {
        const QString &to = prepared.stage.to;
        const QString tarball = u"mattermost-%1%2-linux-%3.tar.gz"_s.arg(
            prepared.stage.values.value(u"edition"_s), to,
            QSysInfo::currentCpuArchitecture().replace("x86_64"_L1, "amd64"_L1));
        here << u"curl -fLO "_s + shellWord(u"https://releases.mattermost.com/%1/%2"_s.arg(to, tarball));
        release = shellWord(tarball);
    }
    for (const TrialInput &input : inputs) {
        if (!input.remote.login.isEmpty())
            here << input.pasted();
        else
            lines.push_back({.text = u"Run this on %1, then move %2 to this computer:"_s.arg(
                                 input.host == "database"_L1 ? u"the database's host"_s : input.host, input.fileName()),
                             .sql = input.pasted()});
    }
    const QString dump = inputs.back().fileName();
    here << u"rollcall trial %1 %2 -o trial.json"_s.arg(dump, release);
    lines.push_back({.text = u"The commands below are for this computer. Delete %1 afterwards: it holds your users' "
                             "data."_s.arg(dump),
                     .sql = here.join(u" &&\n"_s)});
    return lines;
}

} // namespace rollcall
