// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/HostOutput.h"

#include "base/TypedText.h"
#include "guide/plan/KeptList.h"
#include "health/wording/Wording.h"
#include "platform/NamedFile.h"
#include "platform/Streams.h"

#include <QSocketNotifier>

namespace rollcall {

using namespace Qt::StringLiterals;

Result<QByteArray> readPasted(const QString &path)
{
    Result<QByteArray> content = NamedFile::readPatiently(expandHome(path), LargestPaste);
    if (!content.ok())
        return Error{content.error().code, Wording::plain(path, 400) + u' ' + content.error().message};
    if (!isReadableText(content.value()))
        return Error{u"file.encoding"_s, u"%1: %2"_s.arg(Wording::plain(path, 400), NotUtf8)};
    return content;
}

HostOutputs::HostOutputs(const ClusterFile &file, HostAnswers &answers, Output &errors, KeptList *kept)
    : m_file(file), m_answers(answers), m_errors(errors), m_kept(kept)
{}

Result<void> HostOutputs::read(const QStringList &given, std::function<void()> done)
{
    std::optional<QString> inputNode;
    for (const QString &each : given) {
        QString node;
        for (const Node &listed : m_file.nodes) {
            if (each.startsWith(QString(listed.name + u'=')))
                node = listed.name;
        }
        const QString path = node.isEmpty() ? each : each.sliced(node.size() + 1);
        if (path == u"-") {
            if (std::exchange(inputNode, node))
                return Error{u"usage"_s, u"standard input can be read only once"_s};
            continue;
        }
        const Result<QByteArray> content = readPasted(path);
        if (!content)
            return content.error();
        take(content.value(), node, Wording::plain(path, 400));
    }
    if (inputNode)
        awaitInput(*inputNode, std::move(done));
    else
        done();
    return {};
}

void HostOutputs::awaitInput(const QString &node, std::function<void()> done)
{
    auto *notifier = new QSocketNotifier(streams::In, QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this, notifier, node, done = std::move(done)] {
        const std::optional<QByteArray> bytes = streams::readSome(streams::In, 4096);
        if (!bytes)
            return;
        m_input.append(*bytes);
        if (!bytes->isEmpty() && m_input.size() < LargestPaste)
            return;
        notifier->setEnabled(false);
        take(std::exchange(m_input, {}), node, u"standard input"_s);
        done();
    });
}

bool HostOutputs::takeKept(const QString &text, const QString &node, const QString &source)
{
    if (!m_kept || !text.contains("Kept.host="_L1))
        return false;
    if (m_kept->add(text, node).isEmpty()) {
        m_isIncomplete = true;
        complain(m_errors, source + u" is incomplete: it has no whole list of what is kept on that host"_s);
    }
    return !text.contains("== rollcall host"_L1);
}

void HostOutputs::take(const QByteArray &text, const QString &node, const QString &source)
{
    if (takeKept(typedFileText(text), node, source))
        return;
    const HostAnswers::Taken taken = m_answers.add(node, typedFileText(text));
    m_isIncomplete = m_isIncomplete || !taken.incomplete.isEmpty();
    if (!taken.incomplete.isEmpty())
        complain(m_errors, u"%1 is incomplete: the output of %2 was cut short, or its lines were wrapped"_s.arg(
                               source, taken.incomplete.join(u", "_s)));
    QStringList strangers = taken.hosts;
    for (const Node &each : m_file.nodes)
        strangers.removeAll(HostAnswers::printedName(each.name));
    if (!strangers.isEmpty())
        complain(m_errors,
                 source + u" contains output of hosts that are not in the cluster file: "_s + strangers.join(u", "_s));
    if (!taken.others.isEmpty())
        complain(m_errors, u"%1 is the output of %2; what it says of other hosts was skipped: %3"_s.arg(
                               source, HostAnswers::printedName(node), taken.others.join(u", "_s)));
    if (taken.isWithout)
        complain(m_errors, source + u" does not say which node it belongs to; use --host-output NODE=FILE"_s);
    if (!taken.proxyFault.isEmpty())
        complain(m_errors, source + u": the nginx configuration cannot be parsed: "_s + taken.proxyFault);
    if (taken.hosts.isEmpty() && taken.others.isEmpty() && !taken.isWithout && !taken.hasProxy &&
        taken.proxyFault.isEmpty())
        complain(m_errors, source + u" contains nothing that the audit recognises"_s);
}

} // namespace rollcall
