// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/NginxSyntax.h"

#include <QDir>
#include <QRegularExpression>
#include <algorithm>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

// Bounds on hostile input; real configurations stay far below them.
constexpr int Deepest = 32;
constexpr int MostDirectives = 50000;
constexpr qsizetype LongestWord = 4096;
constexpr std::size_t MostFiles = 1024;
constexpr qsizetype MostCharacters = qsizetype{32} * 1024 * 1024; ///< parsed in total, repeated includes counted again
constexpr int MostComparisons = 50000;                            ///< of file paths with include patterns

/// Parses one file by the same rules as nginx (ngx_conf_file.c).
class Parser
{
public:
    Parser(QStringView text, int firstLine, int &left) : m_text(text), m_line(firstLine), m_left(left) {}

    Result<std::vector<NginxDirective>> read()
    {
        std::vector<NginxDirective> directives;
        if (!readBlock(directives, 0))
            return Error{u"nginx.syntax"_s, u"line %1: %2"_s.arg(m_line).arg(m_fault)};
        return directives;
    }

private:
    enum class Token { Word, Semicolon, Open, Close, End, Fault };

    bool fail(const QString &fault)
    {
        m_fault = fault;
        return false;
    }

    QChar at(qsizetype i) const { return i < m_text.size() ? m_text[i] : QChar(); }
    QChar take()
    {
        const QChar c = m_text[m_at++];
        if (c == u'\n')
            ++m_line;
        return c;
    }

    void skipSpace()
    {
        while (m_at < m_text.size()) {
            if (m_text[m_at] == u'#') {
                while (m_at < m_text.size() && m_text[m_at] != u'\n')
                    ++m_at;
            } else if (QStringView(u" \t\r\n").contains(m_text[m_at])) {
                take();
            } else {
                return;
            }
        }
    }

    void append(QString &word, QChar c)
    {
        if (word.size() < LongestWord)
            word += c;
    }

    /// Consumes a backslash and the character after it.
    void takeEscaped(QString &word)
    {
        take();
        if (m_at >= m_text.size())
            return;
        const QChar next = take();
        if (next == u't')
            append(word, u'\t');
        else if (next == u'r')
            append(word, u'\r');
        else if (next == u'n')
            append(word, u'\n');
        else {
            if (next != u'"' && next != u'\'' && next != u'\\')
                append(word, u'\\');
            append(word, next);
        }
    }

    Token takeQuoted(QString &word)
    {
        const QChar quote = take();
        while (m_at < m_text.size()) {
            if (m_text[m_at] == u'\\')
                takeEscaped(word);
            else if (const QChar c = take(); c == quote)
                return mayEndHere() ? Token::Word : fault(u"text right after a quote"_s);
            else
                append(word, c);
        }
        return fault(u"a quote is not closed"_s);
    }

    bool mayEndHere() const { return m_at >= m_text.size() || QStringView(u" \t\r\n;{)").contains(m_text[m_at]); }

    Token fault(const QString &what)
    {
        m_fault = what;
        return Token::Fault;
    }

    Token next(QString &word)
    {
        word.clear();
        skipSpace();
        if (m_at >= m_text.size())
            return Token::End;
        switch (m_text[m_at].unicode()) {
        case u';':
            take();
            return Token::Semicolon;
        case u'{':
            take();
            return Token::Open;
        case u'}':
            take();
            return Token::Close;
        case u'"':
        case u'\'':
            return takeQuoted(word);
        default:
            break;
        }
        while (m_at < m_text.size()) {
            const QChar c = m_text[m_at];
            if (c == u'\\') {
                takeEscaped(word);
            } else if (c == u'$' && at(m_at + 1) == u'{') {
                append(word, take());
                append(word, take()); // the brace of ${name} opens no block
            } else if (QStringView(u" \t\r\n;{").contains(c)) {
                return Token::Word;
            } else {
                append(word, take());
            }
        }
        return Token::Word;
    }

