// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/Staging.h"
#include "bundle/collect/BundleSource.h"
#include "logs/LogAnswer.h"
#include "logs/LogWindow.h"

#include <memory>
#include <optional>

namespace rollcall {

/// How collecting one thing ended.
struct CollectOutcome
{
    BundleFile::Status status = BundleFile::Status::Ok;
    QString reason; ///< English; empty for Ok
    /// This server does not have it at all, because of its version, edition or settings. So nothing is missing.
    bool isAbsent = false;
    bool isSilent = false; ///< no answer at all
};

/// What an answer without the wanted content means.
CollectOutcome outcomeOf(const HttpResult &result);

/// Takes the answer to one request into the bundle while it arrives.
class AnswerReceiver
{
public:
    virtual ~AnswerReceiver() = default;
    /// See BundleSource::Wish::sink.
    virtual bool take(std::size_t way, QByteArrayView piece) = 0;
    /// Completes what arrived. If nothing did, the outcome says why, and the caller lists it. `isCutOff`: only the end
    /// of the log was asked for.
    virtual CollectOutcome finish(std::size_t way, const HttpResult &result, bool isCutOff) = 0;
    /// The same if there will be no result. What arrived so far is kept.
    virtual CollectOutcome giveUp(const QString &reason) = 0;
    qint64 taken() const { return m_taken; }

protected:
    qint64 m_taken = 0; ///< bytes
};

/// An answer that becomes one file.
class AnswerFile final : public AnswerReceiver
{
public:
    struct Limits
    {
        QDateTime from; ///< of logs
        QDateTime to;   ///< invalid: no end
        qint64 most = 0;
        bool isCutOff = false; ///< only the end of the log is asked for
    };

    /// `file`: with path, node and time; the source follows from the way that was answered.
    AnswerFile(Staging &staging, const CollectOffer &offer, BundleFile file, Limits limits);

    bool take(std::size_t way, QByteArrayView piece) override;
    CollectOutcome finish(std::size_t way, const HttpResult &result, bool isCutOff) override;
    CollectOutcome giveUp(const QString &reason) override;

private:
    void begin(std::size_t way);
    bool write(QByteArrayView bytes);
    QString complaint() const;
    CollectOutcome end(CollectOutcome outcome);

    Staging &m_staging;
    const CollectOffer &m_offer;
    BundleFile m_file;
    Limits m_limits;
    CollectOffer::Form m_form = CollectOffer::Form::Text;
    std::unique_ptr<Staging::Writer> m_writer;
    std::optional<LogWindow> m_window;
    std::optional<LogAnswer> m_lines;
    int m_lineCount = 0;
    char m_first = 0; ///< of the body, without white space
    char m_last = 0;
};

} // namespace rollcall
