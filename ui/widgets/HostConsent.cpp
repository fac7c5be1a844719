// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/HostConsent.h"

#include "base/ScriptLines.h"
#include "setup/HostPurposes.h"
#include "trust/AgreementWording.h"
#include "ui/models/Words.h"

#include <QCoreApplication>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct HostConsent
{
    Q_DECLARE_TR_FUNCTIONS(HostConsent)
};

/// Every one of `commands` is shown, even if no open cluster knows its purpose.
void addByPurpose(Prompts::Confirmation &question, const OpenClusters &clusters, QStringList commands)
{
    std::vector<HostPurpose> purposes;
    for (const ClusterKey key : clusters.keys())
        std::ranges::move(HostPurpose::of(*clusters.state(key)->file), std::back_inserter(purposes));
    purposes.push_back({{}, commands});
    for (const HostPurpose &purpose : purposes) {
        QStringList lines;
        for (const QString &command : purpose.commands) {
            if (commands.removeAll(command) > 0)
                lines << u"$ "_s + words::visible(asReadableLines(command));
        }
        if (!lines.isEmpty())
            question.sections.push_back({purpose.title, lines});
    }
}

} // namespace

void askForHosts(QWidget *page, Prompts &prompts, OpenClusters &clusters, const AgreementRequest &request,
                 const std::function<void()> &done)
{
    Prompts::Confirmation question;
    question.title = HostConsent::tr("Read files on the nodes' machines?");
    question.text =
        HostConsent::tr("Rollcall can log in with your own ssh keys and run the commands below. They only read. If you "
                        "decline, it goes on without them.");
    question.text += u' ' + HostConsent::tr("Those marked [automatic] run by themselves, some also while all is well.");
    const AgreementWording wording(words::wording());
    for (const AgreementGroup &group : request.groups) {
        QStringList lines;
        for (const Agreement &thing : group.things)
            lines << thing.name.split(u'\n');
        question.sections.push_back({wording.servers(group).join(u", "_s), {}});
        addByPurpose(question, clusters, lines);
    }
    question.confirm = HostConsent::tr("&Agree");
    question.refuse = HostConsent::tr("&Without Them");
    question.refused = done;
    prompts.confirm(page, question, [page, &prompts, &clusters, done, agreements = request.agreements] {
        const Result<void> kept = clusters.agree(agreements);
        if (!kept)
            prompts.showError(page, HostConsent::tr("This holds until Rollcall ends"),
                              HostConsent::tr("Your consent could not be saved, so you will be asked again."),
                              kept.error().message);
        done();
    });
}

} // namespace rollcall
