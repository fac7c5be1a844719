// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/PastedTable.h"

#include "base/CsvRow.h"

#include <QRegularExpression>
#include <QSet>
#include <algorithm>
#include <span>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Rows = std::vector<QStringList>;

constexpr qsizetype MostColumns = 64;
constexpr qsizetype LongestCell = 300;
constexpr std::size_t MostRows = 5 * MostListedNodes;
constexpr std::size_t MostTitleRows = 10;
constexpr int SshPort = 22;
constexpr char16_t Separators[] = {u'\t', u';', u',', u'|', u' '};

/// What a cell holds. Of several columns with addresses, the later kind is preferred.
enum class Content { Empty, Text, Number, Word, NumberedWord, Domain, Ip, Url };
/// What a heading announces. Of the columns from Name on, the later kind is the likelier address.
enum class Heading { Unknown, Other, Port, MetricsPort, GossipPort, Scheme, Group, Name, Host, Address, Ip, Url };

struct Columns
{
    qsizetype address = -1;
    qsizetype spareAddress = -1; ///< a host name, for rows without an IP address
    qsizetype name = -1;
    qsizetype port = -1;
    qsizetype metricsPort = -1;
    qsizetype gossipPort = -1;
    qsizetype scheme = -1;
    QList<qsizetype> groups;
    bool takesWords = false; ///< a bare word in the address column is a host name
};

qsizetype filledCells(const QStringList &row)
{
    return row.size() - row.count(QString());
}

/// A quote that is never closed is dropped. Leaves out empty rows and comments.
Rows rowsOf(const QString &text, QChar separator)
{
    Rows rows;
    QByteArrayList lines = text.toUtf8().split('\n');
    for (qsizetype next = 0; next < lines.size() && rows.size() < MostRows;) {
        const qsizetype first = next++;
        CsvRow read{separator.toLatin1()};
        const QByteArray start = read.add(lines[first]).cells.first();
        const bool numbersRows = start == "#" && separator != u' ';
        if (start.startsWith('#') && !numbersRows)
            continue;
        while (read.isOpen && next < lines.size())
            read.add(lines[next++]);
        if (read.isOpen) {
            read = CsvRow{read.separator}.add(lines[first].replace('"', ""));
            next = first + 1;
        }
        QStringList row;
        for (const QByteArray &cell : read.cells.mid(0, MostColumns))
            row += QString::fromUtf8(cell).left(LongestCell).remove(u'`').simplified();
        if (!row.join(u"").remove(u'-').remove(u':').isEmpty()) // or a rule under the header
            rows.push_back(row);
    }
    return rows;
}

/// Columns that are aligned with several spaces may have single ones inside a cell.
Rows rowsOfAny(const QString &text, QChar separator)
{
    static const QRegularExpression indent(u"^ +"_s, QRegularExpression::MultilineOption);
    static const QRegularExpression gap(u" {2,}"_s);
    if (!text.contains(separator))
        return {};
    if (separator != u' ')
        return rowsOf(text, separator);
    Rows aligned = rowsOf(QString(text).remove(indent).replace(gap, u"\t"_s), u'\t');
    if (!aligned.empty() && filledCells(aligned.back()) > 1 && filledCells(aligned[aligned.size() / 2]) > 1)
        return aligned;
    return rowsOf(text, separator);
}

/// The first address of a cell, without a prefix length.
std::optional<PastedNode> addressIn(const QString &cell)
{
    static const QRegularExpression end(u"[ ,;]"_s);
    const QString word = cell.left(cell.indexOf(end));
    if (isIpAddress(word.section(u'/', 0, 0)))
        return readPastedAddress(word.section(u'/', 0, 0));
    const bool isUrl = word.contains(u"://");
    if (!isUrl && (word.contains(u'@') || word.contains(u'/') || (word != cell && !word.contains(u'.'))))
        return {}; // a mail address, "n/a", a description
    return readPastedAddress(word);
}

Content contentOf(const QString &cell)
{
    static const QRegularExpression digit(uR"(\d)"_s);
    static const QRegularExpression domain(uR"(\.([a-z]{2,}|xn--.+)\.?$)"_s);
    if (cell.isEmpty())
        return Content::Empty;
    if (std::ranges::all_of(cell, [](QChar each) { return each.isDigit(); }))
        return Content::Number;
    const std::optional<PastedNode> node = addressIn(cell);
    if (!node)
        return Content::Text;
    if (!node->scheme.isEmpty())
        return Content::Url;
    if (isIpAddress(node->host))
        return Content::Ip;
    if (node->port > 0 || node->host.contains(domain))
        return Content::Domain;
    return cell.contains(digit) ? Content::NumberedWord : Content::Word;
}

