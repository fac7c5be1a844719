// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/HtmlWriter.h"
#include <QCryptographicHash>
#include <QFile>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Only known words are a class name.
QString classAttribute(const QString &style)
{
    static const QStringList known{u"critical"_s, u"warning"_s, u"unknown"_s, u"ok"_s,
                                   u"info"_s,     u"time"_s,    u"label"_s};
    return known.contains(style) ? u" class=\"%1\""_s.arg(style) : QString();
}

constexpr QByteArrayView ExpiryScript = "const warning = document.getElementById('stale');"
                                        "function look() { warning.hidden = Date.now() < warning.dataset.from; }"
                                        "look(); setInterval(look, 1000);";

QString allowedSource(QByteArrayView text)
{
    return u"'sha256-%1'"_s.arg(
        QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toBase64()));
}

} // namespace

QString HtmlWriter::element(const QString &tag, const Cell &cell) const
{
    return u"<%1%2>%3</%1>"_s.arg(tag, classAttribute(cell.style), cleaned(cell.text).toHtmlEscaped());
}

void HtmlWriter::title(const QString &subject, const QString &headline)
{
    m_title = element(u"title"_s, {subject});
    paragraph({subject, u"label"_s});
    m_body += element(u"h1"_s, {headline}) + u'\n';
}

void HtmlWriter::heading(const QString &text)
{
    m_body += element(u"h2"_s, {text}) + u'\n';
}

void HtmlWriter::paragraph(const Cell &text)
{
    if (!text.text.isEmpty())
        m_body += element(u"p"_s, text) + u'\n';
}

void HtmlWriter::figures(const std::vector<Figure> &all)
{
    m_body += u"<dl>\n"_s;
    for (const Figure &figure : all) {
        if (!figure.value.text.isEmpty())
            m_body += u"<div>%1%2</div>\n"_s.arg(element(u"dt"_s, {figure.label}), element(u"dd"_s, figure.value));
    }
    m_body += u"</dl>\n"_s;
}

void HtmlWriter::list(const QStringList &items)
{
    if (items.isEmpty())
        return;
    m_body += u"<ul>\n"_s;
    for (const QString &item : items)
        m_body += element(u"li"_s, {item}) + u'\n';
    m_body += u"</ul>\n"_s;
}

void HtmlWriter::instructions(const std::vector<Instruction> &all, Order order)
{
    if (all.empty())
        return;
    m_body += order == Order::Numbered ? u"<ol>\n"_s : u"<ul>\n"_s;
    for (const Instruction &each : all) {
        m_body += u"<li>"_s + cleaned(each.text).toHtmlEscaped();
        code(each.command);
        list(each.details);
        paragraph({each.note});
        m_body += u"</li>\n"_s;
    }
    m_body += order == Order::Numbered ? u"</ol>\n"_s : u"</ul>\n"_s;
}

void HtmlWriter::table(const QStringList &head, const std::vector<Row> &rows)
{
    if (rows.empty())
        return;
    m_body += u"<div class=\"wide\"><table>"_s;
    if (!head.isEmpty()) {
        m_body += u"<thead><tr>"_s;
        for (const QString &text : head)
            m_body += element(u"th"_s, {text});
        m_body += u"</tr></thead>"_s;
    }
    m_body += u"<tbody>\n"_s;
    for (const Row &row : rows) {
        m_body += u"<tr>"_s;
        for (const Cell &cell : row)
            m_body += element(cell.style == u"label" ? u"th"_s : u"td"_s, cell);
        m_body += u"</tr>\n"_s;
    }
    m_body += u"</tbody></table></div>\n"_s;
}

void HtmlWriter::chart(const LineChart &chart)
{
    QString caption = element(u"strong"_s, {chart.title});
    for (std::size_t i = 0; i < chart.lines.size(); ++i) {
        if (!chart.lines[i].points.empty())
            caption += u"<span><svg aria-hidden=\"true\"><path class=\"line%1\" d=\"M1 4h26\"/></svg>%2</span>"_s.arg(
                QString::number(i), cleaned(chart.lines[i].name).toHtmlEscaped());
    }
    drawing(u"<figcaption>%1</figcaption>\n%2"_s.arg(caption, chart.svg()));
}

