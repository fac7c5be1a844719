// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Codes.h"
#include "base/CopyOnWrite.h"
#include "base/Stated.h"
#include "health/model/Details.h"
#include "health/model/Severity.h"

#include <QDateTime>
#include <QMap>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

struct Evidence;
using EvidencePtr = CopyOnWrite<Evidence>;

/// A finding in a target's log, before the rules have weighed it.
struct LoggedFinding
{
    enum class Role {
        None,
        Current, ///< it may explain other trouble
        New,     ///< the same, and it began with that
        End      ///< it tells why the process does not run
    };

    Code code = Code::LogRepeatedError;
    Severity severity = Severity::Warning;
    EvidencePtr evidence = {};
    Stated<QString> node = {};
    Role role = Role::None;
    bool operator==(const LoggedFinding &) const = default;
};

/// The change that has probably caused a problem: of a setting, a plugin or the version.
struct SuspectedChange
{
    Stated<QString> setting = {}; ///< empty: a hidden one
    Stated<QString> plugin = {};
    bool isOfVersion = false;
    Stated<QString> restarted = {}; ///< the node; only in what 0.6.0 and earlier stored
    Stated<QString> from = {}, to = {};
    std::optional<bool> isEnabled = {}; ///< the plugin, if only that has changed
    Stated<QDateTime> at = {};
    Stated<QStringList> others = {}; ///< settings and plugins that fit less well
    bool operator==(const SuspectedChange &) const = default;
};

/// What a rule has seen. All that a later stage decides by is a field, and the rest are details. Texts are safe to
/// display. EvidenceJson.cpp has the key of each field, under which reports and sentences know it.
struct Evidence
{
    /// What tells it from other findings with the same code and targets.
    struct Subject
    {
        Stated<QString> component = {};
        Stated<QString> instance = {}; ///< of a component or part that there can be several of
        Stated<QString> probe = {};
        Stated<QString> plugin = {};
        Stated<QString> setting = {};
        Stated<QString> from = {}; ///< the versions of an upgrade
        Stated<QString> to = {};
        Stated<int> port = {};
        Stated<QString> name = {}; ///< of a job, pool, secret, …
        Stated<QString> activity = {};

        /// `component=database instance=main`. It is stored, and is a label of the metrics.
        QString text() const;
        bool operator==(const Subject &) const = default;
    };

    /// How a request of ours failed.
    struct Answer
    {
        Stated<QString> kind = {};     ///< `timeout`, `refused`, `dns`, …
        Stated<int> status = {};       ///< HTTP
        Stated<qint64> timeoutMs = {}; ///< only if it timed out
        Stated<QString> endpoint = {};
        Stated<QStringList> endpoints = {};
        Stated<QStringList> probes = {};
        Stated<QStringList> answersOn = {}; ///< other endpoints of a target that is down
        std::optional<bool> seemsBusy = {}; ///< it accepts connections; stated only where that tells something
        bool isSymptom = false;             ///< a test request failed in a way that many things can cause
        bool areOthersUntried = false;      ///< so nothing singles out its node
        bool isFromNodes = false;           ///< the proxy only passes on their rate limit
        bool isPerClient = false;           ///< that limit
        bool isOtherSite = false;
        bool redirectsToItself = false;
        bool hasCeased = false; ///< so far, it was one run of failures
        bool isUnsent = false;  ///< Rollcall itself holds it back
        bool worksThroughProxy = false;

        bool isTimeout() const { return kind == u"timeout"; }
        bool operator==(const Answer &) const = default;
    };

    /// What becomes of users' requests.
    struct Users
    {
        Stated<int> proxyStatus = {};        ///< only if the access log shows it
        std::optional<bool> areRefused = {}; ///< rather than broken
        std::optional<bool> doMostFail = {};
        std::optional<bool> failEverywhere = {}; ///< on all of several nodes
        std::optional<bool> wait = {};           ///< for a starved node
        bool isUnconfirmed = false;
        bool isByCanary = false;        ///< its posts stand for theirs
        Stated<QString> loneWay = {};   ///< the only way of the activity that fails
        Stated<QStringList> needs = {}; ///< the parts that the activity needs
        Stated<QString> timeIn = {};    ///< where its extra time goes; see ExtraTime
        Stated<QString> timerOf = {};   ///< the plugin, if that is a hook
        bool operator==(const Users &) const = default;
    };