bool isAddress(const QString &cell)
{
    return contentOf(cell) >= Content::Domain;
}

Heading headingOf(const QString &cell)
{
    const auto any = [](const QString &words) { return QRegularExpression(u"\\b(%1)\\b"_s.arg(words)); };
    const auto only = [](const QString &words) {
        return QRegularExpression(
            u"^((vm|node|server|host|dns|domain|display|computer|private|public|internal|ansible) ?)?(%1)s?$"_s.arg(
                words));
    };
    // The first match counts. Words that also occur in host names have to be the whole heading.
    static const std::pair<QRegularExpression, Heading> known[] = {
        {any(u"(ssh|ansible|db|database) port|(mac|e? ?mail) address|(i ?lo|i ?drac|ipmi|bmc|gateway) (ip|url|address)"_s),
         Heading::Other},
        {any(u"metrics? port"_s), Heading::MetricsPort},
        {any(u"(gossip|cluster) port"_s), Heading::GossipPort},
        {any(u"port|puerto"_s), Heading::Port},
        {any(u"url|uri"_s), Heading::Url},
        {any(u"ips?|ipv[46]|ipaddr(ess|esse)?"_s), Heading::Ip},
        {only(u"address|addr|adresse|dirección|endpoint|アドレス|ipアドレス"_s), Heading::Address},
        {any(u"fqdn"_s), Heading::Host},
        {only(u"host|host ?name|dns|dns name|hôte|ホスト名?"_s), Heading::Host},
        {only(u"name|node|server|machine|instance|vm|nom|nombre|serveur|servidor|rechner|名前"_s), Heading::Name},
        {only(u"ポート"_s), Heading::Port},
        {only(u"scheme|protocol"_s), Heading::Scheme},
        {only(u"role|rolle|rôle|rol|group|gruppe|env|environment|umgebung|stage|cluster"_s), Heading::Group},
        {only(u"id|os|owner|status|note|comment|description|location|version|user|password|token"_s), Heading::Other},
    };
    static const QRegularExpression wordStart(uR"((?<=\p{Ll})(?=\p{Lu})|[^\p{L}\d]+)"_s);
    static const QRegularExpression numbered(uR"((?<!ipv)\d)"_s);
    static const QRegularExpression ofSeveral(uR"(^(ip(?: address)?) ?\d$)"_s);
    if (cell.size() > 40 || isAddress(cell))
        return Heading::Unknown;
    const QString words = QString(cell).replace(wordStart, u" "_s).simplified().toLower().replace(ofSeveral, u"\\1"_s);
    if (words.contains(numbered) || words.count(u' ') > 3)
        return Heading::Unknown;
    const auto found = std::ranges::find_if(known, [&](const auto &row) { return words.contains(row.first); });
    return found == std::end(known) ? Heading::Unknown : found->second;
}

int portIn(const QString &cell)
{
    const int port = cell.section(u'/', 0, 0).toInt(); // 8065/tcp
    return port > 0 && port <= 65535 && port != SshPort ? port : 0;
}

/// Without a heading, a number may just as well be a row's number, a year, or the size of the memory.
bool looksLikePort(const QString &cell)
{
    const int port = portIn(cell);
    return port == 80 || port == 443 || (port >= 3000 && port % 1024 != 0);
}

/// The column with the most different addresses, which rules out a netmask or a gateway; -1 if there is none.
qsizetype addressColumn(std::span<const QStringList> rows, const QList<Heading> &headings = {})
{
    qsizetype best = -1;
    std::tuple<bool, qsizetype, Content> bestScore{};
    for (qsizetype column = 0; column < MostColumns; ++column) {
        const Heading heading = headings.value(column);
        if (heading != Heading::Unknown && heading < Heading::Name)
            continue;
        QSet<QString> addresses;
        Content content = Content::Empty;
        for (const QStringList &row : rows) {
            if (const Content own = contentOf(row.value(column)); own >= Content::Domain) {
                addresses += row[column];
                content = std::max(content, own);
            }
        }
        const std::tuple score{heading >= Heading::Address, addresses.size(), content};
        if (!addresses.isEmpty() && score > bestScore) {
            best = column;
            bestScore = score;
        }
    }
    return best;
}

