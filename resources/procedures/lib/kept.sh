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
. ./kept-record.sh
. ./kept-content.sh
export LC_ALL=C
time='[0-9]{8}T[0-9]{6}Z'
doomed=.rollcall-deleting # ends a folder's name while it is being deleted
is_locked() {
  [ -e "$state/release" ] ||
    { [ -e "$state/lock" ] && ! grep -qx procedure=clean-up "$state/lock"; }
}
stamp_in() { printf '%s\n' "${1##*/}" | grep -oE "$time"; }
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
is_ours() { # Where no run has noted the site, a backup's database or the folder's place tells.
  case $(maker_of "${1%.~*~}"):${1##*/} in
    own:*) ;;
    other:*) false ;;
    :mattermost-*) ! grep -s '^database=' "$1/manifest" | grep -qvxF "database=$database" ;;
    *) own_folders | resolved | grep -qxF "${1%/*}" ;;
  esac
}
named_folders() { # of this site, under the names that only Rollcall makes
  names="mattermost-$time(\\.part|\\.~[0-9]+~)?|\\.rollcall-(before|restored)-$time(\\.part)?"
  names="$names|rollcall-[0-9.]{5,20}-to-[0-9.]{5,20}(\\.old(\\.~[0-9]+~)?)?"
  names="$names|[^/]*-rollcall-$time-(config-)?before(\\.~[0-9]+~)?"
  { own_folders; echo /var/backups/mattermost
    { readlink "$site/.rollcall-backup" || true
      recorded 'backup|program|files|settings' | cut -c 18-; } | sed 's,/[^/]*$,,'
  } | resolved | sort -u | while IFS= read -r parent; do
    [ ! -d "$parent" ] || find "$parent" -mindepth 1 -maxdepth 1 -type d \
      -regextype posix-extended -regex ".*/($names)($doomed)?"
  done | sed "s/$doomed\$//" | sort -u | while IFS= read -r each; do
    ! is_ours "$each" || printf '%s\n' "$each"
  done
}
is_backup() { grep -sqx product=mattermost "$1/manifest"; }
newest_backup() { # with uploads, if any has them; one of this site for certain comes first
  printf '%s\n' "$folders" | grep -E "/mattermost-$time\$" | while IFS= read -r each; do
    if ! is_backup "$each" || [ ! -f "$each/SHA256SUMS" ]; then continue; fi
    if [ -f "$each/data.tar" ]; then rank=2; else rank=1; fi
    echo "$rank$(maker_of "$each" | wc -l) ${each##*/}"
  done | sort | tail -n 1 | cut -c 4-
}
describe() {
  name=${1##*/} need=''
  stamp=$(stamp_in "$1" ||
    date -ur "$1" +%Y%m%dT%H%M%SZ 2>/dev/null || date -ur "$1$doomed" +%Y%m%dT%H%M%SZ)
  case $name in
    *-rollcall-*-before*) item=settings-$stamp ;;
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
  row "$item" "$stamp" "${need:-$(need_of_content "$1")}" '' "$1"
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
  folders=$(named_folders)
  newest=$(newest_backup)
  missing='' is_asked=no
  if printf '%s\n' "$folders" | while IFS= read -r each; do
    ! holds_uploads "$each" || echo yes
  done | grep -q yes; then
    ! missing=$(missing_uploads) || is_asked=yes
  fi
  last=$(readlink "$site/.rollcall-backup") || true
  { printf '%s\n' "$folders" | grep . | while IFS= read -r each; do describe "$each"; done
    kept_servers
    kept_databases 2>/dev/null || true
  } | awk -F '|' -v OFS='|' '{ rows[NR] = $0; has[$1] = 1 } END { for (n = 1; n <= NR; n++) {
    $0 = rows[n]
    if ($1 ~ /^(before|restored)-/ && has["before-" $2] && has["restored-" $2]) $3 = "unfinished"
    print } }'
}