void HtmlWriter::strips(const std::vector<BarStrip> &all)
{
    static const std::array classes{u"none"_s, u"ok"_s, u"unknown"_s, u"info"_s, u"warning"_s, u"critical"_s};
    const auto bar = [this](const BarStrip::Bar &each) {
        return u"<i class=\"%1\" title=\"%2\">%3</i>"_s.arg(each.isPartial ? u"part"_s
                                                                           : classes.at(std::size_t(each.mark)),
                                                            cleaned(each.text).toHtmlEscaped(), each.sign());
    };
    QString text;
    for (const BarStrip &strip : all) {
        text += u"<div class=\"strip\">%1%2%3<div>"_s.arg(element(u"strong"_s, {strip.name}),
                                                          element(u"span"_s, {strip.state, strip.style}),
                                                          element(u"span"_s, {strip.figure}));
        for (const BarStrip::Bar &each : strip.bars)
            text += bar(each);
        text += u"</div></div>\n"_s;
    }
    using Mark = BarStrip::Mark;
    text += u"<figcaption class=\"label\">"_s;
    for (const BarStrip::Bar &key : std::vector<BarStrip::Bar>{{Mark::Good, false, u"available"_s},
                                                               {Mark::Good, true, u"watched in part"_s},
                                                               {Mark::Degraded, false, u"degraded"_s},
                                                               {Mark::Outage, false, u"outage"_s},
                                                               {Mark::Planned, false, u"planned"_s},
                                                               {Mark::Unclear, false, u"impact unknown"_s},
                                                               {Mark::Unwatched, false, u"not watched"_s}})
        text += u"<span>%1 %2</span>"_s.arg(bar(key), key.text);
    drawing(text + u"</figcaption>"_s);
}

void HtmlWriter::expire(qint64 utcMs, const QString &warning)
{
    m_expires = true;
    m_body += u"<p id=\"stale\" role=\"alert\" data-from=\"%1\" hidden>%2</p><script>%3</script>\n"_s.arg(
        QString::number(utcMs), cleaned(warning).toHtmlEscaped(), QString::fromLatin1(ExpiryScript));
}

void HtmlWriter::beginCard(const Cell &title, const Row &details)
{
    QStringList parts;
    for (const Cell &cell : details) {
        if (!cell.text.isEmpty())
            parts.append(element(u"span"_s, cell));
    }
    m_body += u"<section%1>%2<p class=\"label\">%3</p>\n"_s.arg(classAttribute(title.style),
                                                                element(u"h3"_s, {title.text}), parts.join(u" · "_s));
}

void HtmlWriter::endCard()
{
    m_body += u"</section>\n"_s;
}

void HtmlWriter::code(const QString &text)
{
    if (!text.isEmpty())
        m_body += u"<pre>"_s + cleanedCommand(text).toHtmlEscaped() + u"</pre>"_s;
}

void HtmlWriter::foldedCode(const QString &summary, const QString &text)
{
    if (!text.isEmpty())
        m_body += u"<details>%1%2</details>"_s.arg(element(u"summary"_s, {summary}), element(u"pre"_s, {text}));
}

void HtmlWriter::drawing(const QString &svg)
{
    if (!svg.isEmpty())
        m_body += u"<figure>%1</figure>\n"_s.arg(svg);
}

QString HtmlWriter::finished() const
{
    QFile file(u":/document/report.css"_s);
    const QByteArray style = file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
    // Nothing but our own style and script is allowed, whatever a server has written into its log.
    QString allowed = allowedSource(style);
    QString head = m_title;
    if (m_expires) {
        allowed += u"; script-src "_s + allowedSource(ExpiryScript);
        head += u"<meta http-equiv=\"refresh\" content=\"30\">"_s;
    }
    return u"<!DOCTYPE html>\n<html lang=\"%1\"><head><meta charset=\"utf-8\">\n"
           "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src %2; "
           "base-uri 'none'; form-action 'none'\">\n"
           "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
           "%3\n<style>%4</style></head><body><main>\n%5</main></body></html>\n"_s.arg(
               m_language, allowed, head, QString::fromUtf8(style), m_body);
}

} // namespace rollcall
