// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/RehearsalClient.h"

#include "base/ChildEnvironment.h"
#include "base/Duration.h"
#include "base/JsonReading.h"

#include <QCoreApplication>
#include <QProcess>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int ProtocolVersion = 1;
constexpr Milliseconds BetweenAttempts{100};
constexpr int MostAttempts = 10;
constexpr qsizetype MostNodes = 1000;
constexpr qsizetype LongestText = 256;

QString textOf(const QJsonObject &object, QLatin1StringView key)
{
    return object[key].toString().left(LongestText);
}

} // namespace

RehearsalClient::RehearsalClient(Clock &clock, Options options, QObject *parent)
    : QObject(parent), m_clock(clock), m_options(std::move(options)), m_timer(clock.makeTimer([this] { attempt(); }))
{
    m_socket.setReadBufferSize(LongestLine + 1);
    connect(&m_socket, &QLocalSocket::readyRead, this, &RehearsalClient::read);
    connect(&m_socket, &QLocalSocket::disconnected, this, [this] {
        if (m_isSought && m_absence == Absence::IsStarted && m_attemptsLeft-- > 0)
            m_timer->startAt(m_clock.now() + BetweenAttempts); // it was just ending
        else if (m_isOpen || m_isSought)
            fail({u"rehearsal.lost"_s, u"the rehearsal has ended, or its process was killed"_s});
    });
}

RehearsalClient::~RehearsalClient()
{
    m_socket.disconnect(this);
}

void RehearsalClient::open()
{
    begin(Absence::IsStarted);
}

void RehearsalClient::join()
{
    begin(Absence::IsAnError);
}

void RehearsalClient::renew()
{
    if (!std::exchange(m_isOpen, false))
        return;
    begin(Absence::IsStarted);
    m_isRenewing = true;
    replaceOther({});
}

void RehearsalClient::begin(Absence absence)
{
    if (m_isOpen || m_isSought)
        return;
    m_isSought = true;
    m_isRenewing = false;
    m_absence = absence;
    m_attemptsLeft = MostAttempts;
    m_timer->startAt(m_clock.now());
}

void RehearsalClient::attempt()
{
    if (m_socket.state() == QLocalSocket::ConnectedState) {
        fail({u"rehearsal.silent"_s, u"%1 does not answer"_s.arg(m_options.place.socket())});
        return;
    }
    // Another user could have put a socket of theirs there.
    if (const Result<void> prepared = m_options.place.prepare(); !prepared) {
        fail(prepared.error());
        return;
    }
    m_socket.connectToServer(m_options.place.socket());
    if (m_socket.state() == QLocalSocket::ConnectedState) {
        m_timer->startAt(m_clock.now() + AnswerPatience);
    } else {
        m_socket.abort();
        meetAbsence();
    }
}

void RehearsalClient::meetAbsence()
{
    switch (m_absence) {
    case Absence::IsStarted:
        m_absence = Absence::IsAwaited;
        m_deadline = m_clock.now() + StartPatience;
        startProgram();
        break;
    case Absence::IsAwaited:
        if (m_clock.now() >= m_deadline)
            fail({u"rehearsal.not_started"_s, u"the rehearsal did not start in time"_s});
        break;
    case Absence::IsAnError:
        fail({u"rehearsal.none"_s, u"no rehearsal is running"_s});
        break;
    }
    if (m_isSought)
        m_timer->startAt(m_clock.now() + BetweenAttempts);
}

void RehearsalClient::startProgram()
{
    QProcess process;
    process.setProgram(m_options.program.isEmpty() ? QCoreApplication::applicationFilePath() : m_options.program);
    QStringList arguments{u"demo"_s, u"--quiet"_s, u"--linger"_s, formatDuration(Linger)};
    if (!m_options.release.isEmpty())
        arguments += {u"--release"_s, m_options.release};
    if (!m_options.product.isEmpty())
        arguments += {u"--product"_s, m_options.product};
    process.setArguments(arguments);
    process.setProcessEnvironment(userEnvironment());
    process.setStandardInputFile(QProcess::nullDevice());
    process.setStandardOutputFile(QProcess::nullDevice());
    process.setStandardErrorFile(QProcess::nullDevice());
    // Detached it has a session of its own: neither the end of this process nor that of a terminal reaches it.
    if (!process.startDetached())
        fail({u"rehearsal.not_started"_s, u"the rehearsal cannot be started: %1"_s.arg(process.errorString())});
}

