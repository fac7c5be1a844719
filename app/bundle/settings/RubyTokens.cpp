// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/settings/RubyTokens.h"

#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class RubyLexer
{
public:
    explicit RubyLexer(const QString &text) : m_text(text + u'\n') {}

    Result<std::vector<RubyToken>> read()
    {
        while (m_at < m_text.size() && m_faultyLine == 0) {
            m_line += int(QStringView(m_text).first(m_at).sliced(std::exchange(m_counted, m_at)).count(u'\n'));
            if (!takeSpace() && !takeHeredoc() && !takeQuoted())
                takeSign();
        }
        if (m_faultyLine == 0 && !m_open.empty())
            m_faultyLine = m_tokens[m_open.back()].line;
        if (m_faultyLine == 0)
            return std::move(m_tokens);
        return Error{u"settings.syntax"_s, u"line %1 has an unmatched quote, bracket or block"_s.arg(m_faultyLine)};
    }

private:
    using Kind = RubyToken::Kind;

    bool take(const QRegularExpression &form)
    {
        m_match = form.match(m_text, m_at, QRegularExpression::NormalMatch,
                             QRegularExpression::AnchorAtOffsetMatchOption |
                                 QRegularExpression::DontCheckSubjectStringMatchOption);
        m_at += m_match.capturedLength();
        return m_match.hasMatch();
    }
    void add(Kind kind, const QString &text = {}) { m_tokens.push_back({kind, text, m_line}); }

    /// At the start of a statement, or after an operator.
    bool expectsValue() const
    {
        return m_tokens.empty() || m_tokens.back().kind == Kind::Break ||
               (m_tokens.back().kind == Kind::Sign &&
                QStringView(u"=>([{,|&+*~<.").contains(m_tokens.back().text.back()));
    }

    bool takeSpace()
    {
        static const QRegularExpression space(
            uR"((?m)[ \t]++|\\\n|#.*+|^=begin\b(?s:.*?)(?:^=end\b.*|\z)|^__END__$(?s:.*+))"_s);
        if (m_text[m_at] != u'\n' && m_text[m_at] != u';')
            return take(space);
        m_at = std::max(m_at + 1, m_text[m_at] == u'\n' ? m_afterHeredoc : 0);
        if (!expectsValue())
            add(Kind::Break);
        return true;
    }

    bool takeHeredoc()
    {
        static const QRegularExpression start(uR"(<<([-~]?)(['"]?)([A-Za-z_]\w*+)\2)"_s);
        if (m_text[m_at] != u'<' || !take(start))
            return false;
        QString body;
        qsizetype from = m_afterHeredoc > m_at ? m_afterHeredoc : m_text.indexOf(u'\n', m_at) + 1;
        while (from < m_text.size()) {
            const QString line = m_text.sliced(from, m_text.indexOf(u'\n', from) + 1 - from);
            from += line.size();
            if (line.trimmed() == m_match.captured(3)) {
                m_afterHeredoc = from;
                add(m_match.captured(2) != u"'" && body.contains(u"#{") ? Kind::Template : Kind::Text, body);
                return true;
            }
            body += line.left(line.indexOf(line.trimmed())) + line.trimmed() + u'\n'; // editors strip trailing spaces
        }
        m_faultyLine = m_line;
        return true;
    }

    /// Up to the delimiter that closes `open`.
    QString takeContent(QChar open, bool isRaw)
    {
        static const QRegularExpression code(uR"(#(\{(?:[^{}\n]{1,200}+|\{[^{}\n]{0,200}+\}){0,20}+\}))"_s);
        const qsizetype bracket = QStringView(u"([{<").indexOf(open);
        const QChar close = bracket < 0 ? open : QStringView(u")]}>")[bracket];
        QString content;
        for (int depth = 1; m_at + 1 < m_text.size();) {
            if (!isRaw && m_text[m_at] == u'#' && take(code)) {
                content += m_match.captured();
                continue;
            }
            QChar next = m_text[m_at++];
            const QChar escaped = next == u'\\' ? m_text[m_at] : QChar();
            if (escaped == close || escaped == u'\\' || (!isRaw && escaped == u'n')) {
                next = escaped == u'n' ? QChar(u'\n') : escaped;
                ++m_at;
            } else if (next == close && --depth == 0) {
                return content;
            } else if (next == open) {
                ++depth;
            }
            content += next;
        }
        m_faultyLine = m_line;
        return {};
    }

    bool takeQuoted()
    {
        static const QRegularExpression start(uR"(:?['"]|`|%([wWiqQrx]?)[(\[{<|!/]|/)"_s);
        static const QRegularExpression label(uR"(:(?!:))"_s);
        if ((m_text[m_at] == u'/' && !expectsValue() && !m_tokens.back().is(u"when")) || !take(start))
            return false;
        const QChar open = m_text[m_at - 1];
        const QChar type = m_match.capturedLength(1) > 0 ? m_text[m_at - 2] : open;
        const bool isRaw = QStringView(u"'qwi").contains(type);
        const QString content = takeContent(open, isRaw);
        const Kind kind = !isRaw && content.contains(u"#{") ? Kind::Template : Kind::Text;
        if (QStringView(u"wWi").contains(type)) {
            addSign(u"["_s);
            for (const QString &word : content.simplified().split(u' ', Qt::SkipEmptyParts)) {
                add(kind, word);
                addSign(u","_s);
            }
            addSign(u"]"_s);
            return true;
        }
        add(QStringView(u"`/rx").contains(type) ? Kind::Code : kind, content);
        if (m_faultyLine == 0 && take(label))
            addSign(u"=>"_s);
        return true;
    }

    void takeSign()
    {
        static const QRegularExpression sign(
            uR"(([A-Za-z_]\w*+):(?!:)|:([A-Za-z_]\w*+)|-?\d\w*+(?:\.\d++)?|\w++[?!]?|::|=>|=~|<<|[=!<>+*|&-]{0,2}=|(?s:.))"_s);
        if (!take(sign))
            m_faultyLine = m_line;
        else if (m_match.lastCapturedIndex() == 0)
            addSign(m_match.captured());
        else
            add(Kind::Text, m_match.captured(m_match.lastCapturedIndex()));
        if (m_match.lastCapturedIndex() == 1)
            addSign(u"=>"_s);
    }

    void addSign(const QString &sign)
    {
        static const QStringList opening{u"("_s, u"["_s, u"{"_s, u"do"_s};
        static const QStringList closing{u")"_s, u"]"_s, u"}"_s, u"end"_s};
        static const QStringList loops{u"while"_s, u"until"_s, u"for"_s};
        static const QStringList blocks = loops + u"if unless case begin def class module"_s.split(u' ');
        const RubyToken inner = m_open.empty() ? RubyToken() : m_tokens[m_open.back()];
        if ((!m_tokens.empty() && m_tokens.back().is(u".")) ||
            (sign == u"do" && inner.line == m_line && loops.contains(inner.text)))
            return add(Kind::Sign, sign);
        if (opening.contains(sign) || (blocks.contains(sign) && expectsValue())) {
            m_open.push_back(m_tokens.size());
        } else if (!m_open.empty() && sign == closing.value(opening.indexOf(inner.text), u"end"_s)) {
            m_tokens[m_open.back()].length += m_tokens.size() - m_open.back();
            m_open.pop_back();
        } else if (closing.contains(sign)) {
            m_faultyLine = m_line;
        }
        add(Kind::Sign, sign);
    }

    const QString m_text;
    qsizetype m_at = 0;
    qsizetype m_counted = 0; ///< the position that `m_line` is of
    qsizetype m_afterHeredoc = 0;
    int m_line = 1;
    int m_faultyLine = 0;
    QRegularExpressionMatch m_match;
    std::vector<RubyToken> m_tokens;
    std::vector<std::size_t> m_open;
};

} // namespace

Result<std::vector<RubyToken>> rubyTokens(const QString &text)
{
    // Checked once here, because checking at each match would take quadratic time.
    if (!text.isValidUtf16())
        return Error{u"settings.syntax"_s, u"it is not text"_s};
    return RubyLexer(text).read();
}

} // namespace rollcall