Columns columnsByHeading(const QList<Heading> &headings, std::span<const QStringList> rows)
{
    Columns columns;
    const qsizetype host = headings.indexOf(Heading::Host);
    const qsizetype named = headings.contains(Heading::Address) ? headings.indexOf(Heading::Address) : host;
    columns.address = addressColumn(rows, headings);
    // Under an unknown heading, only IP addresses beat the host names: an owner may be called j.smith.
    const bool isDoubtful = columns.address < 0 || (headings.value(columns.address) < Heading::Host &&
                                                    std::ranges::none_of(rows, [&](const QStringList &row) {
                                                        return contentOf(row.value(columns.address)) >= Content::Ip;
                                                    }));
    if (isDoubtful && named >= 0)
        columns.address = named;
    else if (columns.address < 0)
        columns.address = headings.indexOf(headings.contains(Heading::Ip) ? Heading::Ip : Heading::Name);
    const Heading heading = headings.value(columns.address);
    columns.takesWords = heading >= Heading::Name && heading <= Heading::Address;
    columns.spareAddress = host;
    columns.name = headings.contains(Heading::Name) ? headings.indexOf(Heading::Name) : host;
    columns.port = headings.indexOf(Heading::Port);
    columns.metricsPort = headings.indexOf(Heading::MetricsPort);
    columns.gossipPort = headings.indexOf(Heading::GossipPort);
    columns.scheme = headings.indexOf(Heading::Scheme);
    for (qsizetype column = 0; column < headings.size(); ++column) {
        if (headings[column] == Heading::Group)
            columns.groups += column;
    }
    return columns;
}

/// The column up to the one after the address in which every row has a name of its own; -1 if there is none.
qsizetype nameColumn(std::span<const QStringList> rows, qsizetype address)
{
    for (qsizetype column = 0; column <= address + 1; ++column) {
        QSet<QString> names;
        for (const QStringList &row : rows) {
            const Content content = contentOf(row.value(column));
            if ((content >= Content::Word && content <= Content::Domain) ||
                (content == Content::Text && row[column].front().isLetter() && column < address))
                names += row[column];
        }
        if (column != address && names.size() == std::ssize(rows))
            return column;
    }
    return -1;
}

std::optional<PastedNode> hostIn(const QString &cell, bool takesWords)
{
    static const QStringList placeholders{u"tbd"_s, u"none"_s, u"na"_s, u"unknown"_s, u"dhcp"_s, u"total"_s};
    const Content content = contentOf(cell);
    const bool isHost = content >= Content::Domain ||
                        (takesWords && content >= Content::Word && !placeholders.contains(cell, Qt::CaseInsensitive));
    return isHost ? addressIn(cell) : std::nullopt;
}

PastedList listOf(std::span<const QStringList> rows, const Columns &columns)
{
    PastedList list{PastedList::Format::Table};
    list.isCut = rows.size() + MostTitleRows >= MostRows;
    for (const QStringList &row : rows) {
        std::optional<PastedNode> node = hostIn(row.value(columns.address), columns.takesWords);
        // A single word in a wider table is the title of a section.
        if (row.size() > 1 && filledCells(row) == 1 && contentOf(row.join(u"")) == Content::Word)
            node.reset();
        else if (!node)
            node = hostIn(row.value(columns.spareAddress), true);
        if (!node) {
            ++list.skipped;
            continue;
        }
        if (node->port == 0)
            node->port = portIn(row.value(columns.port));
        if (const QString scheme = row.value(columns.scheme).toLower();
            node->scheme.isEmpty() && (scheme == u"http" || scheme == u"https"))
            node->scheme = scheme;
        if (columns.name != columns.address)
            node->name = row.value(columns.name);
        node->metricsPort = portIn(row.value(columns.metricsPort));
        node->gossipPort = portIn(row.value(columns.gossipPort));
        for (const qsizetype column : columns.groups) {
            if (!row.value(column).isEmpty())
                node->groups += row[column];
        }
        list.add(*node);
    }
    return list;
}

struct Header
{
    Rows rows = {}; ///< below it
    QStringList cells = {};
    QList<Heading> headings = {};
    qsizetype known = 0;
};

/// The row with the most known headings above the first server.
Header headerOf(const Rows &rows, bool isProse)
{
    Header best;
    for (std::size_t at = 0; at < std::min(rows.size(), MostTitleRows); ++at) {
        const QStringList &row = rows[at];
        if (std::ranges::any_of(row, isAddress)) {
            if (filledCells(row) > 1)
                break;
            continue;
        }
        QList<Heading> headings;
        for (const QString &cell : row)
            headings += headingOf(cell);
        const qsizetype known = headings.size() - headings.count(Heading::Unknown);
        const bool namesServers = std::ranges::max(headings) >= Heading::Name;
        if (namesServers && known > best.known && filledCells(row) > 1 && (!isProse || 2 * known > row.size()))
            best = {{rows.begin() + static_cast<std::ptrdiff_t>(at) + 1, rows.end()}, row, headings, known};
    }
    return best;
}

