-- Trimaran event log, version {version} of the functions. This is one statement, so running applications
-- see either all old or all new functions. It changes no table, and never replaces a later version.
DO $migration$
DECLARE
  old_functions oid[] := ARRAY(SELECT oid FROM pg_proc WHERE pronamespace = '{schema}'::regnamespace);
  old_function_acl aclitem[] := (SELECT coalesce(proacl, acldefault('f', proowner)) FROM pg_proc
    WHERE oid = ANY (old_functions) AND proname = 'append_events');
  had_view boolean := to_regclass('{schema}.events_json') IS NOT NULL;
  grant_sql text;
BEGIN
PERFORM pg_advisory_xact_lock({lock});
IF ({installed}) > {version} THEN RETURN; END IF;

{functions}
CREATE OR REPLACE FUNCTION {schema}.functions_version() RETURNS integer LANGUAGE sql AS 'SELECT {version}';

-- A role that could append or read before needs the same privilege on the new objects.
FOR grant_sql IN
  SELECT format('GRANT %s TO %s', privilege, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
  FROM (
    SELECT 'EXECUTE ON FUNCTION ' || p.oid::regprocedure, a.grantee FROM pg_proc p, aclexplode(old_function_acl) a
      WHERE pronamespace = '{schema}'::regnamespace AND p.oid <> ALL (old_functions)
    UNION ALL
    SELECT 'SELECT ON {schema}.events_json', a.grantee
      FROM pg_class c, aclexplode(coalesce(relacl, acldefault('r', relowner))) a
      WHERE c.oid = '{schema}.events'::regclass AND privilege_type = 'SELECT' AND NOT had_view
  ) grants (privilege, grantee)
LOOP
  EXECUTE grant_sql;
END LOOP;
END $migration$;
