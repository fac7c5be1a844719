# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
container='{copyContainer}'
new_folder='{newDbFolder}'
. ./postgres.compose.sh
is_switched() {
  resolved=$(compose config "$db_service") || exit
  case $resolved in *"/${new_folder##*/}"*) ;; *) false ;; esac
}
await() { # while an image sets up its data, it listens only on its socket
  tries=240
  until docker exec "$1" pg_isready -q -h 127.0.0.1; do
    docker exec "$1" true || fail 'The container of PostgreSQL has stopped.'
    [ $((tries -= 1)) -gt 0 ] || fail 'PostgreSQL does not start.'
    sleep 0.5
  done
}
start_old() { compose start "$db_service" && find_container && await "$place"; }
copy() { docker exec -i -e PGUSER="$role" "$container" "$@"; }
remove_container() { docker ps -aq -f name="$container" | xargs -r docker rm -fv; }
discard_copy() { remove_container && rm -rf "$new_folder"; }
