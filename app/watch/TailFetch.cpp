// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/TailFetch.h"

#include "base/PlainText.h"
#include "health/model/Balancer.h"
#include "logs/LogAnswer.h"
#include "logs/LogIndexer.h"
#include "logs/LogSplitter.h"
#include "logs/LogTime.h"
#include "platform/NamedFile.h"

#include <QDir>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A proxy also serves other sites, and anybody may send it a bad handshake or ask it for a file that it lacks.
bool concernsSite(const QByteArray &line, const QByteArray &host)
{
    if (!line.contains(", client: "))
        return true;
    if (!line.contains(", request: "))
        return false;
    // Users may know the site by another name; the rule about large bodies goes by the path.
    if (line.contains(" [crit] ") || line.contains(" [alert] ") || line.contains(" too large body: "))
        return true;
    const QByteArray named = ", host: \"" + host;
    return (line.contains(QByteArray(named + '"')) || line.contains(QByteArray(named + ':'))) &&
           !line.contains(" open() ");
}

/// Where the entries that are later than `time` begin, and the time of the one before them.
std::pair<qsizetype, qint64> offsetAfter(const QByteArray &text, qint64 time)
{
    qsizetype later = text.size();
    for (qsizetype to = text.size(); to > 1;) {
        const qsizetype from = text.lastIndexOf('\n', to - 2) + 1;
        const qint64 at = LogLine::timeOf(QByteArrayView(text).sliced(from, to - from));
        if (at != 0 && at <= time)
            return {later, at};
        later = at == 0 ? later : from;
        to = from;
    }
    return {0, 0};
}

qint64 firstTimeIn(const QByteArray &text)
{
    qint64 at = 0;
    for (qsizetype from = 0, to = 0; at == 0 && (to = text.indexOf('\n', from)) >= 0; from = to + 1)
        at = LogLine::timeOf(QByteArrayView(text).sliced(from, to - from));
    return at;
}

} // namespace

std::optional<qsizetype> LogTail::join(const LogTail &later, qsizetype room)
{
    constexpr qint64 Never = std::numeric_limits<qint64>::max();
    QByteArray kept = std::exchange(*this, later).text;
    const qint64 end = offsetAfter(kept, Never).second;
    // The last entries tell the place best, since threads may write out of order and some logs have whole seconds.
    const QByteArray anchor = kept.sliced(offsetAfter(kept, end - 1).first);
    const qsizetype found = end == 0 || anchor.isEmpty() ? -1 : text.indexOf(anchor);
    // Without times, or with a clock that was set back, nothing tells what is new.
    if (end == 0 || (found < 0 && !text.isEmpty() && offsetAfter(text, Never).second < end))
        return text.count('\n');
    const auto [newer, last] = found < 0 ? offsetAfter(text, end) : std::pair(found + anchor.size(), end);
    const qint64 begin = firstTimeIn(kept);
    const qsizetype added = text.sliced(newer).count('\n');
    const qsizetype older =
        firstTimeIn(text) < begin ? std::min(offsetAfter(text, begin - 1).first, found < 0 ? newer : found) : 0;
    text = text.first(older) + kept + text.sliced(newer);
    if (const qsizetype excess = text.size() - std::max(later.text.size() + 1, room); excess > 0)
        text.remove(0, text.indexOf('\n', excess) + 1);
    return last != 0 || later.text.isEmpty() ? std::optional(added) : std::nullopt;
}

LogIndex onOurClock(LogIndex index, const std::vector<LogTail> &tails, const ClusterState &state)
{
    std::map<qsizetype, qint64> skews;
    for (const TargetStatePtr &target : state.targets) {
        const qint64 skew = target->facts.clock ? target->facts.clock->value.offset.count() : 0;
        skews[index.nodes.indexOf(target->settings.name)] = std::abs(skew) > 5000 ? skew : 0;
    }
    for (const LogTail &tail : tails) {
        if (std::abs(tail.skew) > 5000)
            skews[index.nodes.indexOf(tail.node)] = tail.skew;
    }
    for (LogEntry &entry : index.stored)
        entry.at -= entry.at == 0 ? 0 : skews[entry.node];
    std::ranges::stable_sort(index.order, {}, [&index](quint32 each) { return index.stored[each].at; });
    return index;
}

ProxyErrors proxyErrorsIn(const LogIndex &index, const QString &proxy)
{
    static const QRegularExpression prefix(uR"(^.*? \d+#\d+: (?:\*\d+ )?)"_s);
    ProxyErrors errors;
    LogTexts texts(index);
    const qsizetype node = index.nodes.indexOf(proxy);
    for (std::size_t row = 0; node >= 0 && row < index.size(); ++row) {
        if (index[row].node == node && index[row].level >= LogLine::Level::Error)
            errors.emplace(index[row].at, QString::fromUtf8(texts.text(row)).remove(prefix).left(2048));
    }
    errors.erase(errors.begin(), std::prev(errors.end(), std::min<qsizetype>(std::ssize(errors), 500)));
    return errors;
}