    /// The servers' own words.
    struct Said
    {
        Stated<QString> logged = {};
        Stated<QString> innermost = {}; ///< the last link of that chain of errors
        Stated<QString> message = {};
        Stated<QString> error = {};
        Stated<QString> detail = {};
        Stated<QString> got = {};    ///< instead of what a probe expects
        Stated<QString> reason = {}; ///< what they come to, such as a row of `causes/reasons.json`
        bool operator==(const Said &) const = default;
    };

    /// The part behind the nodes; see PartSubject.
    struct Part
    {
        Stated<QString> kind = {};
        Stated<QString> driver = {};
        Stated<QString> address = {};
        Stated<QString> setting = {}; ///< that has this address
        Stated<QString> manager = {}; ///< of a database, such as Patroni
        Stated<QString> place = {};   ///< where goroutines wait for it
        Stated<QString> function = {};
        bool operator==(const Part &) const = default;
    };

    /// Who sees whom, by name.
    struct Links
    {
        struct Link
        {
            QString from, to;
            bool operator==(const Link &) const = default;
        };
        Stated<QStringList> reportedBy = {};
        Stated<QStringList> listedBy = {};
        Stated<QList<QStringList>> islands = {};
        Stated<QList<QStringList>> views = {}; ///< only if all see each other, but list different strangers
        Stated<QList<Link>> missing = {};
        Stated<QList<Link>> oneWay = {}; ///< those of them whose reverse is there
        EvidencePtr byGossip = {};       ///< the same finding by the lists of the gossip layer
        bool operator==(const Links &) const = default;
    };

    /// What should be equal on all nodes.
    struct Compared
    {
        using Groups = QMap<QString, QStringList>; ///< the names of the nodes, by their value
        Stated<Groups> versions = {};
        Stated<Groups> builds = {}; ///< of one version
        Stated<Groups> hashes = {};
        Stated<Groups> values = {};                   ///< of a setting
        Stated<Groups> states = {};                   ///< of a plugin
        Stated<std::optional<QString>> majority = {}; ///< the value of more than half of the nodes
        Stated<QStringList> keys = {};                ///< of the settings that differ; stated only if they were read
        Stated<QStringList> installed = {};           ///< the nodes with a plugin
        Stated<QStringList> missing = {};             ///< those without
        bool isByFailure = false;                     ///< only its states differ, and it has failed somewhere
        bool operator==(const Compared &) const = default;
    };

    /// What a log shows.
    struct Logged
    {
        Stated<QString> known = {}; ///< see KnownCause
        Stated<QString> feature = {};
        Stated<QString> job = {};
        Stated<QString> program = {};  ///< unless it is the product's own server
        Stated<QString> programs = {}; ///< if several ended at once
        Stated<Code> reasonCode = {};  ///< why a start failed, or the process crashed
        Stated<QString> digest = {};   ///< of its reason
        Stated<QString> line = {};
        Stated<QString> settings = {};   ///< that may cure it
        Stated<QString> warning = {};    ///< that began with it
        Stated<QString> noSuccess = {};  ///< where requests only fail: `all`, `clients` or `routes`
        Stated<QString> onlyRoutes = {}; ///< the requests that it fails
        Stated<QString> versionBefore = {};
        Stated<QString> versionAfter = {};
        Stated<QString> port = {};
        Stated<QString> holderPid = {}; ///< of the program that has this port
        bool isStillTaken = false;      ///< something else answers there
        Stated<QDateTime> first = {};
        Stated<QDateTime> last = {};
        Stated<QDateTime> earlier = {}; ///< the start of an earlier period
        Stated<QDateTime> later = {};   ///< a stray entry after the last
        Stated<QDateTime> nextStart = {};
        Stated<qint64> quietMs = {}; ///< from the last entry to the end of the log, if that is long
        Stated<qint64> stopMs = {};  ///< how long a stop hung
        bool isStanding = false;     ///< an alarm of a watched log
        bool isPast = false;         ///< such an alarm, whose errors have paused since `last`
        bool isSilent = false;       ///< it has ceased, without proof that it is over
        bool hasRecovered = false;   ///< a later success proves that
        bool isLastWords = false;
        bool isInSetup = false;
        bool isWarning = false;
        bool hasOnlyStatus = false; ///< requests fail without a reason
        bool isAwaited = false;     ///< others wait for this program
        EvidencePtr restarts = {};  ///< of the loop that it causes
        bool operator==(const Logged &) const = default;
    };

