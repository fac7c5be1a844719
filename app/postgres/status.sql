-- Needs PostgreSQL 12 and locks no user table. Newer columns are read through to_jsonb().
-- A query's values and comments never leave the server, and settings are named one by one: both can hold secrets.
-- Each part gives one object. If it fails or gives no row, only that part is unknown. The first one is required.

-- part: server
SELECT json_build_object(
  'version', split_part(current_setting('server_version'), ' ', 1),
  'monitor', pg_has_role('pg_monitor', 'usage'),
  'started', extract(epoch FROM pg_postmaster_start_time()),
  'now', round(extract(epoch FROM now())),
  'replica', pg_is_in_recovery(),
  'address', host(inet_server_addr()),
  'port', current_setting('port')::int,
  'manager', (SELECT min(name) FROM (VALUES
    ('CloudNativePG', 'cnpg.config_sha256'), ('Amazon RDS', 'rds.extensions'), ('Azure', 'azure.extensions'),
    ('Cloud SQL', 'cloudsql.iam_authentication'), ('AlloyDB', 'alloydb.iam_authentication')) marks (name, setting)
    WHERE current_setting(setting, true) IS NOT NULL),
  'settings', (SELECT json_object_agg(name, current_setting(name, true)) FROM unnest(ARRAY[
    'max_connections', 'superuser_reserved_connections', 'reserved_connections', 'default_transaction_read_only',
    'random_page_cost', 'shared_buffers', 'effective_cache_size', 'work_mem', 'maintenance_work_mem',
    'autovacuum_max_workers', 'autovacuum_vacuum_cost_limit', 'max_worker_processes', 'max_parallel_workers',
    'tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count',
    'hot_standby_feedback', 'synchronous_standby_names', 'rds.rds_superuser_reserved_connections']) name),
  'walLimit', pg_size_bytes(current_setting('max_wal_size')),
  'readable', (SELECT json_agg(name) FROM unnest(ARRAY['db_lock', 'db_migrations', 'clusterdiscovery', 'batched_background_migrations']) name
               WHERE NOT pg_is_in_recovery() AND has_table_privilege(to_regclass(name), 'select'))
)

-- part: origin
SELECT json_build_object('system', (pg_control_system()).system_identifier::text)

-- part: replication
-- Aurora replicates its storage, and raises errors for these functions.
WITH wal AS (
  SELECT pg_is_in_recovery() AS replica,
         CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS lsn
  WHERE to_regproc('aurora_version') IS NULL
)
SELECT json_build_object(
  'position', lsn - '0/0',
  'timeline', CASE WHEN replica THEN (SELECT to_hex(received_tli) FROM pg_stat_wal_receiver)
                   ELSE left(pg_walfile_name(lsn), 8) END,
  'lacksSynchronous', CASE WHEN NOT replica AND current_setting('synchronous_standby_names') <> ''
                            AND current_setting('synchronous_commit') NOT IN ('off', 'local') THEN
    (SELECT count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')) <
    coalesce(substring(current_setting('synchronous_standby_names') FROM '^[^"(0-9]*([0-9]+) *[(]')::numeric, 1) END,
  'paused', CASE WHEN replica THEN pg_is_wal_replay_paused() END,
  'applyDelay', CASE WHEN replica THEN extract(epoch FROM current_setting('recovery_min_apply_delay')::interval) END,
  'replayAge', round(extract(epoch FROM now() - pg_last_xact_replay_timestamp())),
  'receiver', (SELECT status FROM pg_stat_wal_receiver),
  'source', (SELECT json_build_object('host', sender_host, 'port', sender_port) FROM pg_stat_wal_receiver),
  'senders', (SELECT json_agg(s) FROM (
    SELECT host(client_addr) AS address, usename AS "user", application_name AS application, replay_lsn - '0/0' AS position,
           round(extract(epoch FROM replay_lag)) AS seconds
    FROM pg_stat_replication r WHERE replay_lsn IS NOT NULL
      AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = r.pid AND slot_type = 'logical')) s)
) FROM wal

-- part: slots
SELECT json_build_object('slots', json_agg(s)) FROM (
  SELECT slot_name AS name, active, slot_type = 'logical' AS logical, to_jsonb(r) ->> 'wal_status' AS status,
         CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn AS bytes
  FROM pg_replication_slots r) s

-- part: connections
WITH clients AS (SELECT * FROM pg_stat_activity WHERE backend_type = 'client backend')
SELECT json_build_object(
  'connections', count(*),
  'clients', (SELECT json_object_agg(address, count) FROM (
    SELECT coalesce(host(client_addr), 'localhost') AS address, count(*) FROM clients
    GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 3) c),
  'writers', count(backend_xid) FILTER (WHERE datname = current_database()),
  'patroni', bool_or(application_name ~ '^Patroni( |$)')
) FROM clients

