# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
env_file='{envFile}'
# Compose allows a byte order mark, "export" and spaces in an assignment.
before='^(\xEF\xBB\xBF)?(\s*(export\s+)?'
edit_variables() { LC_ALL=C sed -i --follow-symlinks -E "$@" "$env_file"; }
has_variable() { LC_ALL=C sed -nE "/$before$1\s*[=:])/p" "$env_file" | grep -q .; }