void RehearsalClient::send(const QString &line, Done done)
{
    QString single = line;
    single.replace(u'\n', u' ');
    if (!m_isOpen) {
        QMetaObject::invokeMethod(
            this,
            [done = std::move(done)] {
                if (done)
                    done(Error{u"rehearsal.closed"_s, u"no rehearsal is open"_s});
            },
            Qt::QueuedConnection);
        return;
    }
    m_waiting.push(std::move(done));
    m_socket.write(single.toUtf8() + '\n');
    m_socket.flush(); // before the journal can say that the step is done
}

void RehearsalClient::leave()
{
    if (!std::exchange(m_isOpen, false))
        return;
    m_socket.write("leave\n");
    m_socket.flush();
    m_socket.disconnectFromServer();
}

void RehearsalClient::read()
{
    while (m_socket.canReadLine()) {
        const Result<QJsonValue> line = json::parse(m_socket.readLine());
        if (!line || !take(line.value().toObject())) {
            fail({u"rehearsal.malformed"_s, u"the rehearsal's process answers something else than expected"_s});
            return;
        }
    }
    if (m_socket.bytesAvailable() > LongestLine)
        fail({u"rehearsal.malformed"_s, u"the rehearsal's process answers without end"_s});
}

/// Leaving ends a rehearsal that nobody else uses, and the next attempt then starts a new one.
void RehearsalClient::replaceOther(const QString &what)
{
    if (m_absence != Absence::IsStarted || m_attemptsLeft <= 0) {
        fail({u"rehearsal.other_release"_s,
              u"another window or command is using the built-in cluster with %1"_s.arg(what)});
        return;
    }
    m_socket.write("leave\n");
    m_socket.flush();
    m_socket.abort();
}

bool RehearsalClient::take(const QJsonObject &object)
{
    if (object.contains("answer"_L1)) {
        if (m_waiting.empty())
            return false;
        const Done done = std::move(m_waiting.front());
        m_waiting.pop();
        const QString answer = object["answer"_L1].toString();
        if (done)
            done(object["ok"_L1].toBool() ? Result<QString>(answer) : Error{u"rehearsal.refused"_s, answer});
        return true;
    }
    const QJsonArray nodes = object["state"_L1]["nodes"_L1].toArray();
    if (object["version"_L1].toInt() != ProtocolVersion || nodes.size() > MostNodes)
        return false;
    const QString product = object["product"_L1].toString(u"mattermost"_s).left(LongestText);
    if (m_isSought && !m_options.product.isEmpty() && product != m_options.product) {
        if (m_absence == Absence::IsAnError)
            meetAbsence();
        else
            replaceOther(product);
        return true;
    }
    m_release = textOf(object, "release"_L1);
    if (m_isSought && m_absence != Absence::IsAnError && !m_options.release.isEmpty() &&
        m_release != m_options.release) {
        replaceOther(u"version "_s + m_release);
        return true;
    }
    m_isChanged = object["changed"_L1].toBool();
    if (m_isSought && m_isRenewing && m_isChanged && m_absence == Absence::IsStarted && m_attemptsLeft > 0) {
        replaceOther({});
        return true;
    }
    m_clusterFile = object["clusterFile"_L1].toString();
    m_nodes.clear();
    for (const auto &value : nodes) {
        const QJsonObject node = value.toObject();
        m_nodes.push_back({.name = textOf(node, "name"_L1),
                           .process = textOf(node, "process"_L1),
                           .isDrained = node["drained"_L1].toBool(),
                           .installed = textOf(node, "installed"_L1),
                           .running = textOf(node, "running"_L1),
                           .hasPendingFile = node["pendingFile"_L1].toBool()});
    }
    m_faults.clear();
    const QJsonArray faults = object["state"_L1]["faults"_L1].toArray();
    for (const auto &fault : faults)
        m_faults.append(fault.toString().left(LongestText));
    if (std::exchange(m_isSought, false)) {
        m_timer->stop();
        m_isOpen = true;
        Q_EMIT opened();
    } else {
        Q_EMIT changed();
    }
    return true;
}

void RehearsalClient::fail(const Error &error)
{
    m_timer->stop();
    m_isSought = false;
    m_isOpen = false;
    m_socket.abort();
    std::queue<Done> waiting;
    waiting.swap(m_waiting);
    for (; !waiting.empty(); waiting.pop()) {
        if (waiting.front())
            waiting.front()(error);
    }
    Q_EMIT failed(error);
}

} // namespace rollcall
