// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/FileKey.h"

#include "base/Duration.h"

namespace rollcall {

namespace {

struct MemberAsJson
{
    QJsonValue operator()(const QString *text) const { return *text; }
    QJsonValue operator()(const bool *flag) const { return *flag; }
    QJsonValue operator()(const int *number) const { return *number; }
    QJsonValue operator()(const double *number) const { return *number; }
    QJsonValue operator()(const std::chrono::milliseconds *duration) const { return formatDuration(*duration); }
    QJsonValue operator()(const SecretReference *) const { return QJsonValue::Undefined; }
    template <class T>
    QJsonValue operator()(const std::optional<T> *value) const
    {
        return *value ? (*this)(&**value) : QJsonValue(QJsonValue::Undefined);
    }
};

} // namespace

QJsonValue FileKey::valueIn(const std::any &section) const
{
    const QJsonValue value = std::visit(MemberAsJson(), member(section));
    return !format.words.isEmpty() && value == formatDuration({}) ? format.words.front() : value;
}

} // namespace rollcall
