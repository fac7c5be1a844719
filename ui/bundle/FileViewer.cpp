// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/FileViewer.h"
#include "base/PlainText.h"
#include "base/TypedText.h"
#include "logs/LogSplitter.h"
#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"
#include <QBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr qint64 ViewedAtFirst = 100'000;
constexpr qint64 ViewedAtMost = 16'000'000;

} // namespace

FileViewer::FileViewer(Source source, const Theme &theme, QWidget *parent)
    : Card(theme, {}, parent),
      m_source(std::move(source)),
      m_remarks(new Label(theme, Label::Role::Caption)),
      m_search(new QLineEdit),
      m_missing(new Label(theme, Label::Role::Muted, tr("Not found."))),
      m_text(new QPlainTextEdit),
      m_cut(new Label(theme, Label::Role::Caption)),
      m_all(newButton(tr("Show All"), u"bundleRead"_s))
{
    m_search->setAccessibleName(tr("Search"));
    m_search->setPlaceholderText(tr("Search; Enter finds the next"));
    m_text->setAccessibleName(tr("The selected file"));
    m_text->setReadOnly(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setTabChangesFocus(true);
    for (QWidget *each : std::initializer_list<QWidget *>{m_remarks, m_search, m_missing, m_text})
        body()->addWidget(each, each == m_text ? 1 : 0);
    auto *foot = new QHBoxLayout;
    body()->addLayout(foot);
    foot->addWidget(m_cut, 1);
    foot->addWidget(m_all);
    connect(m_search, &QLineEdit::returnPressed, this, &FileViewer::findNext);
    connect(m_all, &QPushButton::clicked, this, &FileViewer::showAll);
    const auto restyle = [this, &theme] { m_text->setFont(theme.font(Theme::Text::Mono)); };
    connect(&theme, &Theme::changed, this, restyle);
    restyle();
    load(ViewedAtFirst);
}

void FileViewer::setFile(const TextTable::Row &file)
{
    if (std::exchange(m_file, file) == file)
        return;
    setTitle(file.cells.value(0));
    m_remarks->setText(QStringList{file.cells.value(1), file.toolTip}.join(u'\n').trimmed());
    load(ViewedAtFirst);
}

void FileViewer::showAll()
{
    if (!m_all->isHidden())
        load(ViewedAtMost);
}

QString FileViewer::read(qint64 most)
{
    const BundleContent *content = m_file.key.isEmpty() || m_file.isDim ? nullptr : m_source();
    if (!content)
        return {};
    const auto device = content->open(m_file.key);
    if (!device)
        return plainText(device.error().message);
    QByteArray bytes;
    for (QByteArray chunk; bytes.size() < most &&
                           !(chunk = device.value()->read(std::min(ViewedAtFirst, most - bytes.size()))).isEmpty();)
        bytes += chunk;
    if (!LogSplitter::isText(bytes.left(8192)))
        return tr("This is not a text file.");
    m_isCut = bytes.size() >= most;
    bytes = typedFileText(bytes).toUtf8();
    if (m_isCut)
        bytes.truncate(bytes.lastIndexOf('\n') + 1);
    const Redaction redaction;
    RedactionStream stream(redaction, nullptr, sourceOfFile(m_file.key));
    bytes = stream.take(bytes);
    return words::visible(bytes.append(stream.finish()));
}

void FileViewer::load(qint64 most)
{
    m_isCut = false;
    m_text->setPlainText(read(most));
    m_missing->hide();
    m_cut->setText(most < ViewedAtMost ? tr("This is the start of the file.")
                                       : tr("Only the first 16 MB are shown. The Logs page has all of a log."));
    m_cut->setVisible(m_isCut);
    if (m_all->hasFocus())
        m_text->setFocus();
    m_all->setVisible(m_isCut && most < ViewedAtMost);
}

void FileViewer::findNext()
{
    showAll();
    bool isFound = m_text->find(m_search->text());
    if (!isFound) {
        m_text->moveCursor(QTextCursor::Start);
        isFound = m_text->find(m_search->text());
    }
    speech::showStatus(*m_missing, !isFound);
}

} // namespace rollcall
