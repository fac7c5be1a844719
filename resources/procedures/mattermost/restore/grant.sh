# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Refuses a backup from a newer Mattermost, and carries over the current database's rights and
# settings. It can be run again.
database='{dbName}'
restored='{restoredDb}'
set -eu
. ./fail.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
migrations() { sql -d "$1" -c "SELECT name, version, '$2' FROM db_migrations" 2>/dev/null || :; }
own=$(migrations "$database" own)
# The later release has the first one that the other lacks. One whose number has no neighbour was
# ported back to older releases, and tells nothing.
first=$({ echo "$own"; migrations "$restored" saved; } | awk -F '|' '
  { n[$1]++; row[$1] = $0; number[$1] = $2; has[$2] = 1 }
  END { for (name in n) if (n[name] == 1 && (has[number[name] - 1] || has[number[name] + 1]))
    print row[name] }' | sort -t '|' -k 2,2n | head -n 1)
[ -z "$own" ] || [ "${first##*|}" != saved ] ||
  fail "The backup is from a later version of Mattermost: it has the migration ${first%%|*}." \
    'Upgrade this server first.'
grants=$(sql -d "$database" -v restored="$restored" <<'END'
SELECT format('SELECT %L WHERE to_regclass(%L) IS NOT NULL \gexec',
    format('GRANT %s ON %s TO %s', privilege_type, oid::regclass, grantee::regrole), oid::regclass)
  FROM pg_class, aclexplode(relacl) WHERE oid >= 16384 AND grantee NOT IN (0, relowner);
SELECT format('REVOKE ALL ON DATABASE %I FROM PUBLIC;', :'restored')
  FROM pg_database WHERE datname = current_database() AND datacl IS NOT NULL;
SELECT format('GRANT %s ON DATABASE %I TO %s;', privilege_type, :'restored',
    CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
  FROM pg_database, aclexplode(datacl) WHERE datname = current_database();
SELECT format('ALTER ROLE %s IN DATABASE %I SET %s = %s;',
    CASE setrole WHEN 0 THEN 'ALL' ELSE setrole::regrole::text END, :'restored', name,
    CASE WHEN name ~ '(search_path|_tablespaces|_libraries)$' -- these lists are quoted already
      THEN replace(value, '""', $$''$$) ELSE quote_literal(value) END)
  FROM pg_database AS own JOIN pg_db_role_setting ON setdatabase = own.oid,
    unnest(setconfig) AS setting, split_part(setting, '=', 1) AS name,
    substr(setting, length(name) + 2) AS value
  WHERE datname = current_database() AND name <> 'default_transaction_read_only';
END
)
printf '%s\n' "$grants" | sql -d "$restored"