bool hasProxyLog(const ClusterState &state,
                 const std::function<bool(const HostMachine &, const HostCommand &)> &isAgreed)
{
    if (!state.file->hasProxy())
        return false;
    const HostMachine machine = proxyMachineOf(*state.file);
    return !machine.login.isEmpty() && proxyKindOf(state) == machine.install.service &&
           std::ranges::any_of(inspectionCommands(machine), [&](const HostCommand &each) {
               return each.name == InspectionPrefix + u"log"_s && isAgreed(machine, each);
           });
}

LogIndexPtr indexOfTails(const std::vector<LogTail> &tails, const std::shared_ptr<const Redaction> &redaction)
{
    LogIndexer indexer({.redaction = redaction});
    for (const LogTail &tail : tails) {
        indexer.beginFile(tail.node + u'/' + tail.name, tail.node);
        if (tail.zone)
            indexer.setZone(*tail.zone);
        indexer.take(tail.text);
    }
    return indexer.finish();
}

bool beginsWithinCrash(const QByteArray &text)
{
    int entries = 0;
    bool isCut = false;
    LogSplitter splitter(0, [&](QByteArrayView, const LogLine &line, quint32) {
        isCut = isCut || (line.form == LogLine::Form::Stack && entries == 0);
        entries += line.form == LogLine::Form::Plain ? 0 : 1;
    });
    splitter.take(text.left(8192));
    splitter.finish();
    return isCut;
}

std::vector<LogTail> proxyTailsIn(const QString &proxy, const QByteArray &host, const QByteArray &output, qint64 now)
{
    const QByteArrayList lines = output.split('\n');
    const qint64 there = logtime::dateIn(lines.front());
    if (std::abs(there - now) > logtime::Day)
        return {};
    const int zone = 15 * qRound(double(there - now) / (15 * logtime::Minute));
    const qint64 skew = there - now - zone * logtime::Minute;
    std::vector<LogTail> tails{{proxy, u"error.log"_s, {}, zone, skew}};
    for (const QByteArray &line : lines.mid(1)) {
        if (line.startsWith("==> ") && tails.size() <= 24)
            tails.push_back({proxy, u"error-%1.log"_s.arg(tails.size()), {}, zone, skew});
        else if (logtime::startsWithDate(line) && concernsSite(line, host)) // the first may be cut
            tails.back().text.append(line).append('\n');
    }
    return tails;
}

/// A longer read of the same log replaces the short one.
void TailFetch::add(const LogTail &tail)
{
    std::erase_if(tails, [&tail](const LogTail &old) { return old.node == tail.node && old.name == tail.name; });
    tails.push_back(tail);
    results[tail.node] = LogFact::Status::Read;
}

void TailFetch::askHost(HostAccess &access, const HostMachine &machine)
{
    QStringList names;
    for (const HostCommand &command : tailCommands(machine))
        names.append(command.name);
    names.removeAll(CrashCommand);
    names << InspectionPrefix + FiguresCommand << InspectionPrefix + MemoryCommand;
    results[machine.node] = LogFact::Status::Failed;
    run(access, machine, names);
}

bool TailFetch::askProxy(HostAccess &access, const ClusterState &state,
                         const std::function<bool(const HostMachine &, const HostCommand &)> &isAgreed)
{
    if (!hasProxyLog(state, isAgreed))
        return false;
    HostMachine machine = proxyMachineOf(*state.file);
    machine.node = state.file->targetName(state.file->proxyId());
    results[machine.node] = LogFact::Status::Failed;
    m_publicHost = state.file->publicUrl.host(QUrl::FullyEncoded).toUtf8();
    run(access, machine, {InspectionPrefix + u"log"_s});
    return true;
}

