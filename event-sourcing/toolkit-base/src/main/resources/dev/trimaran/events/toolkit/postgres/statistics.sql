-- ANALYZE copies whole values into pg_statistic, where an erasure does not reach them. A statistics
-- target of 0 stops that, but would keep the existing samples forever, so they must be removed too.
DECLARE
  c record;
  alter_column text;
  old_timeout text := current_setting('lock_timeout');
BEGIN
  IF EXISTS ({sampled}) THEN
    -- This lock excludes ANALYZE, but no reader or writer. Autovacuum yields after one second.
    SET LOCAL lock_timeout = '2s';
    LOCK {schema}.events, {schema}.event_tags IN SHARE UPDATE EXCLUSIVE MODE;
  END IF;
  SET LOCAL lock_timeout = '200ms';
  FOR c IN {sampled} LOOP
    alter_column := format('ALTER TABLE %s ALTER %I ', c.attrelid::regclass, c.attname);
    BEGIN
      EXECUTE alter_column || 'SET STATISTICS 0';
      -- Row security hides a table's samples from pg_stats.
      CONTINUE WHEN NOT c.has_samples AND NOT row_security_active(c.attrelid);
      IF has_table_privilege('pg_statistic', 'DELETE') THEN
        DELETE FROM pg_statistic WHERE starelid = c.attrelid AND staattnum = c.attnum;
        CONTINUE;
      END IF;
      -- An owner can remove samples by setting the column's type. That rewrites no row, but it would
      -- build the user's indexes and check the user's constraints again, while writers wait.
      IF EXISTS (SELECT FROM pg_depend d
          WHERE refclassid = 'pg_class'::regclass AND refobjid = c.attrelid AND refobjsubid = c.attnum
            AND NOT EXISTS (SELECT FROM pg_constraint k
              WHERE k.tableoid = d.classid AND k.oid = d.objid AND contype IN ('p', 'n'))) THEN
        RAISE 'a view, policy or other object depends on the column';
      END IF;
      EXECUTE alter_column || CASE c.attname WHEN 'tag' THEN 'TYPE text COLLATE "C"' ELSE 'TYPE bytea' END;
      -- Setting the type resets the storage mode and the compression method.
      EXECUTE alter_column || 'SET STORAGE ' || CASE c.attstorage
        WHEN 'p' THEN 'PLAIN' WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' ELSE 'EXTENDED' END;
      IF c.compression <> '' THEN
        EXECUTE alter_column || 'SET COMPRESSION ' || CASE c.compression WHEN 'l' THEN 'lz4' ELSE 'pglz' END;
      END IF;
    EXCEPTION WHEN OTHERS THEN
      RAISE WARNING 'cannot remove the samples of %.% from pg_stats: %', c.attrelid::regclass, c.attname, SQLERRM;
      -- The smallest target keeps at most three values, and makes resample() cheap.
      EXECUTE alter_column || 'SET STATISTICS 1';
    END;
  END LOOP;
  PERFORM {schema}.resample();
  PERFORM set_config('lock_timeout', old_timeout, true);
EXCEPTION WHEN lock_not_available OR insufficient_privilege THEN
  RAISE WARNING 'cannot remove the samples of events from pg_stats: %', SQLERRM;
END;
