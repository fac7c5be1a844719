// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <expected>
#include <utility>

namespace rollcall {

/// Why an operation failed. `code` is stable and English, for programs; `message` is one line for a person.
struct Error
{
    QString code;
    QString message;

    bool operator==(const Error &) const = default;
};

/// A value or an error. Errors are returned as a Result: no exception crosses a signal or the event loop.
template <class T>
class [[nodiscard]] Result
{
public:
    Result(T value) : m_content(std::in_place, std::move(value)) {}     // NOLINT: implicit on purpose
    Result(Error error) : m_content(std::unexpect, std::move(error)) {} // NOLINT: implicit on purpose

    bool ok() const { return m_content.has_value(); }
    explicit operator bool() const { return ok(); }

    /// Requires ok().
    const T &value() const & { return *m_content; }
    T &value() & { return *m_content; }
    T &&value() && { return *std::move(m_content); }
    /// Requires !ok().
    const Error &error() const { return m_content.error(); }

private:
    std::expected<T, Error> m_content;
};

/// The result of an operation that returns no value.
template <>
class [[nodiscard]] Result<void>
{
public:
    Result() = default;
    Result(Error error) : m_content(std::unexpect, std::move(error)) {} // NOLINT: implicit on purpose

    bool ok() const { return m_content.has_value(); }
    explicit operator bool() const { return ok(); }
    const Error &error() const { return m_content.error(); }

private:
    std::expected<void, Error> m_content;
};

} // namespace rollcall
