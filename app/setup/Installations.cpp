// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/Installations.h"

#include "kube/Kubectl.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

std::vector<KubernetesInstallation> installationsIn(const QByteArray &json, const QString &context)
{
    std::vector<KubernetesInstallation> found;
    for (const QJsonValue each : QJsonDocument::fromJson(json)[u"items"].toArray()) {
        const QJsonObject labels = each[u"spec"][u"selector"][u"matchLabels"].toObject();
        QStringList terms;
        for (auto it = labels.begin(); it != labels.end(); ++it)
            terms.append(it.key() + u'=' + it->toString());
        for (const QJsonValue container : each[u"spec"][u"template"][u"spec"][u"containers"].toArray()) {
            // Neither the operator nor a job server has this port.
            const QJsonArray ports = container[u"ports"].toArray();
            const bool serves = std::any_of(ports.begin(), ports.end(),
                                            [](const QJsonValue &port) { return port[u"containerPort"] == 8065; });
            if (serves && !terms.isEmpty())
                found.push_back({each[u"metadata"][u"name"].toString(),
                                 container[u"image"].toString(),
                                 {context, each[u"metadata"][u"namespace"].toString(), terms.join(u',')}});
        }
    }
    return found;
}

InstallationSearch::InstallationSearch(const QString &context, const QString &space, const Done &done)
{
    kube::prepareKubectl(m_process, context,
                         {u"get"_s, u"deployments"_s, u"-o=json"_s, u"--request-timeout=20s"_s,
                          space.isEmpty() ? u"--all-namespaces"_s : QString(u"--namespace="_s + space)});
    connect(&m_process, &QProcess::finished, this, [this, context, done](int status) {
        if (status == 0)
            done(installationsIn(m_process.readAllStandardOutput(), context));
        else
            done(Error{u"kubectl"_s, kube::complaintIn(m_process.readAllStandardError())});
    });
    connect(
        &m_process, &QProcess::errorOccurred, this,
        [done](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                done(Error{u"no-kubectl"_s,
                           QCoreApplication::translate("Wording",
                                                       "the program kubectl is not installed, or not in the PATH")});
        },
        Qt::QueuedConnection);
    m_process.start();
}

InstallationSearch::~InstallationSearch()
{
    m_process.disconnect(this);
    m_process.close();
}

} // namespace rollcall
