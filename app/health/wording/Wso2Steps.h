// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Steps.h"

namespace rollcall {

/// Steps for WSO2's Java servers that several findings share.
struct Wso2Steps
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static constexpr StepText ThreadDump{
        QT_TR_NOOP("Take a thread dump before any restart, because the evidence is lost with the process.\nMany "
                   "threads BLOCKED or waiting in the same place: that place is the cause."),
        {"sudo jstack $(cat {installPath}/wso2carbon.pid) > {node}-threads.txt", Does::DumpThreads},
        Where::Node};
    static constexpr StepText ContainerThreadDump{ThreadDump.text,
                                                  "docker exec {service} sh -c 'kill -3 $(cat "
                                                  "$WSO2_SERVER_HOME/wso2carbon.pid)'; sleep 2; docker logs --since 1m "
                                                  "{service} > {node}-threads.txt",
                                                  Where::Node};
    static constexpr StepText TrafficPort{
        QT_TR_NOOP("Ask the traffic port on the gateway's own machine.\nAny status: the gateway works, so look at the "
                   "network or a firewall; 000: it hangs."),
        "curl -sko /dev/null -m 15 -w '%{http_code} %{time_total}\\n' https://127.0.0.1:{trafficPort}/health-check",
        Where::Node,
        {docs::ApimHealth, "API-M runtime health checks"}};
    static constexpr StepText Restart{QT_TR_NOOP("If it hangs, take the gateway out of the proxy and restart it."),
                                      serviceCommand::Restart, Where::Node};

    static constexpr StepText silentTraffic[] = {TrafficPort, ThreadDump, Restart};
};

} // namespace rollcall
