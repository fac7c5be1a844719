// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/HostOutput.h"

#include "base/TypedText.h"
#include "health/wording/Wording.h"
#include "platform/NamedFile.h"

namespace rollcall {

using namespace Qt::StringLiterals;

Result<QByteArray> readPasted(const QString &path)
{
    Result<QByteArray> content = NamedFile::readPatiently(expandHome(path), LargestPaste);
    if (!content.ok())
        return Error{content.error().code, Wording::plain(path, 400) + u' ' + content.error().message};
    return content;
}

HostOutput HostOutput::named(const QString &given, const ClusterFile &file)
{
    HostOutput output{{}, given};
    for (const Node &each : file.nodes) {
        if (given.startsWith(QString(each.name + u'=')))
            output = {each.name, given.sliced(each.name.size() + 1)};
    }
    return output;
}

Result<void> HostOutput::read(const ClusterFile &file, HostAnswers &answers, Output &errors) const
{
    const Result<QByteArray> content = readPasted(path);
    if (!content)
        return content.error();
    take(content.value(), file, answers, errors);
    return {};
}

void HostOutput::take(const QByteArray &text, const ClusterFile &file, HostAnswers &answers, Output &errors) const
{
    const QString source = Wording::plain(path, 400);
    const HostAnswers::Taken taken = answers.add(node, typedFileText(text));
    QStringList strangers = taken.hosts;
    for (const Node &each : file.nodes)
        strangers.removeAll(HostAnswers::printedName(each.name));
    if (!strangers.isEmpty())
        complain(errors,
                 source + u" contains output of hosts that are not in the cluster file: "_s + strangers.join(u", "_s));
    if (!taken.others.isEmpty())
        complain(errors, u"%1 is the output of %2; what it says of other hosts was skipped: %3"_s.arg(
                             source, HostAnswers::printedName(node), taken.others.join(u", "_s)));
    if (taken.isWithout)
        complain(errors, source + u" does not say which node it belongs to; use --host-output NODE=FILE"_s);
    if (!taken.proxyFault.isEmpty())
        complain(errors, source + u": the nginx configuration cannot be parsed: "_s + taken.proxyFault);
    if (taken.hosts.isEmpty() && taken.others.isEmpty() && !taken.isWithout && !taken.hasProxy &&
        taken.proxyFault.isEmpty())
        complain(errors, source + u" contains nothing that the audit recognises"_s);
}

} // namespace rollcall
