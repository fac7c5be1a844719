#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# trial.sh POSTGRES_BIN...: the first process of the sandbox, which has /dump, /release and the writable /trial.
# It reports in lines of `word value`, which TrialReader reads, and stops when its input is closed.
[ $$ = 1 ] && cd /trial || exit # anywhere else, its last act would end all of the user's programs
set -o pipefail
shopt -s dotglob
export PATH=/usr/bin:/bin LC_ALL=C TMPDIR=/trial PGHOST=/trial PGUSER=trial PGDATABASE=postgres
readonly reserve=1000000000

say() { printf '%s %s\n' "$1" "${2:0:2000}"; }
refuse() { say refuse "$1 $2"; exit; }
sql() { PGCLIENTENCODING=UTF8 "$bin/psql" -XAtq -v ON_ERROR_STOP=1 "$@"; }
must() { "$@" 2>errors || refuse broken "$(first_error)"; }
hex() { od -An -tx1 -j"$2" -N"$3" "$1" | tr -d ' '; }
in_head() { sed -nE "s/$1/\\1/p" head | sed -n "${2:-1}p"; }

# One line only: the following ones quote rows.
first_error() {
  raised_error || grep -am1 -E '^(Error|panic): |^[^{]*(error|ERROR|FATAL): ' errors || grep -am1 '^[^{]' errors
}

# A function can put a row's values anywhere in its error, so only its name is told.
raised_error() {
  local raiser='PL.pgSQL function .* at (RAISE|ASSERT)$|PL.(Perl|Tcl).*|Traceback.*'
  grep -aE ' (ERROR|WARNING|LOG|CONTEXT):  ' server.log 2>/dev/null | grep -a -A1 ' ERROR:  ' |
    sed -nE "s/.* CONTEXT:  ($raiser)/ERROR: «hidden», raised by \\1/p" | sed -n 1p | grep -a .
}

# Repeats a statement in the background; end it with `kill $!`.
repeat() { "$bin/psql" -XAtq <<<"$2 \\watch $1" 2>/dev/null & }

# A failure only counts against the upgrade if no program was killed, as happens when memory runs out.
fail() {
  if [ "$1" = 137 ] || grep -aq 'terminated by signal' server.log; then refuse killed; fi
  say "$2" "$(first_error || echo "exit status $1")"
}

# choose_unpack FILE REFUSAL
choose_unpack() {
  case $(hex "$1" 0 4) in
    1f8b*) unpack=(gzip -dc) ;;
    425a68*) unpack=(bzip2 -dc) ;;
    fd377a58) unpack=(xz -dc) ;;
    28b52ffd | 5?2a4d18) unpack=(zstd -dcq --long=31) ;;
    04224d18) unpack=(lz4 -dcq) ;;
    fffe* | feff*) unpack=(iconv -f UTF-16 -t UTF-8) ;;
    *) unpack=(cat) ;;
  esac
  [ -x "$(command -v "${unpack[0]}")" ] || refuse "$2" "${unpack[0]/xz/xz-utils}"
}

inspect_dump() {
  local first=/dump
  [ ! -d /dump ] || first=/dump/toc.dat
  [[ -r $first && -r /release ]] || refuse unreadable
  choose_unpack $first program
  "${unpack[@]}" <$first 2>/dev/null | head -c 8192 | tr '\0' '\n' >./head
  if head -n1 head | grep -aqE '^(PGDMP|toc\.dat$)'; then
    format=archive
    versions='^([0-9]{1,2}\.[0-9]+).*'
  elif grep -aq '^-- PostgreSQL database cluster dump' head; then
    refuse dumpall
  elif head -n20 head | grep -aq '^-- PostgreSQL database dump'; then
    format=plain
    versions='^-- Dumped .* version ([0-9]{1,2}\.[0-9]+).*'
  elif grep -aqE '^-- (MySQL|MariaDB) dump|^/\*M?![0-9]{5}' head; then
    refuse mysql
  else
    refuse format
  fi
  say dump-postgres "$(in_head "$versions")"
}

# The oldest that can read the dump, which is the closest to the server that it came from.
choose_postgres() {
  local needed version
  needed=$(in_head "$versions" 2)
  needed=${needed%.*}
  for bin; do
    version=$("$bin/postgres" -V 2>errors | grep -oE '[0-9]+(\.[0-9]+)?' | sed -n 1p) && echo "$version $bin"
  done | sort -V >installed
  [ -s installed ] || refuse broken "$(first_error)"
  while read -r version bin; do
    [ "${version%.*}" -lt "${needed:-0}" ] || { say postgres "$version"; return; }
  done <installed
  refuse old_postgres "$needed"
}

