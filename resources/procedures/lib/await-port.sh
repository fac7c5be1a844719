# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
host='{host}'
port='{port}'
# shellcheck disable=SC2016
timeout 120 bash -c 'until : <"/dev/tcp/$0/$1"; do sleep 0.2; done 2>/dev/null' "$host" "$port"
