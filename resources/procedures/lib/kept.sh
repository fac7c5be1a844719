# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
site='{siteFolder}'
config='{configFolder}'
plugins='{pluginFolder}'
web_plugins='{webPluginFolder}'
uploads='{dataFolder}'
database='{dbName}'
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
# shellcheck source=kept-servers.host.sh
. './kept-servers.{databaseIn}.sh'
export LC_ALL=C
state=/var/lib/rollcall # no value, so that a journal cannot name another record
time='[0-9]{8}T[0-9]{6}Z'
doomed=.rollcall-deleting # ends a folder's name while it is being deleted
is_locked() {
  [ -e "$state/release" ] ||
    { [ -e "$state/lock" ] && ! grep -qx procedure=clean-up "$state/lock"; }
}
recorded() { # the time and the name of each thing whose kind matches
  [ ! -f "$state/kept" ] || awk -F '\t' -v kind="^($1)\$" '$1 ~ kind && length($2) == 16 {
    last[$3] = $2 } END { for (name in last) print last[name], name }' "$state/kept"
}
resolved() { grep ^/ | xargs -rd '\n' realpath -m --; }
own_folders() { printf '%s\n' "$site" "$config" "$plugins" "$web_plugins" "$uploads"; }
used_paths() { # by the installation, a process, a mount or a container
  { own_folders; server_paths; } | resolved
  readlink /proc/[0-9]*/exe /proc/[0-9]*/cwd || true
  cut -d ' ' -f 5 /proc/self/mountinfo | sed 's/\\040/ /g'
}
holds_used() {
  ! printf '%s\n' "$used" | folder=$1/ awk 'index($0 "/", ENVIRON["folder"]) == 1 { exit 1 }'
}
row() { # of a folder: item, time, need, detail, path
  [ ! -L "$5" ] || return 0
  if holds_used "$5" || holds_used "$5$doomed"; then set -- "$1" "$2" used "$4" "$5"; fi
  printf '%s|%s|%s|%s|%s\n' "$@"
}
named_folders() { # under the names that only Rollcall makes
  names="mattermost-$time(\\.part|\\.~[0-9]+~)?|\\.rollcall-(before|restored)-$time(\\.part)?"
  names="$names|rollcall-[0-9.]{5,20}-to-[0-9.]{5,20}(\\.old(\\.~[0-9]+~)?)?"
  { own_folders; echo /var/backups/mattermost
    { readlink "$site/.rollcall-backup" || true; recorded 'backup|program|files' | cut -c 18-; } |
      sed 's,/[^/]*$,,'
  } | resolved | sort -u | while IFS= read -r parent; do
    [ ! -d "$parent" ] || find "$parent" -mindepth 1 -maxdepth 1 -type d \
      -regextype posix-extended -regex ".*/($names)($doomed)?"
  done | sed "s/$doomed\$//" | sort -u
}
is_backup() { grep -sqx product=mattermost "$1/manifest"; }
newest_backup() { # with uploads, if any has them
  named_folders | grep -E "/mattermost-$time\$" | while IFS= read -r each; do
    if ! is_backup "$each" || [ ! -f "$each/SHA256SUMS" ]; then continue; fi
    if [ -f "$each/data.tar" ]; then echo "2 ${each##*/}"; else echo "1 ${each##*/}"; fi
  done | sort | tail -n 1 | cut -c 3-
}
describe() {
  name=${1##*/} need=free
  stamp=$(echo "$name" | grep -oE "$time" ||
    date -ur "$1" +%Y%m%dT%H%M%SZ 2>/dev/null || date -ur "$1$doomed" +%Y%m%dT%H%M%SZ)
  case $name in
    mattermost-*)
      [ ! -e "$1" ] || is_backup "$1" || return 0
      case $name in "$newest" | "${last##*/}") [ ! -e "$1" ] || need=newest ;; esac
      item=backup-$stamp ;;
    .rollcall-*)
      item=${name#.rollcall-}
      case $item in *.part) item=${item%.part} need=unfinished ;; esac ;;
    *)
      if [ -e "$1/old.part" ] || { [ -e "$1/old" ] && [ ! -e "${1%/*}/bin/mattermost" ]; }; then
        need=unfinished
      fi
      item=program-${name#rollcall-} item=${item%%.old*} ;;
  esac
  row "$item" "$stamp" "$need" '' "$1"
}
kept_databases() (
  connect && sql -d postgres -v live="$database" -v time="$time" <<'END'
SELECT format('%s-%s|%2$s|%s|%s|%s', m[1], m[2], CASE
    WHEN oid IN (SELECT datid FROM pg_stat_activity WHERE backend_type = 'client backend')
    THEN 'used' WHEN :'live' IN (SELECT datname FROM pg_database) THEN 'free' ELSE 'unfinished'
  END, pg_database_size(oid) / 1024, datname)
FROM pg_database, regexp_match(datname, '_(before|restored)_(' || :'time' || ')') AS m
WHERE datname ~ '^[\w-]+$' AND datname <> :'live' AND m IS NOT NULL AND datname IN (
  left(format('rollcall_%s_%s_%s', m[1], m[2], :'live'), 63),
  format('%s_%s_%s', :'live', m[1], m[2]))
END
)
survey() { # While both sides of a restore are set aside, its switch is half done.
  used=$(used_paths)
  newest=$(newest_backup)
  last=$(readlink "$site/.rollcall-backup") || true
  { named_folders | while IFS= read -r each; do describe "$each"; done
    kept_servers
    kept_databases 2>/dev/null || true
  } | awk -F '|' -v OFS='|' '{ rows[NR] = $0; has[$1] = 1 } END { for (n = 1; n <= NR; n++) {
    $0 = rows[n]
    if ($1 ~ /^(before|restored)-/ && has["before-" $2] && has["restored-" $2]) $3 = "unfinished"
    print } }'
}