void TailFetch::run(HostAccess &access, const HostMachine &machine, const QStringList &names)
{
    m_visit.run(
        access.collect(machine, names),
        [this, &access, machine](const HostCommand &command, const HostOutcome &outcome, const QByteArray &output) {
            if (!machine.isProxy && command.name.startsWith(InspectionPrefix)) {
                if (outcome.exitStatus) // what was cut off would lack a disk
                    figures[machine.node] += output.left(16'384);
                return;
            }
            if (outcome.exitStatus)
                reached.insert(machine.node);
            if (machine.isProxy) {
                if (outcome.status != HostOutcome::Status::Ok)
                    sshFaults.insert(machine.node, outcome.reason);
                for (const LogTail &tail :
                     proxyTailsIn(machine.node, m_publicHost, output, m_clock.utc().toMSecsSinceEpoch()))
                    add(tail);
                return;
            }
            if (command.name == "recent-journal"_L1 && beginsWithinCrash(output))
                run(access, machine, {CrashCommand});
            // Unlike the journal, Docker fails if it hides something, so this log is empty.
            if (machine.install.kind == InstallSettings::Kind::Docker && outcome.exitStatus == 0)
                results[machine.node] = LogFact::Status::Read;
            takeOutput(machine.node, command, outcome, output);
        });
}

void TailFetch::takeOutput(const QString &node, const HostCommand &command, const HostOutcome &outcome, QByteArray text)
{
    if (command.isOptional && (text.isEmpty() || results[node] != LogFact::Status::Read))
        return;
    if (outcome.exitStatus != 0 && !outcome.reason.isEmpty() && command.name != ZoneCommand)
        sshFaults.insert(node, outcome.reason);
    if (command.name == ZoneCommand) {
        for (LogTail &tail : tails)
            tail.zone = tail.node == node ? logtime::zoneOf(text) : tail.zone;
        return;
    }
    // What is left of a cut line may be a part of a secret that cannot be recognised.
    if (text.size() >= command.mostBytes)
        text.remove(0, text.indexOf('\n') + 1);
    text.truncate(text.lastIndexOf('\n') + 1);
    if (outcome.status == HostOutcome::Status::Refused && !refused.contains(node))
        refused.insert(node, outcome.byHand);
    if (!text.isEmpty())
        add({node, command.file, text});
    else if (outcome.status == HostOutcome::Status::Refused && results[node] != LogFact::Status::Read)
        results[node] = LogFact::Status::Forbidden;
}

void TailFetch::askApi(std::size_t offer, int lines)
{
    constexpr qsizetype LargestAnswer = 16'000'000;
    const ClusterStatePtr state = m_visit.source->state();
    const QString asked = state->target(m_visit.source->offers()[offer].target).settings.name;
    results[asked] = LogFact::Status::Failed;
    BundleSource::Wish wish;
    wish.offer = offer;
    wish.query = u"page=0&logs_per_page=%1"_s.arg(lines);
    wish.timeout = m_visit.timeout();
    wish.sink = [this](std::size_t, QByteArrayView piece) { return m_body.append(piece).size() < LargestAnswer; };
    wish.finished = [this, state, asked](std::size_t, HttpResult &&result) {
        if (result.status == 401 || result.status == 403)
            results[asked] = LogFact::Status::Forbidden;
        takeListed(*state, asked);
        if (!result.answered() && results[asked] == LogFact::Status::Read)
            results[asked] = LogFact::Status::Failed;
    };
    m_visit.ask(std::move(wish));
}

void TailFetch::takeBuiltInJournal(const TargetSettings &node)
{
    const QString path = QFileInfo(node.token->name).dir().filePath(node.name + u"-journal.txt"_s);
    if (const auto text = NamedFile::readPatiently(path, 1'000'000))
        add({node.name, u"journal"_s, text.value()});
}

void TailFetch::askPod(const TargetState &pod)
{
    const QString node = pod.settings.name;
    results[node] = LogFact::Status::Failed;
    for (std::size_t i = 0; i < m_visit.source->offers().size(); ++i) {
        const CollectOffer &offer = m_visit.source->offers()[i];
        if (offer.target == pod.id && offer.name.startsWith("pod log"_L1))
            askPodLog(i, node, false);
    }
}

void TailFetch::askPodLog(std::size_t offer, const QString &node, bool isLong)
{
    const auto text = std::make_shared<QByteArray>();
    BundleSource::Wish wish;
    wish.offer = offer;
    wish.query = m_visit.source->offers()[offer].ways.front().source.section(u'?', 1);
    if (!isLong)
        wish.query.replace("=20000"_L1, "=500"_L1);
    wish.timeout = m_visit.timeout();
    wish.sink = [text](std::size_t, QByteArrayView piece) { return text->append(piece).size() < 16'000'000; };
    wish.finished = [this, text, node, offer, isLong](std::size_t, HttpResult &&result) {
        if (result.answered() && result.status == 200) {
            if (text->size() > MostCrashBytes)
                text->remove(0, text->indexOf('\n', text->size() - MostCrashBytes) + 1);
            add({node, m_visit.source->offers()[offer].path.section(u'/', -1), *text});
            if (!isLong && beginsWithinCrash(*text))
                askPodLog(offer, node, true);
        } else if (result.status == 403) {
            results[node] = LogFact::Status::Forbidden;
        }
    };
    m_visit.ask(std::move(wish));
}

void TailFetch::takeListed(const ClusterState &state, const QString &asked)
{
    std::map<QByteArray, QByteArray> hosts;
    std::optional<QByteArray> own; // the first section
    LogSections sections([&](const QByteArray &host, const QByteArray &line) {
        own = own.value_or(host);
        if (!line.isEmpty() && hosts.size() <= 2 * state.targets.size())
            hosts[host].append(line).append('\n');
    });
    LogAnswer([&sections](const QByteArray &line) { sections.take(line); }).take(m_body);
    for (const auto &[host, text] : hosts) {
        const QString name = QString::fromUtf8(host);
        const auto known = std::ranges::find_if(state.targets, [&name](const TargetStatePtr &target) {
            return target->settings.isNode() &&
                   (target->hostname == name || target->settings.name == name || target->settings.url.host() == name);
        });
        const QString node = known != state.targets.end() ? (*known)->settings.name
                             : host == own                ? asked
                                                          : plainText(name, 64);
        tails.push_back({node, u"api"_s, text});
        results[node] = LogFact::Status::Read;
    }
}

} // namespace rollcall
