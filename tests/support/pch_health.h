// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include "pch.h"

#include "../../installer/cmake/pch_values.h"

// File by file, a change to one of these would rebuild all tests.
#ifndef ROLLCALL_FILE_BY_FILE
#include "health/findings/Evaluator.h"
#include "health/wording/Wording.h"
#include "history/ClusterHistory.h"
#include "watch/Watch.h"

#include <QThread>
#include <QTimeZone>
#endif