# Prints a file of the image. Docker stores a repeated layer as a link to the first.
member() {
  local name
  name=$(sed -nE "s,^l.* (\./)?$1 -> \.\./,\1,p; s,^-.* ((\./)?$1)\$,\1,p" members | sed -n 1p)
  [ -n "$name" ] && tar -xOf /release --occurrence "$name"
}
blobs_in() { grep -oE '"digest":"sha256:[0-9a-f]{64}' | sed 's,.*:,blobs/sha256/,'; }

# Writes the image's layers to `layers`, the lowest first. An OCI archive has only index.json, which may be nested.
list_layers() {
  local next=manifest.json json
  grep -qE ' (\./)?manifest\.json$' members || next=index.json
  for _ in 1 2 3; do
    json=$(member "$next" | tr -d ' \t\r\n') || refuse image_cut
    [[ $json == *'"manifests":['* ]] || break
    next=$(blobs_in <<<"$json" | sort -u)
    [[ $next != *$'\n'* ]] || refuse images
  done
  [[ $json != *'"Layers":'*'"Layers":'* ]] || refuse images
  { grep -oE '"Layers":\[[^]]*' <<<"$json" | grep -oE '[A-Za-z0-9/]*[0-9a-f]{64}[a-z./]*'
    grep -oE '"layers":\[.*' <<<"$json" | blobs_in; } >layers
}

take_from_image() {
  local layer program=mattermost/bin/mattermost
  tar -tvf /release >members 2>errors || refuse image_cut
  list_layers
  while read -r layer; do
    : >errors
    member "$layer" | {
      dd bs=1 count=4 status=none of=magic
      choose_unpack magic image_program
      cat magic - | "${unpack[@]}" 2>>errors | tar -xOiPf - {,./,/}$program >mattermost 2>>errors
    }
    # Never pass over a layer that could not be read: one below may hold an older program.
    [[ -s magic && -s errors ]] || refuse image_cut # tar always misses two of the three names
    ! grep -avE 'Not found in archive$|Exiting with failure status' errors >damage || refuse image_cut "$(head -n1 damage)"
    [ "$(grep -c 'Not found in archive$' errors)" = 3 ] || break
  done < <(tac layers)
  [ -s mattermost ] || refuse image_empty
}

# Only the binary: a release's folder may hold the configuration of production.
take_release() {
  local build
  if [ "$(hex /release 0 4)" = 7f454c46 ] || [ "$(hex /release 0 2)" = 2321 ]; then
    must cp /release mattermost
  elif grep -qE '^(\./)?(blobs/|[0-9a-f]{64}[./]|oci-layout$)' < <(tar -tf /release 2>/dev/null | head -n9); then
    take_from_image
  else
    tar -xOf /release --no-anchored bin/mattermost >mattermost 2>errors || refuse release "$(first_error)"
  fi
  chmod u+x mattermost
  if ! timeout 60 env -i ./mattermost version >about 2>errors; then
    [ "$(hex mattermost 18 2)" = "$(hex "$BASH" 18 2)" ] ||
      refuse architecture "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')"
    refuse binary "$(first_error)"
  fi
  release=$(sed -nE 's/^Version: ([0-9]+\.[0-9]+\.[0-9]+)$/\1/p' about errors)
  [ -n "$release" ] || refuse binary "$(head -n1 about)"
  build=$(sed -nE "s/^Build Number: (${release%.*}\.[0-9]+)$/\1/p" about errors) # older ones have their patch here
  say release "${build:-$release}"
}

start_postgres() {
  local wanted encoding locale
  wanted=$(in_head "^CREATE DATABASE .* L[A-Z_]*E = '([^']+)'.*")
  encoding=$(in_head "^SET client_encoding = '([^']+)'.*")
  for locale in "${wanted:-en_US.UTF-8}" C.UTF-8 C ''; do
    [ -n "$locale" ] || refuse broken "$(first_error)"
    "$bin/initdb" -D data -A trust -E "${encoding:-UTF8}" --locale="$locale" --lc-messages=C --no-sync \
      >/dev/null 2>errors && break
  done
  [ "$locale" = "$wanted" ] || say locale "$wanted"
  # Autovacuum would work through the fresh tables while the migrations are timed.
  "$bin/pg_ctl" start -sw -t 600 -D data -l server.log -o "-h '' -k /trial -c autovacuum=off" >/dev/null 2>&1 ||
    refuse broken "$(grep -am1 FATAL server.log)"
}