/// Whether the rows have columns of different kinds, rather than being a list of addresses on one or more lines.
bool hasColumns(const Rows &rows, bool isProse)
{
    std::vector<QList<Content>> shapes;
    for (const QStringList &row : rows) {
        if (filledCells(row) < 2)
            continue;
        QList<Content> &shape = shapes.emplace_back();
        for (const QString &cell : row) {
            if (!cell.isEmpty())
                shape += looksLikePort(cell) ? Content::Empty : contentOf(cell);
        }
    }
    const auto has = [](const QList<Content> &shape, Content from, Content to) {
        return std::ranges::count_if(shape, [=](Content each) { return each >= from && each <= to; });
    };
    const auto isRecord = [&](const QList<Content> &shape) {
        const auto addresses = has(shape, Content::Domain, Content::Url);
        const bool hasPort = shape.contains(Content::Empty) && has(shape, Content::Word, Content::Url) > 0;
        if (isProse && shape.size() > (hasPort ? 5 : shapes.size() > 1 ? 4 : 2))
            return false;
        const bool isMixed = shape.count(shape.front()) < shape.size() && (!isProse || addresses > 0);
        return (hasPort && (!isProse || addresses > 0 || shape.size() == 2)) ||
               (addresses > 0 && has(shape, Content::Text, Content::Word) > 0) ||
               (shape.contains(Content::NumberedWord) && has(shape, Content::Ip, Content::Url) == 1) ||
               (isMixed && shapes.size() > 1 && (shape == shapes.front()) && shape == shapes.back());
    };
    const auto records = std::ranges::count_if(shapes, isRecord);
    // Rows that are a single address would be lost if they were outnumbered by mistake.
    const auto singles = std::ranges::count_if(
        rows, [](const QStringList &row) { return row.size() == 1 && contentOf(row[0]) >= Content::NumberedWord; });
    return records > singles && 2 * records >= std::ssize(shapes);
}

} // namespace

std::optional<PastedList> readTableWithHeader(const QString &text)
{
    Header best;
    for (const QChar separator : Separators) {
        if (separator == u' ' && best.known > 0)
            break;
        if (Header header = headerOf(rowsOfAny(text, separator), separator == u' '); header.known > best.known)
            best = std::move(header);
    }
    if (best.known == 0) { // a single column
        Rows rows = rowsOf(text, u'\t');
        const bool isColumn =
            rows.size() > 1 && headingOf(rows[0][0]) >= Heading::Name &&
            std::ranges::all_of(rows,
                                [](const QStringList &row) {
                                    return row.size() == 1 && !row[0].contains(u',') && !row[0].contains(u';');
                                }) &&
            !rows[1][0].contains(u' ');
        if (!isColumn)
            return {};
        best = {{rows.begin() + 1, rows.end()}, rows[0], {Heading::Host}, 1};
    }
    std::erase(best.rows, best.cells); // repeated on each page
    return listOf(best.rows, columnsByHeading(best.headings, best.rows));
}

std::optional<PastedList> readTableWithoutHeader(const QString &text)
{
    static const QRegularExpression digit(uR"(\d)"_s);
    for (const QChar separator : Separators) {
        Rows rows = rowsOfAny(text, separator);
        if (!hasColumns(rows, separator == u' '))
            continue;
        Columns columns;
        columns.address = addressColumn(rows);
        columns.takesWords = columns.address < 0;
        if (columns.takesWords) {
            const auto word =
                std::ranges::find_if(rows.back(), [](const QString &cell) { return contentOf(cell) >= Content::Word; });
            columns.address = word - rows.back().begin();
        }
        // A title, or a header in unknown words, has no server and no number.
        const auto first = std::ranges::find_if(rows, [&](const QStringList &row) {
            return filledCells(row) > 1 &&
                   (columns.takesWords ? row.join(u"").contains(digit) : isAddress(row.value(columns.address)));
        });
        const std::span<const QStringList> body(first, rows.end());
        Rows servers;
        std::ranges::copy_if(body, std::back_inserter(servers), [&](const QStringList &row) {
            return hostIn(row.value(columns.address), columns.takesWords).has_value();
        });
        columns.name = columns.takesWords ? -1 : nameColumn(servers, columns.address);
        for (qsizetype column = columns.address + 1; column < MostColumns && columns.port < 0; ++column) {
            if (std::ranges::any_of(servers, [=](const QStringList &row) { return looksLikePort(row.value(column)); }))
                columns.port = column;
        }
        return listOf(body, columns);
    }
    return {};
}

} // namespace rollcall