-- part: limits
-- The product's role is taken to be the one with the most sessions in its database, monitoring aside.
WITH clients AS (SELECT usesysid, datname = current_database() AS ours FROM pg_stat_activity WHERE backend_type = 'client backend')
SELECT json_build_object('limits', json_build_object(
  'database', (SELECT json_build_object('most', datconnlimit, 'used', (SELECT count(*) FROM clients WHERE ours))
               FROM pg_database WHERE datname = current_database() AND datconnlimit >= 0),
  'role', (SELECT CASE WHEN rolconnlimit >= 0 AND NOT rolsuper
                       THEN json_build_object('user', rolname, 'most', rolconnlimit, 'used', count(*)) END
           FROM clients JOIN pg_roles ON oid = usesysid WHERE rolsuper OR NOT pg_has_role(oid, 'pg_monitor', 'usage')
           GROUP BY rolname, rolconnlimit, rolsuper HAVING bool_or(ours) AND current_database() <> 'postgres'
           ORDER BY count(*) FILTER (WHERE ours) DESC, rolsuper, rolname LIMIT 1)))

-- part: locks
WITH activity AS MATERIALIZED (
  SELECT pid, usename AS "user", application_name AS application, host(client_addr) AS address, state,
         upper(substring(query FROM '(?i)\m(?:(?:create|alter|drop) (?:unique )?(?:table|index)|select|insert|update|delete|lock|vacuum|copy|truncate|reindex)\M')) AS statement,
         round(extract(epoch FROM now() - xact_start)) AS seconds,
         CASE WHEN wait_event_type = 'Lock' OR wait_event = 'SyncRep' THEN coalesce(extract(epoch FROM now() - query_start), 0) END AS waited,
         wait_event = 'SyncRep' AS commits,
         backend_type = 'client backend' AS client,
         nullif(backend_type, 'client backend') AS process,
         nullif(datname, current_database()) AS database
  FROM pg_stat_activity
), waits AS MATERIALIZED (
  -- A replica's replay is only a link in a chain, with a wait of 0. pg_blocking_pids() does not know it.
  -- Nor is a wait in another database more than a link.
  SELECT pid, commits, "table", longest.database IS NOT NULL AS elsewhere, round(least(locked, waited)::numeric, 1) AS seconds,
         CASE WHEN process = 'startup' THEN ARRAY(
           SELECT DISTINCT h.pid FROM pg_locks w JOIN pg_locks h USING (database, relation)
           WHERE w.pid = longest.pid AND NOT w.granted AND h.granted AND h.pid <> w.pid)
         ELSE pg_blocking_pids(pid) END AS blockers
  FROM (SELECT * FROM activity WHERE waited IS NOT NULL ORDER BY database IS NOT NULL, waited DESC LIMIT 50) longest
  LEFT JOIN (SELECT pid, extract(epoch FROM now() - (to_jsonb(l) ->> 'waitstart')::timestamptz) AS locked,
                      CASE WHEN database = (SELECT oid FROM pg_database WHERE datname = current_database())
                           THEN relation::regclass::text END AS "table"
             FROM pg_locks l WHERE NOT granted) locks USING (pid)
)
SELECT json_build_object(
  'waits', (SELECT json_agg(waits) FROM waits),
  'sessions', (SELECT json_agg(s) FROM (
    SELECT pid, "user", application, address, state, statement, seconds, client, process, database, waited IS NOT NULL AS waiting FROM activity
    WHERE pid IN (SELECT unnest(blockers) FROM waits)
       OR pid IN (SELECT pid FROM activity WHERE client AND database IS NULL AND seconds > 0 ORDER BY seconds DESC LIMIT 3)
       OR application = 'pg_dump' AND database IS NULL
    ORDER BY waiting, seconds DESC NULLS LAST LIMIT 60) s)
)

