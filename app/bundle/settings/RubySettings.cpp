// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/settings/Assignments.h"
#include "bundle/settings/RubyTokens.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>
#include <span>
#include <yaml-cpp/yaml.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class RubyReader
{
public:
    using Tokens = std::span<const RubyToken>;

    Assignments read(Tokens tokens)
    {
        m_result.hasAllKeys = true;
        for (const Tokens statement : split(tokens, {})) {
            if (!takeAssignment(statement))
                takeCode(statement);
        }
        return std::move(m_result);
    }

private:
    using Kind = RubyToken::Kind;

    /// At a sign outside brackets; without one, into statements.
    static std::vector<Tokens> split(Tokens tokens, QStringView sign)
    {
        std::vector<Tokens> parts;
        for (std::size_t from = 0, at = 0; from < tokens.size(); from = ++at) {
            while (at < tokens.size() && !(sign.isEmpty() ? tokens[at].kind == Kind::Break : tokens[at].is(sign)))
                at += tokens[at].length;
            Tokens part = tokens.first(std::min(at, tokens.size())).subspan(from);
            if (!part.empty() && part.back().kind == Kind::Break)
                part = part.first(part.size() - 1);
            if (!part.empty())
                parts.push_back(part);
        }
        return parts;
    }

    /// Settings that are written as a call. With `=`, they are only a variable.
    static bool isCalled(const QString &name)
    {
        return name.endsWith(u"external_url") || name == u"roles" || name == u"git_data_dirs" || name == u"runtime_dir";
    }

    /// Removes `name['a']['b']` from the front.
    static QStringList takePath(Tokens &tokens)
    {
        if (tokens.front().kind != Kind::Sign || !tokens.front().text.front().isLetter() || tokens.front().length > 1)
            return {};
        QStringList path{tokens.front().text};
        tokens = tokens.subspan(1);
        if (isCalled(path.front()))
            return path;
        for (; tokens.size() > 2 && tokens[0].is(u"[") && tokens[1].kind == Kind::Text && tokens[2].is(u"]");
             tokens = tokens.subspan(3))
            path.append(tokens[1].text);
        return path;
    }

    bool takeAssignment(Tokens rest)
    {
        const QStringList path = takePath(rest);
        if (path.isEmpty() || rest.empty() || split(rest, u"=").size() != 1)
            return false;
        const bool isAssigned = rest.front().is(u"=");
        if (!isAssigned && !isCalled(path.front()))
            return false;
        const QJsonValue value = valueOf(rest.subspan(isAssigned ? 1 : 0), 0);
        if (!isAssigned || path.size() > 1)
            m_result.values.emplace_back(path, value);
        else // a list may be changed later, and copies of copies could fill the memory
            m_variables[path.front()] = value.isArray() || value.isObject() ? QJsonValue() : value;
        return true;
    }

    /// Whatever it may change becomes unknown.
    void takeCode(Tokens statement)
    {
        static const QStringList changes = u"= += -= *= |= ||= &&= << . ["_s.split(u' ');
        m_result.hasAllKeys = false;
        m_result.unclearLines.insert(statement.front().line);
        for (std::size_t at = 0; at < statement.size(); ++at) {
            Tokens rest = statement.subspan(at);
            const QStringList path = takePath(rest);
            if (path.isEmpty() || rest.empty())
                continue;
            const bool isChanged = rest.front().kind == Kind::Sign && changes.contains(rest.front().text);
            if (isCalled(path.front()) ||
                (isChanged && path.front().front().isLower() && (path.size() > 1 || rest.front().is(u"[")))) {
                m_result.values.emplace_back(path, QJsonValue());
                m_result.unclearLines.insert(statement[at].line);
            } else if (isChanged) {
                m_variables.remove(path.front());
            }
        }
    }

    QJsonValue valueOf(Tokens tokens, int depth)
    {
        if (tokens.empty())
            return {};
        QJsonValue value = depth > Assignments::Deepest ? QJsonValue() : literalOf(tokens, depth + 1);
        if (value.isNull())
            m_result.unclearLines.insert(tokens.front().line);
        return value;
    }

    QJsonValue literalOf(Tokens tokens, int depth)
    {
        const RubyToken &first = tokens.front();
        if (tokens.size() == 1)
            return scalarOf(first);
        if (first.is(u"YAML") && tokens.size() > 3 && (tokens[2].is(u"load") || tokens[2].is(u"safe_load")))
            return yamlOf(valueOf(tokens.subspan(3), depth));
        if (first.length != tokens.size())
            return productOf(split(tokens, u"*"));
        const std::vector<Tokens> items = split(tokens.subspan(1, tokens.size() - 2), u",");
        if (first.is(u"(") && items.size() == 1 && split(items.front(), u"=>").size() == 1)
            return valueOf(items.front(), depth);
        if (!first.is(u"["))
            return first.is(u"{") || first.is(u"(") ? hashOf(items, depth) : QJsonValue();
        QJsonArray list;
        for (const Tokens item : items) {
            const QJsonValue value = valueOf(item, depth);
            list.append(value.isUndefined() ? QJsonValue(QJsonObject()) : value);
        }
        return list;
    }

    QJsonValue hashOf(const std::vector<Tokens> &items, int depth)
    {
        QJsonObject hash;
        for (const Tokens item : items) {
            const QString key = scalarOf(item.front()).toVariant().toString();
            if (item.size() < 3 || !item[1].is(u"=>") || key.isEmpty())
                return {};
            hash.insert(key, valueOf(item.subspan(2), depth));
        }
        return hash;
    }

    QJsonValue productOf(const std::vector<Tokens> &factors)
    {
        double product = 1;
        for (const Tokens factor : factors)
            product *= factor.size() == 1 ? scalarOf(factor.front()).toDouble(qQNaN()) : qQNaN();
        return factors.size() > 1 && qIsFinite(product) ? QJsonValue(product) : QJsonValue();
    }

    QJsonValue scalarOf(const RubyToken &token)
    {
        if (token.kind == Kind::Text)
            return token.text;
        if (token.kind != Kind::Sign)
            return token.kind == Kind::Template ? interpolated(token.text) : QJsonValue();
        if (token.is(u"true") || token.is(u"false"))
            return token.is(u"true");
        bool isNumber = false;
        if (const double number = QString(token.text).remove(u'_').toDouble(&isNumber); isNumber && qIsFinite(number))
            return number;
        return token.is(u"nil") ? QJsonValue(QJsonValue::Undefined) : variable(token.text);
    }

    QJsonValue variable(const QString &name)
    {
        const QJsonValue value = m_budget > 0 ? m_variables.value(name) : QJsonValue();
        m_budget -= value.toString().size();
        return m_budget > 0 ? value : QJsonValue();
    }

    QJsonValue interpolated(const QString &text)
    {
        QStringList parts = text.split(u"#{"_s);
        for (qsizetype i = 1; i < parts.size(); ++i) {
            const qsizetype end = parts[i].indexOf(u'}');
            const QJsonValue value = variable(parts[i].left(end));
            if (end < 0 || value.isNull())
                return {};
            parts[i].replace(0, end + 1, value.toVariant().toString());
        }
        return parts.join(QString());
    }

    QJsonValue yamlOf(const QJsonValue &text)
    {
        constexpr qsizetype Longest = 100'000;
        if (!text.isString() || text.toString().size() > Longest)
            return {};
        try {
            const QJsonValue value = treeOf(YAML::Load(text.toString().toStdString()), 0);
            return m_budget > 0 ? value : QJsonValue();
        } catch (const YAML::Exception &) {
            return {};
        }
    }

    QJsonValue treeOf(const YAML::Node &node, int depth)
    {
        m_budget -= 100 + std::ssize(node.Scalar());
        if (node.IsScalar())
            return QString::fromStdString(node.Scalar());
        QJsonObject hash;
        QJsonArray list;
        for (const auto &item : node) {
            if (m_budget <= 0 || depth > Assignments::Deepest)
                return {};
            if (node.IsMap())
                hash.insert(treeOf(item.first, depth + 1).toString(), treeOf(item.second, depth + 1));
            else
                list.append(treeOf(item, depth + 1));
        }
        return node.IsSequence() ? QJsonValue(list) : QJsonValue(hash);
    }

    Assignments m_result;
    QHash<QString, QJsonValue> m_variables;
    qsizetype m_budget = 1'000'000; ///< of characters that variables and YAML's aliases may expand to
};

} // namespace

Result<Assignments> readRubySettings(const QString &text)
{
    const Result<std::vector<RubyToken>> tokens = rubyTokens(text);
    if (!tokens)
        return tokens.error();
    return RubyReader().read(tokens.value());
}

} // namespace rollcall
