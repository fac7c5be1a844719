# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Compares the site with what was noted before the change. It changes nothing.
announced='{announced}'
set -eu
. ./fail.sh
. ./census.sh
is_taken || { echo unchecked=1; exit; }
noted() { case " $announced " in *" $1 "*) ;; *) sed -n "s/^$1|//p" "$census" ;; esac; }
count() { grep -c . || true; }
moved=$(noted place | while IFS='|' read -r path before; do
  now=$(whereabouts "$path") || now=nothing
  [ "$now" = "$before" ] || printf '%s led to %s, and now to %s.\n' "$path" "$before" "$now"
done)
before=$(noted database)
if [ -n "$before" ] && now=$(which_database) && [ "$now|" != "$before" ]; then
  moved="$moved${moved:+ }The database $database is another one than before."
fi
first=$(noted upload | head -n 1 | cut -d '|' -f 2-)
if [ -n "$first" ] && [ -n "$(noted served)" ] && [ -n "$(served_folders)" ] && ! is_served; then
  other=$(served_folders | while IFS= read -r folder; do
    [ ! -d "$folder/${first%%/*}" ] || printf '%s\n' "$folder"
  done | head -n 1)
  [ -n "$other" ] ||
    moved="$moved${moved:+ }The server now uses a folder that lacks the uploads in $uploads."
  uploads=${other:-$uploads}
fi
gone=$(noted upload | while IFS='|' read -r size name; do
  [ "$(stat -Lc %s "$uploads/$name" 2>/dev/null)" = "$size" ] || printf '%s\n' "$name"
done)
lost='' unsure=0
# Users delete files meanwhile, so only those count that the database still names.
if [ -n "$gone" ] && ! { [ -z "$announced" ] && lost=$(ask -v gone="$gone" <<'END'
SELECT DISTINCT path FROM fileinfo
  WHERE deleteat = 0 AND ltrim(path, './') = ANY (string_to_array(:'gone', E'\n'));
END
); }; then # It cannot be asked here. Mattermost never deletes the folder of a day.
  lost=$(printf '%s\n' "$gone" | while IFS= read -r name; do
    [ -d "$uploads/${name%%/*}" ] || printf '%s\n' "$name"
  done)
  unsure=$(printf '%s\n' "$gone" | count)
fi
sampled=$(noted upload | count)
echo "places=$(noted place | count)"
echo "sampled=$sampled"
echo "gone=$(printf '%s\n' "$gone" | count)"
echo "unsure=$unsure"
[ -n "$moved$lost" ] || { echo unchanged=1; exit; }
echo changed=1
[ -z "$moved" ] || printf '%s\n' "$moved" >&2
[ -z "$lost" ] || fail "Of $sampled sampled uploads, these are no longer in $uploads:" \
  "$(printf '%s\n' "$lost" | count). One is in the folder ${lost%%/*}."
exit 1
