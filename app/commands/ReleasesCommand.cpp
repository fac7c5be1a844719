// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/ReleasesCommand.h"
#include "base/TypedText.h"
#include "cluster/ProductProfile.h"
#include "guide/plan/ReleaseFeed.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QJsonObject releaseJson(const Release &release, bool isChanged)
{
    const auto date = [](QDate day) { return day.isValid() ? QJsonValue(day.toString(Qt::ISODate)) : QJsonValue(); };
    return {{u"version"_s, release.latest.toString()},
            {u"supportEnds"_s, date(release.supportEnds)},
            {u"extended"_s, release.isExtended},
            {u"notesUpTo"_s, release.described ? QJsonValue(release.described->toString()) : QJsonValue()},
            {u"changed"_s, isChanged}};
}

QString releaseLine(const Release &release, bool isChanged, const QDate &today)
{
    QStringList facts{!release.supportEnds.isValid() ? u"end of support unknown"_s
                      : release.supportEnds < today  ? u"support ended "_s
                      : release.isExtended           ? u"extended support until "_s
                                                     : u"supported until "_s};
    facts.front() += release.supportEnds.toString(Qt::ISODate);
    if (release.described != release.latest)
        facts << (release.described ? u"notes only up to %1"_s.arg(release.described->toString()) : u"notes unknown"_s);
    if (isChanged)
        facts << u"just updated"_s;
    return release.latest.toString().leftJustified(9) + u' ' + facts.join(u"; ") + u'\n';
}

} // namespace

OptionRows ReleasesCommand::options()
{
    return {{"update"_L1, {}, "first read versions and support dates from endoflife.date"_L1},
            {"feed"_L1, "SOURCE"_L1, "with --update: a mirror's URL or a saved file to read instead"_L1},
            {"product"_L1, "NAME"_L1, "list and update only this product: mattermost or gitlab"_L1},
            {"all"_L1, {}, "also list releases whose support has ended"_L1}};
}

Result<CommandMaker> ReleasesCommand::readArguments(CommandArguments &arguments)
{
    Wish wish{arguments.value(u"feed"_s), arguments.isSet(u"all"_s), {u"mattermost"_s, u"gitlab"_s}};
    if (arguments.isSet(u"product"_s)) {
        const QString product = typedValue(arguments.value(u"product"_s)).toLower();
        if (!wish.products.contains(product))
            return usageError(u"--product takes one of "_s + wish.products.join(u", "_s));
        wish.products = QStringList{product};
    }
    if (!arguments.words().isEmpty())
        return usageError(u"releases takes only options; name a mirror or a saved file with --feed"_s);
    if (arguments.isSet(u"feed"_s) && (wish.source.isEmpty() || !arguments.isSet(u"update"_s)))
        return usageError(u"--feed takes a URL or a file, and needs --update"_s);
    if (arguments.isSet(u"update"_s) && wish.source.isEmpty())
        wish.source = ReleaseUpdate::usualSource();
    return MakerOf<ReleasesCommand>::with(std::move(wish));
}

ReleasesCommand::ReleasesCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> ReleasesCommand::start()
{
    if (m_wish.source.isEmpty())
        QTimer::singleShot(0, this, [this] { finish(m_wish.products.front()); });
    else
        updateNext();
    return {};
}

void ReleasesCommand::updateNext()
{
    if (m_isFinished)
        return;
    const QString product = m_wish.products.takeFirst();
    m_update =
        std::make_unique<ReleaseUpdate>(product, ReleaseUpdate::sourceFor(product, m_wish.source),
                                        std::bind_front(&ReleasesCommand::take, this, product), upgradeDataFolder(),
                                        m_invocation.timeout.value_or(ReleaseUpdate::UsualTimeout));
}

void ReleasesCommand::take(const QString &product, const Result<std::vector<Release>> &news)
{
    const bool servesAll = ReleaseUpdate::sourceFor(product, m_wish.source) != m_wish.source;
    if (news)
        m_news.emplace_back(product, news.value());
    const bool hasNext =
        !m_wish.products.isEmpty() && (servesAll || (!news && news.error().code == ReleaseFeed::OtherProduct));
    Error failure = news ? Error() : news.error();
    if (!news && servesAll) {
        m_hasFailed = true;
        failure.message = u"%1's releases were not updated: %2"_s.arg(profileOf(product).displayName, failure.message);
        if (hasNext || !m_news.empty())
            complain(m_terminal.errors, failure.message);
    }
    if (hasNext)
        QTimer::singleShot(0, this, &ReleasesCommand::updateNext); // deferred, because it replaces the caller
    else
        finish(m_news.empty() ? Result<QString>(failure) : m_news.front().first);
}

void ReleasesCommand::print(const UpgradeData &data) const
{
    const std::vector<Release> news = m_news.empty() ? std::vector<Release>() : m_news.front().second;
    const QDate today = QDate::currentDate();
    const QString versionsDate = data.versionsAsOf().toString(Qt::ISODate);
    const QString notesDate = data.asOf.toString(Qt::ISODate);
    QString text = u"Versions as of %1; upgrade notes as of %2.\n\n"_s.arg(versionsDate, notesDate);
    QJsonArray all;
    for (auto each = data.lines().rbegin(); each != data.lines().rend(); ++each) {
        const bool isChanged = std::ranges::count(news, *each) > 0;
        const QDate listedUntil = each->supportEnds.isValid() ? each->supportEnds : each->released.addYears(1);
        // Without dates, it lists a year of monthly releases.
        if (m_wish.listsAll || all.isEmpty() || (listedUntil.isValid() ? today <= listedUntil : all.size() < 12))
            text += releaseLine(*each, isChanged, today);
        all.append(releaseJson(*each, isChanged));
    }
    if (!m_update)
        text += u"\nTo look for newer versions, run: rollcall releases --update\n"_s;
    else if (news.empty())
        text += u"\nThe feed has nothing new.\n"_s;
    QJsonArray updated;
    for (const auto &[product, changed] : m_news) {
        updated.append(product);
        if (product != data.product)
            text += u"\n%1's releases %2. To list them, run: rollcall releases --product %3\n"_s.arg(
                profileOf(product).displayName, changed.empty() ? u"have not changed"_s : u"were updated"_s, product);
    }
    const QJsonObject json{{u"schema"_s, 1},        {u"product"_s, data.product},
                           {u"asOf"_s, notesDate},  {u"versionsAsOf"_s, versionsDate},
                           {u"updated"_s, updated}, {u"versions"_s, all}};
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(json).toJson());
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(text);
}

void ReleasesCommand::finish(const Result<QString> &product)
{
    if (std::exchange(m_isFinished, true))
        return;
    const Result<LoadedUpgradeData> loaded = product ? loadUpgradeData(product.value()) : product.error();
    if (!loaded) {
        complain(m_terminal.errors, loaded.error().message + u"; nothing was changed"_s);
        Q_EMIT finished(ExitUnknown);
        return;
    }
    if (!loaded.value().complaint.isEmpty())
        complain(m_terminal.errors, loaded.value().complaint);
    print(loaded.value().data);
    Q_EMIT finished(m_hasFailed ? ExitUnknown : 0);
}

void ReleasesCommand::interrupt()
{
    m_update.reset();
    if (!std::exchange(m_isFinished, true))
        Q_EMIT finished(ExitUnknown);
}

} // namespace rollcall
