# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the items with these names. It makes the list anew, takes all paths from there, and
# deletes nothing if one of the items is needed. It can be run again.
# Effect: Deletes the chosen items for good.
set -eu
items='{keptItems}'
accepted='{unlistedItems}'
expected='{chosenHere}'
. ./fail.sh
. ./kept.sh
chosen() { survey | items=" $items " awk -F '|' 'index(ENVIRON["items"], " " $1 " ")'; }
check_database() {
  [ "$expected" != database ] || kept_databases >/dev/null || fail 'PostgreSQL cannot be asked.'
}
delete_folder() ( # It is renamed first, so that no rollback or restore finds half of it.
  cd -P "${1%/*}/"
  [ "${PWD%/}" = "${1%/*}" ] || fail "The way to $1 has changed."
  rm -rf --one-file-system "./${1##*/}$doomed"
  [ ! -e "./${1##*/}" ] || mv -T "./${1##*/}" "./${1##*/}$doomed"
  rm -rf --one-file-system "./${1##*/}$doomed"
)

! is_locked || fail 'Nothing was deleted: a procedure has locked this host, or holds a stop.'
check_database
rows=$(chosen)
needed=$(printf %s "$rows" | accepted=" $accepted " awk -F '|' '$3 == "free" { next }
  $3 != "unlisted" || !index(ENVIRON["accepted"], " " $1 " ") { print $1 " (" $3 ")" }')
[ -z "$needed" ] || fail "Nothing was deleted, because this is still needed: $needed"
printf '%s\n' "$rows" | grep . | while IFS='|' read -r _ _ _ detail path; do
  case $path in
    /*) delete_folder "$path" </dev/null
      [ -z "$detail" ] || pg_dropcluster "${detail%/*}" "${detail#*/}" </dev/null ;;
    *) connect </dev/null
      echo 'DROP DATABASE :"name"' | sql -d postgres -v name="$path" ;;
  esac
  printf 'deleted=%s\n' "$path"
done
check_database
left=$(chosen | wc -l)
echo "left=$left"
[ "$left" = 0 ]