    /// Lua blocks have their own syntax; skip to the closing brace.
    bool skipLua()
    {
        int depth = 1;
        while (m_at < m_text.size()) {
            const QChar c = take();
            if (c == u'-' && at(m_at) == u'-') {
                while (m_at < m_text.size() && m_text[m_at] != u'\n')
                    ++m_at;
            } else if (c == u'"' || c == u'\'') {
                while (m_at < m_text.size() && m_text[m_at] != c) {
                    if (take() == u'\\' && m_at < m_text.size())
                        take();
                }
                if (m_at < m_text.size())
                    take();
            } else if (c == u'{') {
                ++depth;
            } else if (c == u'}' && --depth == 0) {
                return true;
            }
        }
        return fail(u"a block of Lua is not closed"_s);
    }

    bool readBlock(std::vector<NginxDirective> &directives, int depth)
    {
        if (depth > Deepest)
            return fail(u"blocks within blocks within blocks"_s);
        NginxDirective directive;
        QString word;
        while (true) {
            const Token token = next(word);
            const bool isBetween = directive.name.isNull();
            switch (token) {
            case Token::Word:
                if (isBetween)
                    directive.name = word.isNull() ? u""_s : word;
                else
                    directive.arguments.append(word);
                if (directive.arguments.size() > MostDirectives)
                    return fail(u"too many words"_s);
                continue;
            case Token::Semicolon:
            case Token::Open:
                if (isBetween)
                    return fail(token == Token::Open ? u"unexpected {"_s : u"unexpected ;"_s);
                break;
            case Token::Close:
                if (!isBetween || depth == 0)
                    return fail(u"unexpected }"_s);
                return true;
            case Token::End:
                if (!isBetween || depth > 0)
                    return fail(u"the text ends within a directive"_s);
                return true;
            case Token::Fault:
                return false;
            }
            if (--m_left < 0)
                return fail(u"more directives than any configuration has"_s);
            directive.hasBlock = token == Token::Open;
            if (directive.hasBlock &&
                !(directive.name.endsWith("_by_lua_block"_L1) ? skipLua() : readBlock(directive.block, depth + 1)))
                return false;
            directives.push_back(std::move(directive));
            directive = {};
        }
    }

    QStringView m_text;
    qsizetype m_at = 0;
    int m_line;
    int &m_left;
    QString m_fault;
};

/// One of the files in the output of `nginx -T`.
struct Section
{
    QString path;
    QStringView text;
    int firstLine = 1;
};

std::vector<Section> sectionsOf(const QString &text)
{
    static const QRegularExpression heading(u"^# configuration file (/[^\\n]{1,1024}?):\\r?$"_s,
                                            QRegularExpression::MultilineOption);
    std::vector<Section> sections;
    QRegularExpressionMatchIterator matches = heading.globalMatch(text);
    qsizetype counted = 0;
    int line = 1;
    while (matches.hasNext() && sections.size() < MostFiles) {
        const QRegularExpressionMatch match = matches.next();
        if (!sections.empty()) {
            const qsizetype from = sections.back().text.data() - text.constData();
            sections.back().text = QStringView(text).sliced(from, match.capturedStart() - from);
        }
        line += static_cast<int>(QStringView(text).sliced(counted, match.capturedEnd() - counted).count(u'\n'));
        counted = match.capturedEnd();
        sections.push_back({match.captured(1), QStringView(text).sliced(match.capturedEnd()), line});
    }
    return sections;
}

/// Replaces include directives by the contents of the files.
class Includes
{
public:
    explicit Includes(const std::vector<Section> &sections) : m_sections(sections)
    {
        m_folder = QDir::cleanPath(sections.front().path.section(u'/', 0, -2));
    }

