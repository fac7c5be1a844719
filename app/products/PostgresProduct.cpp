// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "postgres/StatusSession.h"
#include "products/Common.h"
#include "products/PostgresStatus.h"
#include "products/ProbeBuilder.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// For `database.servers`. It has no profile, because no node can have it.
class PostgresProduct final : public Product
{
    std::vector<ProbeSpecPtr> ownProbes(const ClusterFile &file, TargetId id,
                                        const Credentials &credentials) const override
    {
        const probes::Target target{id, file.settings(id), credentials};
        postgres::Access access{file.databaseName(), file.database.login ? file.database.login->user : u"rollcall"_s,
                                credentials.password};
        access.certificateName = file.database.certificateName;
        if (file.database.tls)
            access.tls = credentials.tls ? *credentials.tls : TlsTrust();
        const std::shared_ptr<ProbeSpec> spec = target.connect(u"status"_s, 0, target.settings.url.port(), 0);
        std::get<TcpRequest>(spec->request).session = std::make_shared<postgres::StatusSession>(std::move(access));
        // The watch gives a server in a container another session, because that takes ssh.
        spec->endpoint = target.settings.isReadInContainer()
                             ? QString(u"psql in "_s + target.settings.install.service)
                             : QString(u"PostgreSQL "_s + target.settings.url.authority());
        spec->isPrimary = true;
        return {spec};
    }

    Observation readOwn(const Answer &answer) const override
    {
        Observation observation = common::begin(answer);
        if (answer.tcp() && observation.outcome.answered())
            observation.facts = readPostgresStatus(answer.tcp()->answer);
        return observation;
    }
};

} // namespace

const Product &postgresProduct()
{
    static const PostgresProduct product;
    return product;
}

} // namespace rollcall
