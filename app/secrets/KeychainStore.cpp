// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/SecretText.h"
#include "secrets/WritableStore.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusObjectPath>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QDBusVariant>
#include <QObject>
#include <QTimer>
#include <algorithm>
#include <qt6keychain/keychain.h>
#include <vector>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto SecretService = "org.freedesktop.secrets"_L1;

/// One request to the keychain, from start to result.
class KeychainRequest : public QObject
{
public:
    using Done = std::function<void(Result<Secret>)>;

    enum class Kind { Read, Write, Remove };

    KeychainRequest(Kind kind, const QString &name, Secret secret, std::chrono::milliseconds deadline, Done done)
        : m_kind(kind), m_secret(std::move(secret)), m_name(name), m_done(std::move(done)), m_deadlineLength(deadline)
    {
        // A QTimer rather than a Clock, because this waits for a person at a prompt, and tests
        // cannot advance that time.
        m_deadline.setSingleShot(true);
        connect(&m_deadline, &QTimer::timeout, this, [this] { onDeadline(); });
        m_deadline.start(deadline);
        // Deferred, because a job started from within another job's signal would wait for that job to end.
        QTimer::singleShot(0, this, [this] { start(); });
    }

private:
    QKeychain::Job *makeJob() const
    {
        const QString service = u"rollcall"_s;
        if (m_kind == Kind::Read)
            return new QKeychain::ReadPasswordJob(service);
        if (m_kind == Kind::Remove)
            return new QKeychain::DeletePasswordJob(service);
        auto *job = new QKeychain::WritePasswordJob(service);
        job->setTextData(QString::fromUtf8(m_secret.reveal()));
        return job;
    }

    void start()
    {
        // The job deletes itself when done. It cannot be cancelled, so it may outlive this object.
        QKeychain::Job *job = makeJob();
        job->setAutoDelete(true);
        job->setInsecureFallback(false);
        job->setKey(m_name);
        connect(job, &QKeychain::Job::finished, this, [this, job] { onFinished(*job); });
        job->start();
    }

    void onFinished(const QKeychain::Job &job)
    {
        const QString reason = job.errorString().simplified();
        switch (job.error()) {
        case QKeychain::NoError:
            if (const auto *reading = qobject_cast<const QKeychain::ReadPasswordJob *>(&job))
                return onRead(Secret(reading->binaryData()));
            if (m_kind == Kind::Write)
                return finish(Secret());
            [[fallthrough]];
        case QKeychain::EntryNotFound: {
            // A locked keychain gives these answers as well, without having looked.
            const Result<Secret> result = m_kind == Kind::Remove ? Result<Secret>(Secret()) : notFound();
            return finishUnlessLocked(result, result);
        }
        case QKeychain::AccessDenied:
        case QKeychain::AccessDeniedByUser: {
            const Error denied{u"keychain.denied"_s,
                               SecretText::tr("access to the keychain entry %1 was denied").arg(m_name)};
            return finishUnlessLocked(denied, denied);
        }
        case QKeychain::CouldNotDeleteEntry:
        case QKeychain::NoBackendAvailable:
        case QKeychain::NotImplemented:
        case QKeychain::OtherError:
            break;
        }
        const QString absent =
            m_kind == Kind::Read
                ? SecretText::tr("no keychain answers, so %1 could not be read from it (%2); start one "
                                 "(gnome-keyring, KWallet), or name the secret by env or file")
                : SecretText::tr("no keychain answers, so %1 could not be changed (%2)");
        finishUnlessLocked(fault(u"keychain.failed"_s,
                                 SecretText::tr("the keychain reported an error for %1: %2").arg(m_name, reason)),
                           fault(u"keychain.absent"_s, absent.arg(m_name, reason)));
    }

    void onRead(Secret secret)
    {
        if (secret.isEmpty())
            return finish(fault(u"secret.empty"_s, SecretText::tr("the keychain entry %1 is empty").arg(m_name)));
        finish(std::move(secret));
    }

