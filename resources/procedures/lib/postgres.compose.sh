# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
db_service='{dbService}'
. ./fail.sh
. ./compose.sh
find_container() {
  place=$(compose ps -q "$db_service" | xargs -I@ docker ps --format '{{.Names}}' \
    -f id=@ -f label=com.docker.compose.oneoff=False)
  [ -n "$place" ] || fail "The service $db_service is not running."
}
connect() { # as a superuser, which POSTGRES_USER need not be
  find_container
  role=$(docker exec "$place" sh -c 'psql -XAt -U "${POSTGRES_USER:-postgres}" -d postgres -c "
    SELECT rolname FROM pg_roles WHERE rolcanlogin AND (rolsuper OR rolname = current_user)
    ORDER BY rolsuper DESC, oid LIMIT 1"')
  case $role in *[!A-Za-z0-9_.-]*) fail 'The name of the superuser is not a plain word.' ;; esac
  as_postgres="docker exec -i -e PGUSER=$role $place"
}
pg() { $as_postgres "$@"; }
sql() { pg psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=terse "$@"; }
