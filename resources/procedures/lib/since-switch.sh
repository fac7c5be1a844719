# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
database='{dbName}'
since='{switchedAt}'
count_since_switch() { # if the command succeeds, which tells that the site has switched
  if [ "$("$@" >/dev/null 2>&1 || echo no)" = no ]; then # one that cannot tell exits instead
    echo 'Since the switch: posts=0 files=0 accounts=0'
    return
  fi
  (connect && sql -d "$database" -v since="$since" <<'END'
SELECT format('Since the switch: posts=%s files=%s accounts=%s',
  (SELECT count(*) FROM posts WHERE deleteat = 0 AND createat >= :'since'),
  (SELECT count(*) FROM fileinfo WHERE deleteat = 0 AND createat >= :'since'),
  (SELECT count(*) FROM users WHERE deleteat = 0 AND createat >= :'since'));
END
  ) || echo 'Since the switch: unknown'
}
