// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Before anything else is included: what a snapshot is made of.
#include "health/model/ClusterState.h"

namespace rollcall {

class Secret;
class TcpQuestion;
struct HttpRequest;
struct ProbeSpec;
struct TlsTrust;

template <class T, class = void>
constexpr bool IsDefined = false;
template <class T>
constexpr bool IsDefined<T, std::void_t<decltype(sizeof(T))>> = true;

// A snapshot goes to the window and to the threads of the history. No value in it can hold one of these.
static_assert(IsDefined<ClusterState> && IsDefined<Observation> && IsDefined<ProbeInfo>);
static_assert(!IsDefined<Secret>);
static_assert(!IsDefined<TlsTrust> && !IsDefined<HttpRequest>);
static_assert(!IsDefined<TcpQuestion> && !IsDefined<ProbeSpec>);

} // namespace rollcall