    Result<NginxFile> read()
    {
        std::vector<NginxDirective> directives;
        if (Result<void> result = add(m_sections.front(), directives, 0); !result.ok())
            return result.error();
        NginxFile file;
        file.directives = std::move(directives);
        file.lacksIncludes = m_lacksSome;
        return file;
    }

private:
    Result<void> add(const Section &section, std::vector<NginxDirective> &into, int depth)
    {
        m_charactersLeft -= section.text.size() + 1;
        if (m_charactersLeft < 0)
            return endless();
        Result<std::vector<NginxDirective>> own = Parser(section.text, section.firstLine, m_left).read();
        if (!own.ok())
            return own.error();
        return expand(std::move(own).value(), into, depth);
    }

    Result<void> expand(std::vector<NginxDirective> from, std::vector<NginxDirective> &into, int depth)
    {
        if (depth > Deepest)
            return endless();
        for (NginxDirective &directive : from) {
            if (directive.name != "include"_L1 || directive.arguments.size() != 1) {
                std::vector<NginxDirective> block = std::move(directive.block);
                directive.block.clear();
                if (Result<void> result = expand(std::move(block), directive.block, depth + 1); !result.ok())
                    return result;
                into.push_back(std::move(directive));
                continue;
            }
            QString pattern = directive.arguments.front();
            if (!pattern.startsWith(u'/'))
                pattern = m_folder + u'/' + pattern;
            bool isThere = false;
            const QRegularExpression form =
                boundedExpression(QRegularExpression::wildcardToRegularExpression(pattern.left(1024)));
            for (const Section &section : m_sections) {
                if (--m_comparisonsLeft < 0)
                    return endless();
                if (section.path != pattern && !form.match(section.path).hasMatch())
                    continue;
                isThere = true;
                if (Result<void> result = add(section, into, depth + 1); !result.ok())
                    return result;
            }
            // A wildcard may legitimately match no file.
            m_lacksSome = m_lacksSome || (!isThere && (m_sections.size() == 1 || !pattern.contains(u'*')));
        }
        return {};
    }

    static Error endless() { return {u"nginx.includes"_s, u"files include each other without end"_s}; }

    const std::vector<Section> &m_sections;
    QString m_folder;
    int m_left = MostDirectives;
    qsizetype m_charactersLeft = MostCharacters;
    int m_comparisonsLeft = MostComparisons;
    bool m_lacksSome = false;
};

} // namespace

QRegularExpression boundedExpression(const QString &pattern, QRegularExpression::PatternOptions options)
{
    const QRegularExpression expression(u"(*NO_JIT)(*LIMIT_MATCH=2000)"_s + pattern, options);
    static const QRegularExpression nothing(u"(?!)"_s);
    return expression.isValid() ? expression : nothing;
}

const NginxDirective *NginxDirective::find(QLatin1StringView wanted) const
{
    const auto found =
        std::find_if(block.begin(), block.end(), [wanted](const NginxDirective &each) { return each.name == wanted; });
    return found == block.end() ? nullptr : &*found;
}

Result<NginxFile> readNginx(const QString &text)
{
    static const QRegularExpression versionLine(u"^nginx version: \\S*?/([0-9]+\\.[0-9]+\\.[0-9]+)[^\\n]*$"_s,
                                                QRegularExpression::MultilineOption);
    std::vector<Section> sections = sectionsOf(text);
    const QRegularExpressionMatch version = versionLine.match(text);
    // Text copied from a terminal often ends with a shell prompt.
    const auto withoutPrompt = [](QStringView whole) {
        return whole.first(std::max({whole.lastIndexOf(u'}'), whole.lastIndexOf(u';'), whole.lastIndexOf(u'{')}) + 1);
    };
    QString own = text;
    if (!sections.empty()) {
        sections.back().text = withoutPrompt(sections.back().text);
    } else {
        if (version.hasMatch()) // blank it out, which keeps line numbers intact
            own.replace(version.capturedStart(), version.capturedLength(), QString(version.capturedLength(), u' '));
        sections.push_back({u"/etc/nginx/nginx.conf"_s, withoutPrompt(own)});
    }
    Result<NginxFile> file = Includes(sections).read();
    if (file.ok())
        file.value().version = version.captured(1);
    return file;
}

} // namespace rollcall
