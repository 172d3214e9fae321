-- A view reads tables with its owner's privileges and policies, but calls functions with its reader's.
-- STRICT prevents inlining, which would require every reader of the view to have SELECT on the table.
CREATE OR REPLACE FUNCTION {schema}.visible_events() RETURNS SETOF {schema}.events
LANGUAGE sql STABLE STRICT ROWS 1 AS 'SELECT * FROM {schema}.events';
IF has_row_security THEN
  -- Readers need that privilege anyway, and inlining lets their queries use indexes.
  ALTER FUNCTION {schema}.visible_events() CALLED ON NULL INPUT;
END IF;

-- A query runs only one branch, so the view also obeys row security that is enabled later. The option
-- security_invoker would lock out readers without SELECT on both tables. The condition is outside the
-- union, because the planner cannot use an index for ORDER BY or a join in a branch with a WHERE clause.
-- OFFSET 0 keeps the function's scan in a subquery, without which a join would read the whole table.
EXECUTE format($view$ CREATE OR REPLACE VIEW {schema}.events_json AS
  SELECT e.position, e.stream, e.revision, e.type, e.created, e.id, e.tags,
    {schema}.as_jsonb(e.data) AS data, {schema}.as_jsonb(e.metadata) AS metadata,
    coalesce(e.revision < l.truncate_before, false) AS deleted
  FROM (SELECT *, false AS as_reader FROM {schema}.events
      UNION ALL SELECT *, true FROM (SELECT * FROM {schema}.visible_events() %s) visible) e
    LEFT JOIN {schema}.stream_limits l ON l.stream = e.stream
  WHERE e.as_reader = row_security_active('{schema}.events'::regclass)
$view$, CASE WHEN NOT has_row_security THEN 'OFFSET 0' END);
IF view_options <> '' THEN
  EXECUTE format('ALTER VIEW {schema}.events_json SET (%s)', view_options);
END IF;

-- A new view gets the readers of the table, and no others from default privileges.
IF NOT had_view THEN
  FOR role_name IN SELECT {grantee} FROM pg_class, aclexplode(relacl)
      WHERE oid = '{schema}.events_json'::regclass AND grantee <> relowner LOOP
    EXECUTE 'REVOKE ALL ON {schema}.events_json FROM ' || role_name;
  END LOOP;
  FOR role_name IN SELECT {grantee} FROM pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner)))
      WHERE oid = '{schema}.events'::regclass AND privilege_type = 'SELECT' LOOP
    EXECUTE 'GRANT SELECT ON {schema}.events_json TO ' || role_name;
  END LOOP;
END IF;

-- PostgreSQL 13 and 14 have no views with the reader's privileges, so there an administrator decides
-- who reads a secured table through a view. Grants that are made after this upgrade stay.
IF has_row_security AND old_version < 3 AND current_setting('server_version_num')::integer < 150000 THEN
  FOR role_name IN SELECT {grantee} FROM pg_class v, aclexplode(v.relacl)
      WHERE v.oid = '{schema}.events_json'::regclass AND privilege_type = 'SELECT' AND NOT is_grantable
        AND grantor = v.relowner AND grantee <> v.relowner
        AND grantee IN (SELECT a.grantee FROM pg_class t, aclexplode(t.relacl) a
          WHERE t.oid = '{schema}.events'::regclass AND a.privilege_type = 'SELECT' AND a.grantee <> t.relowner) LOOP
    EXECUTE 'REVOKE SELECT ON {schema}.events_json FROM ' || role_name;
    RAISE WARNING 'revoked SELECT on {schema}.events_json from %, because the table events has row-level security',
      role_name USING HINT = 'Grant it again if the role needs the view.';
  END LOOP;
END IF;
