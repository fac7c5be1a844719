// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Pods.h"
#include "fuzz/Fuzzing.h"
#include "health/model/Workload.h"
#include "kube/PodProxy.h"
#include "kube/Selector.h"
#include "kube/Summary.h"

#include <QJsonDocument>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    const QByteArray bytes(reinterpret_cast<const char *>(data), qsizetype(size));
    fuzz::require(!kube::proxiedHead(bytes, "/p", true).toLower().contains("\nauthorization:"));
    fuzz::require(kube::refusalIn(bytes).value_or(kube::Refusal()).failure != NetFailure::None);
    fuzz::require(!kube::showsItsSender(bytes) || bytes.contains("\r\n\r\n"));
    fuzz::require(!kube::fitsSelector({}, QString::fromUtf8("a," + bytes)));
    const QJsonArray items = QJsonDocument::fromJson(bytes).array();
    const kube::Objects objects{items, items, {}, items.at(0).toObject(), items.at(1).toObject(), {}};
    for (const WorkloadFact::Pod &pod : readWorkload(QJsonDocument(kube::summaryOf(objects, {})).toJson()).pods)
        fuzz::require(isObjectName(pod.name) && !pod.message.contains(u'\n'));
    return 0;
}
