// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ClusterReading.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FileText.h"
#include "cluster/MailForms.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

std::vector<JsonAt> readShortList(const ObjectReading &owner, QLatin1StringView key)
{
    const JsonAt *list = owner.find(key);
    const QString expected = FileText::tr("a list of at most 20 entries");
    const auto items = list ? readArray(owner.faults(), *list, expected) : std::nullopt;
    if (items && items->size() > 20)
        owner.fault(key, FileText::tr("expected %1").arg(expected));
    return items.value_or(std::vector<JsonAt>());
}

void readMailChannel(const ObjectReading &object, AlertChannel &channel)
{
    const QString address = FileText::tr("an e-mail address such as ops@example.com");
    channel.server =
        QUrl(object.text("url"_L1, isMailServer, FileText::tr("an smtp:// or smtps:// URL without credentials"))
                 .value_or(QString()));
    assign(channel.from, object.text("from"_L1, isMailAddress, address));
    for (const JsonAt &each : readShortList(object, "to"_L1))
        channel.to << readText(object.faults(), each, isMailAddress, address).value_or(QString());
    channel.login = readLogin(object);
    if (!object.has("from"_L1) || channel.to.isEmpty())
        object.faults().add(object.at(), FileText::tr("e-mail needs \"from\" and at least one address in \"to\""));
}

bool isPagerServer(QStringView text)
{
    const QUrl url(text.toString(), QUrl::StrictMode);
    return url.isValid() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1) && !url.host().isEmpty() &&
           url.userInfo().isEmpty() && !url.hasQuery();
}

AlertChannel readAlertChannel(FaultList &faults, const JsonAt &at)
{
    const ObjectReading object(faults, at, FileSection::Channel, FileText::tr("an object with kind and url"));
    AlertChannel channel;
    object.readInto(&channel);
    assign(channel.tls, readTls(object));
    checkClientKey(object, channel.tls, {});
    if (const QLatin1StringView needed = channel.isPager() ? "key"_L1 : "url"_L1;
        object.isObject() && !object.has(needed))
        faults.add(at, FileText::tr("this kind of channel needs \"%1\"").arg(needed));
    if (object.has("key"_L1) && !channel.isPager())
        object.fault("key"_L1, FileText::tr("this kind of channel does not take this key"));
    if (channel.isMail()) {
        readMailChannel(object, channel);
    } else if (!channel.kind.isEmpty()) {
        if (const JsonAt *url = object.find("url"_L1); channel.isPager() && url && url->value.isString())
            channel.server = QUrl(
                object.text("url"_L1, isPagerServer, FileText::tr("an http:// or https:// URL without credentials"))
                    .value_or(QString()));
        else
            channel.url = object.secret("url"_L1);
        for (const QLatin1StringView key : {"from"_L1, "to"_L1, "login"_L1, "tls"_L1}) {
            if (object.has(key) && (key != "tls"_L1 || channel.kind == "apprise"_L1))
                object.fault(key, FileText::tr("this kind of channel does not take this key"));
        }
    }
    return channel;
}

} // namespace

void readAlerts(const ObjectReading &owner, ClusterFile &file)
{
    for (const JsonAt &each : readShortList(owner, "notify"_L1))
        file.extras->notify.push_back(readAlertChannel(owner.faults(), each));
    if (const JsonAt *at = owner.find("heartbeat"_L1)) {
        const ObjectReading object(owner.faults(), *at, FileSection::Heartbeat,
                                   FileText::tr("an object with url and interval"));
        object.readInto(&file.extras->heartbeat.emplace());
    }
}

} // namespace rollcall
