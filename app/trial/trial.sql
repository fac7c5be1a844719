-- SPDX-FileCopyrightText: 2026 The Rollcall authors
-- SPDX-License-Identifier: GPL-3.0-or-later
-- What trial.sh adds to the copy in order to measure. Its output is lines for TrialReader.
CREATE SCHEMA rollcall;
SET search_path = rollcall;

CREATE VIEW namespaces AS
SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|rollcall$)';

CREATE VIEW tables AS
SELECT oid, relname::text AS name, relkind, reloptions FROM pg_class
WHERE relkind IN ('r', 'p', 'm', 'v') AND relnamespace IN (TABLE namespaces);

CREATE VIEW restoring AS
SELECT CASE mode WHEN 'ShareLock' THEN 'indexing ' ELSE 'restoring ' END || name
FROM pg_locks JOIN tables ON oid = relation
WHERE mode = 'RowExclusiveLock' OR mode = 'ShareLock' AND pg_stat_get_tuples_inserted(oid) > 0 LIMIT 1;

-- The order of columns does not count. Nor do brackets and casts to text, which a dump and restore can move.
CREATE FUNCTION objects() RETURNS TABLE (object text, definition text) LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY
  SELECT label COLLATE "default", regexp_replace(body, '::(text|character varying)(\[\])?|[()]', '', 'g') COLLATE "default" FROM (
    SELECT CASE WHEN relkind IN ('m', 'v') THEN 'view ' ELSE 'table ' END || name,
           concat(reloptions, pg_get_viewdef(oid)) FROM rollcall.tables
    UNION ALL
    SELECT 'column ' || name || '.' || attname, concat(format_type(atttypid, atttypmod), attnotnull, pg_get_expr(adbin, adrelid))
    FROM rollcall.tables t JOIN pg_attribute ON attrelid = t.oid AND attnum > 0 AND NOT attisdropped
    LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    UNION ALL
    SELECT 'index ' || indexrelid::regclass, concat(pg_get_indexdef(indexrelid), indisvalid)
    FROM pg_index JOIN rollcall.tables t ON t.oid = indrelid
    UNION ALL
    SELECT 'constraint ' || conname, pg_get_constraintdef(oid) FROM pg_constraint
    WHERE connamespace IN (TABLE rollcall.namespaces) AND contype <> 'n'
    UNION ALL
    SELECT 'type ' || enumtypid::regtype, string_agg(enumlabel, ',' ORDER BY enumsortorder) FROM pg_enum GROUP BY enumtypid
    UNION ALL
    SELECT 'function ' || proname, prosrc FROM pg_proc WHERE pronamespace IN (TABLE rollcall.namespaces)
    UNION ALL
    SELECT 'trigger ' || tgname, pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
    UNION ALL
    SELECT 'sequence ' || seqrelid::regclass, '' FROM pg_sequence
    UNION ALL
    SELECT 'migration ' || name, '' FROM db_migrations -- `db downgrade` also succeeds if it skips one
  ) found (label, body);
END $$;

CREATE UNLOGGED TABLE old_objects (object text, definition text);
CREATE UNLOGGED TABLE old_tables (id oid, name text, since timestamptz DEFAULT clock_timestamp());
CREATE UNLOGGED TABLE applied (version bigint, name text, began timestamptz, at timestamptz, transaction text);
CREATE UNLOGGED TABLE held (transaction text, name text, reads boolean, at timestamptz DEFAULT clock_timestamp());

-- Nobody waits for a table that the upgrade adds. One that it drops and makes again is known by its name.
CREATE VIEW blocking AS
SELECT virtualtransaction, old.name, mode = 'AccessExclusiveLock' AS reads
FROM pg_locks LEFT JOIN pg_class c ON c.oid = relation JOIN old_tables old ON id = relation OR old.name = relname
WHERE locktype = 'relation' AND granted
  AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock');

CREATE PROCEDURE sample() LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO rollcall.held TABLE rollcall.blocking EXCEPT SELECT transaction, name, reads FROM rollcall.held;
END $$;

-- A migration writes its row at the end of its own transaction, while it still holds all its locks. One that runs
-- outside a transaction, or fails, is only seen by the samples in between.
CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  CALL rollcall.sample();
  INSERT INTO rollcall.applied
  SELECT NEW.version, NEW.name,
         CASE WHEN now() < statement_timestamp() THEN now() ELSE greatest(
           (SELECT max(at) FROM rollcall.applied), (SELECT backend_start FROM pg_stat_get_activity(pid))) END,
         clock_timestamp(), CASE WHEN now() < statement_timestamp() THEN virtualtransaction END
  FROM pg_locks WHERE pid = pg_backend_pid() LIMIT 1;
  RETURN NULL;
END $$;

-- Null unless the backup is Mattermost's. Its tables need not be in the schema `public`.
CREATE FUNCTION prepare() RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  home text := (SELECT min(schemaname::text) FROM pg_tables a JOIN pg_tables b USING (schemaname)
                WHERE a.tablename = 'db_migrations' AND b.tablename = 'posts');
BEGIN
  IF home IS NULL THEN RETURN NULL; END IF;
  EXECUTE format('ALTER ROLE trial SET search_path = %1$I, public; SET search_path = %1$I, public', home);
  CREATE TRIGGER rollcall AFTER INSERT ON db_migrations FOR EACH ROW EXECUTE PROCEDURE rollcall.record();
  INSERT INTO rollcall.old_objects SELECT * FROM rollcall.objects();
  INSERT INTO rollcall.old_tables SELECT oid, name FROM rollcall.tables WHERE name NOT IN ('db_migrations', 'db_lock');
  RETURN (SELECT 'restored '::text || jsonb_build_object(
            'version', version, 'name', name, 'count', count(*) OVER (),
            'bytes', pg_database_size(current_database()),
            'posts', (SELECT greatest(reltuples, 0)::bigint FROM pg_class WHERE oid = 'posts'::regclass))
          FROM db_migrations ORDER BY version DESC LIMIT 1);
END $$;

-- The last line has no name. It is what came after the last migration that succeeded.
CREATE VIEW report AS
SELECT 'migration '::text || jsonb_build_object(
  'version', version, 'name', name, 'ok', name <> '', 'sampled', transaction IS NULL,
  'seconds', round(greatest(extract(epoch FROM at - began), 0)::numeric, 3),
  'locks', ARRAY(SELECT jsonb_build_object('table', h.name, 'blocks', CASE WHEN bool_or(reads) THEN 'reads' ELSE 'writes' END)
                 FROM held h
                 WHERE coalesce(h.transaction = m.transaction, h.at BETWEEN m.began AND m.at
                                AND NOT EXISTS (SELECT FROM applied a WHERE a.transaction = h.transaction))
                 GROUP BY h.name ORDER BY h.name))
FROM (TABLE applied UNION ALL
      SELECT 0, '', coalesce(max(at), (SELECT max(since) FROM old_tables)), now(), NULL FROM applied) m
ORDER BY at;

CREATE VIEW differences AS
SELECT DISTINCT 'difference ' || object FROM old_objects old FULL JOIN objects() new USING (object, definition)
WHERE old.object IS NULL OR new.object IS NULL ORDER BY 1 DESC;
