// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/ProxyOutputs.h"

#include "fuzz/Fuzzing.h"
#include "logs/LogTime.h"
#include "watch/TailFetch.h"

using namespace Qt::StringLiterals;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    const QByteArray text = R"({"schema":1,"name":"x","publicUrl":"http://p","nodes":[{"name":"a","url":"http://a"}]})";
    ClusterState state;
    state.file = std::make_shared<const ClusterFile>(ClusterFile::parse(text, u"f"_s).value());
    for (const TargetId id : {TargetId{0}, state.file->proxyId()}) {
        const auto target = std::make_shared<TargetState>();
        target->id = id;
        target->settings = state.file->settings(id);
        state.targets.push_back(target);
    }
    const QByteArray output(reinterpret_cast<const char *>(data), qsizetype(size));
    const qint64 now = logtime::dateIn(output);
    std::vector<LogTail> tails = proxyTailsIn(u"proxy"_s, "chat", output, now);
    for (LogTail &tail : tails)
        tail.join({tail.node, tail.name, output + '\n'}, 2000);
    const ProxyErrors errors = proxyErrorsIn(*indexOfTails(tails, {}), u"proxy"_s);
    const ProxyFact read = readProxy(state, {{u"configuration"_s, output}, {u"state"_s, output}}, errors, now);
    fuzz::require(!read.lastError.contains(u'"'));
    fuzz::require(readWay(state, output, output).reached.size() <= 1);
    return 0;
}