    /// `ifUnknown`: there is no secret service, or it has no collection.
    void finishUnlessLocked(const Result<Secret> &ifUnlocked, const Result<Secret> &ifUnknown)
    {
        if (!QDBusConnection::sessionBus().isConnected())
            return finish(ifUnknown);
        call(u"/org/freedesktop/secrets"_s, u"org.freedesktop.Secret.Service"_s, u"ReadAlias"_s, {u"default"_s},
             [this, ifUnlocked, ifUnknown](const QDBusMessage &answer) {
                 const auto path = QDBusPendingReply<QDBusObjectPath>(answer);
                 if (path.error().type() == QDBusError::AccessDenied)
                     return finish(fault(u"keychain.denied"_s,
                                         SecretText::tr("access to the keychain entry %1 was denied").arg(m_name)));
                 if (path.isError() || path.value().path() == "/"_L1)
                     return finish(ifUnknown);
                 askWhetherLocked(path.value().path(), ifUnlocked);
             });
    }

    void askWhetherLocked(const QString &collection, const Result<Secret> &ifUnlocked)
    {
        call(collection, u"org.freedesktop.DBus.Properties"_s, u"Get"_s,
             {u"org.freedesktop.Secret.Collection"_s, u"Locked"_s}, [this, ifUnlocked](const QDBusMessage &answer) {
                 const auto locked = QDBusPendingReply<QDBusVariant>(answer);
                 if (locked.isError() || !locked.value().variant().toBool())
                     return finish(ifUnlocked);
                 const QString text =
                     m_kind == Kind::Read
                         ? SecretText::tr(
                               "the keychain is locked, so %1 could not be read from it; unlock it and try again")
                         : SecretText::tr(
                               "the keychain is locked, so %1 could not be changed; unlock it and try again");
                 finish(fault(u"keychain.locked"_s, text.arg(m_name)));
             });
    }

    void call(const QString &path, const QString &interface, const QString &method, const QVariantList &arguments,
              std::function<void(const QDBusMessage &)> answered)
    {
        QDBusMessage message = QDBusMessage::createMethodCall(SecretService, path, interface, method);
        message.setArguments(arguments);
        message.setAutoStartService(false);
        auto *watcher = new QDBusPendingCallWatcher(QDBusConnection::sessionBus().asyncCall(message), this);
        connect(watcher, &QDBusPendingCallWatcher::finished, this,
                [answered = std::move(answered)](QDBusPendingCallWatcher *finished) {
                    finished->deleteLater();
                    answered(finished->reply());
                });
    }

    void onDeadline()
    {
        finish(fault(
            u"keychain.timeout"_s,
            SecretText::tr("the keychain gave no answer for %1 within %2 s; is a prompt of it waiting for a password?")
                .arg(m_name)
                .arg(std::chrono::duration<double>(m_deadlineLength).count())));
    }

    Error notFound() const
    {
        return fault(u"secret.missing"_s,
                     SecretText::tr("the keychain has no entry %1 of the service rollcall").arg(m_name));
    }

    static Error fault(const QString &code, const QString &message) { return {code, message}; }

    void finish(Result<Secret> result)
    {
        if (!m_done)
            return; // the deadline has passed
        m_deadline.stop();
        const Done done = std::exchange(m_done, nullptr);
        deleteLater();
        done(std::move(result)); // may destroy the store and this object
    }

    Kind m_kind;
    Secret m_secret; ///< to be written
    QString m_name;
    Done m_done;
    std::chrono::milliseconds m_deadlineLength;
    QTimer m_deadline;
};

class KeychainStore final : public WritableStore
{
public:
    explicit KeychainStore(std::chrono::milliseconds deadline) : m_deadline(deadline) {}

    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        (new KeychainRequest(KeychainRequest::Kind::Read, name, {}, m_deadline, std::move(done)))
            ->setParent(&m_requests);
    }

    void write(const QString &name, const Secret &secret, Done done) override
    {
        change(KeychainRequest::Kind::Write, name, secret, done);
    }

    void remove(const QString &name, Done done) override { change(KeychainRequest::Kind::Remove, name, {}, done); }

private:
    void change(KeychainRequest::Kind kind, const QString &name, const Secret &secret, const Done &done)
    {
        const auto finished = [done](const Result<Secret> &result) { done(result ? Result<void>() : result.error()); };
        (new KeychainRequest(kind, name, secret, m_deadline, finished))->setParent(&m_requests);
    }

    std::chrono::milliseconds m_deadline;
    QObject m_requests; ///< parent of all requests, so that none calls back after the store is destroyed
};

} // namespace

std::unique_ptr<WritableStore> makeWritableKeychain(std::chrono::milliseconds deadline)
{
    return std::make_unique<KeychainStore>(deadline);
}

} // namespace rollcall
