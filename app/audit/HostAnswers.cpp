// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostAnswers.h"

#include "base/TypedText.h"
#include "health/wording/Wording.h"

#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestText = qsizetype{4} * 1024 * 1024;
constexpr qsizetype LongestLine = 4096;
constexpr std::size_t MostHosts = 4096;
constexpr qsizetype MostOthers = 16; // to be named in a message
constexpr auto NginxHeading = "# configuration file /"_L1;

/// Removes terminal colours and what copying adds.
QString bare(const QString &text)
{
    static const QRegularExpression escape(u"\\x1b\\[[0-9;?]{0,16}[A-Za-z]"_s);
    return typedText(QStringView(text).left(LongestText)).remove(escape);
}

/// Finds out whether a host's output has arrived as hostCommand() printed it.
class PasteCheck
{
public:
    /// `isMarked`: it begins with a marker, and so must end with one.
    explicit PasteCheck(bool isMarked = false) : m_isMarked(isMarked) {}

    void take(const QString &line)
    {
        constexpr auto Length = "== rollcall length "_L1;
        if (line.startsWith("Site."_L1))
            m_length += std::ranges::count_if(line, [](QChar c) { return c > u' ' && c <= u'~'; });
        else if (line.startsWith(Length))
            m_isDamaged = line.sliced(Length.size()).toLongLong() != m_length;
    }
    bool isComplete(bool hasEnd) const { return !m_isDamaged && (hasEnd || !m_isMarked); }

private:
    bool m_isMarked;
    bool m_isDamaged = false;
    qint64 m_length = 0; ///< of the lines about the installation, in visible ASCII characters
};

} // namespace

QString HostAnswers::printedName(const QString &node)
{
    QString name = typedText(Wording::plain(node, 400)); // mirrors shellWord() and bare()
    if (name.startsWith(u'-'))
        name.prepend(u"./"_s);
    return name;
}

HostAnswers::Taken HostAnswers::add(const QString &node, const QString &text)
{
    const QString whole = bare(text);
    Taken taken;
    const qsizetype nginx = whole.startsWith(NginxHeading) ? 0 : whole.indexOf(QString(u'\n' + NginxHeading));
    if (nginx >= 0)
        taken = addProxy(whole);

    static const QRegularExpression marker(u"^== rollcall (host|end) (.{1,500})$"_s);
    const QString own = printedName(node);
    QString name = own;
    std::optional<HostReader> reader;
    PasteCheck paste;
    const auto end = [&](bool isMarked) {
        if (!reader || paste.isComplete(isMarked))
            return;
        m_hosts[name].installation = {};
        if (taken.incomplete.size() < MostOthers)
            taken.incomplete.append(name);
    };
    const auto begin = [&](bool isAnew) {
        reader.reset();
        paste = PasteCheck(isAnew);
        if (!own.isEmpty() && name != own) {
            if (!taken.others.contains(name) && taken.others.size() < MostOthers)
                taken.others.append(name);
            return;
        }
        if (name.isEmpty() || (!m_hosts.contains(name) && m_hosts.size() >= MostHosts))
            return;
        HostFacts &facts = m_hosts[name];
        if (isAnew)
            facts = {};
        reader.emplace(facts);
    };
    begin(false);
    const QStringView hostText = QStringView(whole).first(nginx < 0 ? whole.size() : nginx);
    for (const QStringView each : hostText.tokenize(u'\n')) {
        const QString line = each.left(LongestLine).trimmed().toString();
        if (const QRegularExpressionMatch match = marker.match(line); match.hasMatch()) {
            const bool isBegin = match.capturedView(1) == u"host";
            end(!isBegin);
            name = isBegin ? match.captured(2) : own;
            begin(isBegin);
            continue;
        }
        paste.take(line);
        HostFacts nobodys;
        const bool isKnown = reader ? reader->take(line) : HostReader(nobodys).take(line);
        if (!isKnown)
            continue;
        if (!reader) {
            taken.isWithout = taken.isWithout || own.isEmpty();
            continue;
        }
        ++taken.lines;
        if (!taken.hosts.contains(name))
            taken.hosts.append(name);
    }
    end(false);
    // Text without any recognised line adds no host.
    std::erase_if(m_hosts, [](const auto &entry) { return entry.second == HostFacts{}; });
    return taken;
}

HostAnswers::Taken HostAnswers::addProxy(const QString &text)
{
    Taken taken;
    Result<NginxSite> site = NginxSite::read(bare(text));
    if (site.ok()) {
        m_proxy = std::move(site).value();
        taken.hasProxy = true;
    } else {
        taken.proxyFault = site.error().message;
    }
    return taken;
}

const Installation::Backup *HostAnswers::lastBackup() const
{
    const Installation::Backup *newest = nullptr;
    for (const auto &[node, facts] : m_hosts) {
        if (const auto &backup = facts.installation.lastBackup; backup && (!newest || newest->madeAt < backup->madeAt))
            newest = &*backup;
    }
    return newest;
}

const HostFacts *HostAnswers::host(const QString &node) const
{
    const auto found = m_hosts.find(printedName(node));
    return found == m_hosts.end() ? nullptr : &found->second;
}

} // namespace rollcall