# Leaves out what pg_restore's options do for an archive: the database itself, owners, privileges and tablespaces.
# Below the head, a line with a quote stays, because it may end a text in an INSERT.
portable_sql() {
  sed -E '/^COPY .* FROM stdin;\r?$/,/^\\\.\r?$/b
    /^-- PostgreSQL database dump complete/w complete
    1,/^CREATE [^D]/{/^(DROP |ALTER |(CREATE|COMMENT ON) DATABASE |\\connect )/d}
    /^SET SESSION AUTHORIZATION \x27[^\x27]*\x27;/d
    /\x27/b
    /^(ALTER .* OWNER TO|GRANT|REVOKE|ALTER DEFAULT PRIVILEGES|SET default_tablespace) .*;\r?$/d
    /^\\(un)?restrict /d'
}

restore() {
  local command=("$bin/pg_restore" -d postgres --no-owner --no-privileges --no-tablespaces --exit-on-error)
  if [ -d /dump ]; then
    "${command[@]}" /dump
  elif [ $format = plain ]; then
    "${unpack[@]}" <&5 | portable_sql | sql || return
    [ -s complete ] || { echo 'error: the file ends before the last line that pg_dump writes' >&2; false; }
  elif [ "${unpack[0]}" = cat ]; then
    "${command[@]}" <&5
  else
    "${unpack[@]}" <&5 | { "${command[@]}" && cat; }
  fi
}

# Runs `mattermost db ...`, and reports each migration that it begins.
database_command() {
  local word=$1
  shift
  say "$word"
  env -i ./mattermost db "$@" -c /trial/trial.json 2>&1 | tee errors |
    sed -nuE "s/^(\{|[0-9a-z]).*== +([A-Za-z0-9_.-]+): migrating.*/$word \\2/p" | tee begun
}

migrate() {
  local status numbers
  echo '{"SqlSettings": {"DriverName": "postgres", "DataSource": "postgres://trial@/postgres?host=/trial&sslmode=disable"},
         "FileSettings": {"Directory": "/trial/files"}}' >trial.json
  repeat 0.1 'CALL rollcall.sample()' >/dev/null
  database_command migrating migrate
  status=$?
  kill $!
  [ $status = 0 ] || fail $status migration-failure
  must sql -c 'TABLE rollcall.report'
  if [ $status != 0 ]; then
    say failed-version "$(grep -aoE "postgres/[0-9]{6}_$(sed -n '$s/.* //p' begun)\.up\.sql" mattermost | sed -n 1p | cut -c10-15)"
    return
  fi
  numbers=$(sql -c "SELECT string_agg(version::text, ',' ORDER BY at DESC) FROM rollcall.applied")
  [ -n "$numbers" ] && [ "${release%%.*}" -ge 8 ] || return # before, there is no `db downgrade`
  database_command undoing downgrade "$numbers" || { fail $? undo-failure; return; }
  must sql -c 'TABLE rollcall.differences'
  say undone
}

try() {
  local began status
  inspect_dump
  choose_postgres "$@"
  take_release
  start_postgres
  must sql -f trial.sql
  ! grep -aq '^CREATE SCHEMA public;' head || must sql -c 'DROP SCHEMA public' # after pg_dump -n
  say restoring
  repeat 0.5 'TABLE rollcall.restoring'
  began=$(date +%s%3N)
  restore >/dev/null 2>errors
  status=$?
  say restore-milliseconds $(($(date +%s%3N) - began))
  kill $!
  [ $status = 0 ] || { fail $status restore-failure; return; }
  must sql -c ANALYZE
  sql -c 'SELECT rollcall.prepare()' >prepared 2>errors || refuse broken "$(first_error)"
  grep . prepared || refuse not_mattermost
  migrate
}

need_room() { [ $(($(stat -fc '%a * %S' .))) -gt $((reserve + $1)) ] || refuse disk; }

for inherited in /proc/1/fd/*; do
  inherited=${inherited##*/}
  [ "$inherited" -le 2 ] || [ "$inherited" = 255 ] || exec {inherited}<&-
done
# Here, so that the copy is removed even if Rollcall is killed, and the disk is guarded while it is suspended.
trap 'kill -KILL -1; say removing; wait; rm -rf /trial/*' EXIT
trap : PIPE
say started
[ -r /dump ] || refuse unreadable
exec 5</dump
size=$(du -sb /dump | cut -f1)
need_room "$size"
{ try "$@"; say end; } </dev/null &
while kill -0 $! 2>/dev/null; do
  read -rt 0.2
  [ $? -gt 128 ] || break
  need_room 0
  read -r _ position </proc/1/fdinfo/5
  [ -d /dump ] || say percent $((100 * position / (size + 1)))
done
