// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// For the tests of the window.
#include "support/pch_health.h"

#include <QTest>
#include <QtWidgets>
