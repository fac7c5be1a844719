// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"
#include "health/wording/TlsReasons.h"
#include "probe/PasswordGuard.h"

#include <QCoreApplication>

// Findings about this computer. They limit what can be said about the nodes.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ComputerFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString path(const FindingText &s)
    {
        if (s.has(u"probes"))
            return withUnknown(s, s.say({QT_TR_NOOP("this computer cannot send some requests to {nodes} ({detail})")}));
        if (s.has(u"repeated"))
            return s.say({QT_TR_NOOP(
                "the cluster file gives {repeated} the address of another node, so nothing is checked there")});
        if (s.has(u"throughProxy"))
            return s.say({QT_TR_NOOP("this computer cannot reach {nodes}, while the public address answers")});
        const QString reason = ownTlsReason(s);
        return s.say({QT_TR_NOOP("this computer cannot ask {nodes}: {reason}")},
                     {{"reason", reason.isEmpty() ? s.word(u"detail") : reason}});
    }

    static QString withUnknown(const FindingText &s, const QString &clause)
    {
        const QStringList unknown = unknownWithout(s);
        if (unknown.isEmpty())
            return clause;
        return s.say(
            {QT_TR_N_NOOP("{clause}{cut}, so {unknown} is unknown"), "{clause}{cut}, so {unknown} are unknown"},
            static_cast<int>(unknown.size()), {{"clause", clause}, {"unknown", s.phrases().list(unknown)}});
    }

    static Text troubleOf(const QString &reason)
    {
        if (reason == "missing"_L1)
            return {QT_TR_NOOP("{secret} is missing")};
        if (reason == "empty"_L1)
            return {QT_TR_NOOP("{secret} is empty")};
        if (reason == "exposed"_L1)
            return {QT_TR_NOOP("{secret} is not used, because other users can read it")};
        if (reason == "locked"_L1)
            return {QT_TR_NOOP("{secret} is in a locked keychain")};
        if (reason == "unusable"_L1)
            return {QT_TR_NOOP("{secret} holds no gossip key")};
        if (reason == "multiline"_L1)
            return {QT_TR_NOOP("{secret} has several lines and cannot be sent")};
        if (reason == "control_character"_L1)
            return {QT_TR_NOOP("{secret} contains a control character and cannot be sent")};
        if (reason == "non_ascii"_L1)
            return {QT_TR_NOOP("{secret} contains a character outside ASCII and cannot be sent")};
        if (reason == "pending"_L1)
            return {QT_TR_NOOP("{secret} has not been read yet")};
        return {QT_TR_NOOP("{secret} cannot be read")};
    }

    static QString unreadable(const FindingText &s)
    {
        const QString secret = s.phrases().thing(s.word(u"kind"), s.word(u"name"));
        return withUnknown(s, s.say(troubleOf(s.word(u"reason")), {{"secret", secret}}));
    }

    static QString untrusted(const FindingText &s)
    {
        const QString secret = s.phrases().thing(s.word(u"kind"), s.word(u"name"));
        return withUnknown(
            s, s.say({QT_TR_NOOP("nobody has agreed yet to send {secret} to {nodes}")}, {{"secret", secret}}));
    }

    static constexpr StepText tlsFile[] = {
        {QT_TR_NOOP("See whether the file is there and who may read it.\nNo such file: correct its path in the cluster "
                    "file (tls.caFile or tls.clientCertificate); no permission: give your user the right to read it."),
         "ls -l {about}"},
        {QT_TR_NOOP("See what it holds.\nNo CERTIFICATE: it is another file; no PRIVATE KEY: name the key in "
                    "tls.clientKey; ENCRYPTED: a key with a passphrase cannot be used."),
         "grep -oe '-----BEGIN[A-Z0-9 ]*' {about}"},
    };
    static constexpr StepText settings[] = {
        {QT_TR_NOOP("Correct how the cluster file leads to the nodes: url, connectTo, httpProxy, jumpHost or tls. The "
                    "reason stands in the finding.")},
    };
    static constexpr StepText offline[] = {
        {QT_TR_NOOP(
             "Check the route to the nodes.\nAn unusual interface, or unreachable: reconnect the network or the VPN."),
         {"ip route get {host}", Does::AskNode}},
        {QT_TR_NOOP("If the route is normal, try the public address.\n0: only the nodes' network is cut off; anything "
                    "else: this computer has no network."),
         "{tryPublicPort}"},
    };

    static constexpr StepText container[] = {
        {QT_TR_NOOP("Check the ssh login and the database's service in Setup. The user needs the group docker, or sudo "
                    "without a password.")},
    };
    static constexpr StepText password[] = {
        {QT_TR_NOOP("Correct the password that the cluster file refers to. If the account is locked, have it unlocked "
                    "or its password reset.")},
    };
    static constexpr StepText bot[] = {
        {QT_TR_NOOP("Give Rollcall the token of a bot account, or turn the canary off.")},
    };
    static Steps pathAdvice(const AdviceContext &s)
    {
        if (s.word(u"detail") == PasswordHeldBack)
            return password;
        if (s.word(u"detail").contains("on Entry"_L1))
            return bot;
        if (s.has(u"repeated"))
            return settings;
        if (s.node().isReadInContainer())
            return container;
        if (s.has(u"throughProxy"))
            return Steps(offline).first(1);
        const QString reason = s.word(u"reason");
        return reason.isEmpty() || reason == "client_pair_refused"_L1 ? Steps(settings) : tlsFile;
    }

    static constexpr StepText secretFile[] = {
        {QT_TR_NOOP("See whether the file is there and who may read it.\nNo such file: correct its path in the cluster "
                    "file; others may read it: take that right away with chmod 600; size 0: write the secret into it."),
         "ls -l {secret}"},
    };
    static constexpr StepText secretVariable[] = {
        {QT_TR_NOOP("Set the variable {secret} before Rollcall starts.")},
    };
    static constexpr StepText secretEntry[] = {
        {QT_TR_NOOP("Enter the value of {secret} in the window, under File > Secrets.")},
    };
    static constexpr StepText secretKeychain[] = {
        {QT_TR_NOOP("Check that the keychain is running and unlocked, and that Rollcall may read it.")},
    };
    static constexpr StepText secretInPlaceOfKeychain[] = {
        {QT_TR_NOOP(
             "A private file stands in for the keychain. Make it your own, and let nobody else read it (chmod 600)."),
         "ls -l \"${XDG_CONFIG_HOME:-$HOME/.config}/rollcall/secrets\""},
    };
    static constexpr StepText secretAgain[] = {
        {QT_TR_NOOP("Copy the secret again, and save it on one line with nothing else beside it.")},
    };
    static Steps secretAdvice(const AdviceContext &s)
    {
        const QString reason = s.word(u"reason");
        if (reason == "multiline"_L1 || reason == "control_character"_L1 || reason == "non_ascii"_L1)
            return secretAgain;
        const QString kind = s.word(u"kind");
        if (kind != "keychain"_L1)
            return kind == "file"_L1 ? Steps(secretFile) : secretVariable;
        if (reason == "exposed"_L1 || reason == "foreign"_L1 || reason == "not_regular"_L1)
            return secretInPlaceOfKeychain;
        const bool lacksValue = reason == "missing"_L1 || reason == "empty"_L1 || reason == "unusable"_L1;
        return lacksValue ? Steps(secretEntry) : secretKeychain;
    }
    static constexpr StepText agree[] = {
        {QT_TR_NOOP("Look at what would be sent where, and agree if that is right: in the window, or with rollcall "
                    "trust and the cluster file.")},
    };

    static constexpr Entry entries[] = {
        {.code = Code::SelfOffline,
         .severity = Severity::Unknown,
         .scope = Scope::Computer,
         .rank = Rank::Computer,
         .hold = Hold::None,
         .shownIn = ShownIn::Itself,
         .sentence = QT_TR_NOOP("this workstation has no network"),
         .brief = QT_TR_NOOP("no network here"),
         .advice = offline,
         .more = QT_TR_NOOP("no target answers in any way"),
         .past = {QT_TR_NOOP("this workstation had no network")}},
        {.code = Code::SelfPath,
         .severity = Severity::Unknown,
         .scope = Scope::Computer,
         .rank = Rank::Certificate,
         .hold = Hold::None,
         .shownIn = ShownIn::Itself,
         .sentence = path,
         .brief = QT_TR_NOOP("cannot be asked from here"),
         .advice = pathAdvice,
         .past = {QT_TR_NOOP("this computer could not reach the cluster")}},
        {.code = Code::SecretUnreadable,
         .severity = Severity::Unknown,
         .scope = Scope::Computer,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Itself,
         .sentence = unreadable,
         .brief = QT_TR_NOOP("a secret cannot be read"),
         .advice = secretAdvice,
         .past = {QT_TR_NOOP("a secret could not be read")}},
        {.code = Code::SecretUntrusted,
         .severity = Severity::Unknown,
         .scope = Scope::Computer,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Itself,
         .sentence = untrusted,
         .brief = QT_TR_NOOP("waits for your agreement"),
         .advice = agree,
         .past = {QT_TR_NOOP("some checks were waiting for your agreement")}},
    };
    static_assert(isComplete(entries, Family::Computer));
};

} // namespace

std::span<const Entry> computerEntries()
{
    return ComputerFindings::entries;
}

} // namespace rollcall