-- part: statements
-- Only names, parameters and operators are kept. The text ends at the first token whose end is in doubt: a dollar quote,
-- a nested comment, a string with a backslash before a quote, or whatever track_activity_query_size has cut off.
SELECT json_build_object('statements', json_agg(s)) FROM (
  SELECT text, sum(count) AS count, round(extract(epoch FROM now() - min(began))::numeric, 1) AS seconds
  FROM (SELECT left(query, 2000) AS query, count(*), min(query_start) AS began FROM pg_stat_activity
        WHERE datname = current_database() AND backend_type = 'client backend' AND state = 'active'
          AND query_start < now() - interval '1 s' GROUP BY 1 ORDER BY 2 DESC, 3 LIMIT 10) running,
  LATERAL (
    SELECT string_agg(CASE WHEN token ~ '^([[:space:]]|--|/[*])' THEN ' ' WHEN token ~ '^[0-9'']' THEN '?' ELSE token END,
                      '' ORDER BY place) FILTER (WHERE sure) || CASE WHEN bool_and(sure) THEN '' ELSE '...' END AS masked
    FROM (SELECT token[1], place, bool_and(token[1] NOT IN (chr(39), '"', '$', '/*')) OVER (ORDER BY place) AS sure
          FROM regexp_matches(query, $re$\s+|[A-Za-z_][A-Za-z_0-9]*|"[^"]*"|[$][0-9]+|[0-9][\w.]*|'(?:[^'\\]|\\[^'])*'|--[^\n\r]*|/\*(?:(?!/\*|\*/).)*\*/|/\*|.$re$, 'g')
               WITH ORDINALITY matches (token, place)) tokens) masking,
  -- Long lists of columns would crowd out the tables and conditions.
  LATERAL (SELECT left(trim(regexp_replace(regexp_replace(masked, ' +', ' ', 'g'), '(, ?[[:alnum:]_.$?"]+){3,}', ', ...', 'g')), 300) AS text) shortening
  WHERE text <> '' GROUP BY text ORDER BY 2 DESC, 3 DESC LIMIT 3) s

-- part: indexes
SELECT json_build_object(
  'builds', (SELECT json_agg(b) FROM (
    SELECT relid::regclass::text AS "table", phase FROM pg_stat_progress_create_index
    WHERE datname = current_database()) b),
  'invalid', (SELECT json_agg(name) FROM (
    SELECT indexrelid::regclass::text AS name FROM pg_index JOIN pg_class ON oid = indexrelid
    WHERE NOT indisvalid AND relkind = 'i' AND NOT pg_is_in_recovery()
      AND NOT EXISTS (SELECT FROM pg_stat_progress_create_index WHERE relid = indrelid) ORDER BY 1 LIMIT 20) i)
)

-- part: wraparound
SELECT json_build_object('age', max(greatest(age(datfrozenxid), mxid_age(datminmxid)))) FROM pg_database

-- part: tables
SELECT json_build_object(
  'rows', (SELECT json_object_agg(relname, reltuples::bigint) FROM (
    SELECT relname, reltuples FROM pg_class
    WHERE relkind = 'r' AND reltuples >= 0 AND relnamespace <> 'pg_catalog'::regnamespace AND pg_table_is_visible(oid)
    ORDER BY reltuples DESC, relname LIMIT 40) t),
  'posts', (SELECT json_build_object('dead', n_dead_tup,
                                     'days', extract(day FROM now() - coalesce(greatest(last_vacuum, last_autovacuum), pg_postmaster_start_time())))
            FROM pg_stat_user_tables WHERE relid = to_regclass('posts'))
)

-- table: db_lock
SELECT json_build_object('lockExpires', coalesce(max(expireat), 0)) FROM db_lock WHERE id = 'mm-lock-key'

-- table: db_migrations
SELECT json_build_object('migration', (
  SELECT version || ' ' || name FROM db_migrations ORDER BY age(xmin), version DESC LIMIT 1),
  'applied', (SELECT json_agg(version) FROM (SELECT version FROM db_migrations ORDER BY 1 DESC LIMIT 2000) m),
  'highest', (SELECT name FROM db_migrations ORDER BY version DESC LIMIT 1))

-- table: clusterdiscovery
SELECT json_build_object('discovery', coalesce(json_agg(d), '[]')) FROM (
  SELECT hostname, round(extract(epoch FROM now()) - lastpingat / 1000) AS seconds
  FROM clusterdiscovery ORDER BY 2 LIMIT 200) d

-- table: batched_background_migrations
-- GitLab's: 0 paused, 1 active, 3 finished, 4 failed, 5 finalizing, 6 finalized. A database for CI has its own.
SELECT json_build_object('background', coalesce(json_agg(m), '[]'),
                         'split', EXISTS (SELECT FROM pg_database WHERE datname = current_database() || '_ci')) FROM (
  SELECT job_class_name, table_name, CASE status WHEN 0 THEN 'paused' WHEN 4 THEN 'failed' ELSE 'active' END AS status
  FROM batched_background_migrations b WHERE status NOT IN (3, 6) ORDER BY b.status NOT IN (0, 4), id LIMIT 200) m