    /// What a look at the machine of a node that is down has shown.
    struct Host
    {
        Stated<QString> cause = {}; ///< a row of `causes/services.json`
        bool mayServe = false;      ///< it may be down only as seen from here
        Stated<QString> listensOn = {};
        Stated<QString> usualPort = {};
        bool operator==(const Host &) const = default;
    };

    /// The way of a request through the proxy.
    struct Proxy
    {
        Stated<QString> link = {};   ///< the first that fails: `name`, `connection`, `proxy` or `upstream`
        Stated<QString> daemon = {}; ///< the proxy's program, if its machine was looked at
        std::optional<bool> runs = {};
        Stated<QString> leadsTo = {}; ///< the public name
        Stated<QString> ledTo = {};
        Stated<QString> refusal = {};        ///< its words, if it turns users away by itself
        Stated<QStringList> blocked = {};    ///< nodes that its machine cannot connect to
        Stated<QStringList> hanging = {};    ///< nodes
        Stated<QStringList> missedOver = {}; ///< `http` or `websocket`: how a node is not reached
        Stated<QString> rule = {};           ///< see ValueRule
        Stated<std::vector<Code>> explains = {};
        Stated<int> holdSeconds = {}; ///< how long that rule must hold
        bool operator==(const Proxy &) const = default;
    };

    /// Guided work that is overdue, on hold or stopped.
    struct Work
    {
        enum class Worse { Failures, Time, Plugins, Goroutines };
        bool isStalled = false; ///< its node is overdue
        Stated<Worse> worse = {};
        Stated<QString> way = {};     ///< of the activity
        Stated<QStringList> on = {};  ///< nodes
        Stated<double> refusals = {}; ///< among the failed attempts
        bool isOfOld = false;         ///< the nodes that have not changed suffer
        bool isAtProxy = false;       ///< seen in the access log, so of all nodes together
        bool isOfAnyKind = false;     ///< of requests
        bool isChecking = false;      ///< a fix is being proven
        bool isDrained = false;
        bool cutsOff = false; ///< users have no service
        bool operator==(const Work &) const = default;
    };

    /// They change by themselves, which is no news.
    struct Figures
    {
        Stated<double> ms = {};
        Stated<double> share = {}; ///< of the requests that fail
        Stated<double> failed = {};
        Stated<double> attempts = {};
        Stated<qint64> daysLeft = {};
        Stated<double> goroutines = {};
        Stated<double> perMinute = {};       ///< their rise
        Stated<double> timeToThreshold = {}; ///< a forecast has one of these three, in seconds
        Stated<double> memorySeconds = {};
        Stated<double> doublingSeconds = {};
        Stated<double> earliestSeconds = {};
        Stated<std::optional<double>> latestSeconds = {};
        bool operator==(const Figures &) const = default;
    };

    Subject subject = {};
    Answer answer = {};
    Users users = {};
    Said said = {};
    Part part = {};
    Links links = {};
    Compared compared = {};
    Logged logged = {};
    Host host = {};
    Proxy proxy = {};
    Work work = {};
    Figures figures = {};

    std::optional<bool> isShared = {}; ///< all nodes that could tell have it
    std::optional<bool> isOver = {};   ///< opened files or a log show that it has ended
    Stated<QDateTime> at = {};         ///< of a log entry, or of the date in a certificate
    Stated<qint64> count = {};         ///< of log entries, or of goroutines
    Stated<QString> version = {};
    Stated<QString> file = {};
    Stated<QString> step = {}; ///< at which a start or a procedure has stopped
    Stated<int> pid = {};      ///< of the session that holds a lock
    Stated<QString> container = {};
    Stated<QString> missingProgram = {};      ///< that a container's health check needs
    Stated<QString> starvedOf = {};           ///< `cpu`, `memory` or `unknown`, if a node is slow at everything
    Stated<QString> pendingMigration = {};    ///< the product, if its node must not be started; see RestartRisk
    CopyOnWrite<LoggedFinding> log = {};      ///< its cause
    CopyOnWrite<SuspectedChange> change = {}; ///< only in a problem's first root
    EvidencePtr firstCause = {};              ///< only in an incident: what a look at the machine first showed
    Details details = {};

    std::optional<Code> loggedCode() const { return log ? std::optional(log->code) : std::nullopt; }
    /// Whether at most the values of figures differ.
    bool isAlike(const Evidence &other) const;
    bool operator==(const Evidence &) const = default;
};

} // namespace rollcall
