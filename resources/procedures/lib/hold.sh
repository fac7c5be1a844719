# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
is_on_release() { [ -e "$state/holds/$1" ] && [ -e "$state/release" ]; }
on_release() { # stores its input under a name; "sh $state/release" runs it
  install -d -m 755 "$state" "$state/holds"
  cat >"$state/new"
  mv "$state/new" "$state/holds/$1"
  cat >"$state/new" <<'END'
for hold in "${0%/*}"/holds/*; do
  [ ! -e "$hold" ] || { sh -e "$hold" && rm "$hold"; } || exit
done
rm "$0"
END
  mv "$state/new" "$state/release"
  sync "$state/holds/$1" "$state/release"
}
