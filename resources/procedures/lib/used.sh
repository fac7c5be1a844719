# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
used='{usedPaths}'
used_paths() { printf '%s\n' "$used" | tr '|' '\n' | grep ^/ || true; }
