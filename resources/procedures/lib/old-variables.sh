# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
mount='{dbMount}'
stamp='{stamp}'
need_way_back() {
  grep -qF "#$stamp " "$env_file" || fail "The old lines, after #$stamp, are gone from $env_file."
  # With another mount, the old image would start on an empty folder.
  compose config "$db_service" | grep -qx " *target: $mount/*" ||
    fail "The old image needs its data mounted at $mount. Put that into the Compose file first."
}
