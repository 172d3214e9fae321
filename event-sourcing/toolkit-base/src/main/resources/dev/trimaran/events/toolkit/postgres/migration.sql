-- Trimaran event log, version {version} of the functions. This is one statement, so running applications
-- see either all old or all new functions. It changes no row, and never replaces a later version.
DO $migration$
DECLARE
  old_version integer;
  old_functions oid[];
  had_view boolean;
  view_options text;
  has_row_security boolean;
  added record;
  role_name text;
BEGIN
PERFORM pg_advisory_xact_lock({lock});
old_version := ({installed});
IF old_version > {version} THEN RETURN; END IF;
old_functions := ARRAY(SELECT oid FROM pg_proc WHERE pronamespace = '{schema}'::regnamespace);
has_row_security := (SELECT relrowsecurity FROM pg_class WHERE oid = '{schema}.events'::regclass);
SELECT array_to_string(reloptions, ',') INTO view_options FROM pg_class
  WHERE relnamespace = '{schema}'::regnamespace AND relname = 'events_json';
had_view := FOUND;

{functions}
CREATE OR REPLACE FUNCTION {schema}.functions_version() RETURNS integer LANGUAGE sql AS 'SELECT {version}';

-- Replaces the samples that the migration could not remove from pg_stats. Only an owner can do that.
CREATE OR REPLACE FUNCTION {schema}.resample() RETURNS void LANGUAGE plpgsql AS $fn$
DECLARE
  c record;
BEGIN
  FOR c IN SELECT attrelid, attname FROM pg_attribute
      WHERE attrelid IN ('{schema}.events'::regclass, '{schema}.event_tags'::regclass) AND attstattarget = 1 LOOP
    EXECUTE format('ANALYZE (SKIP_LOCKED) %s (%I)', c.attrelid::regclass, c.attname);
  END LOOP;
END $fn$;

-- The next block alters columns that no view may use. A placeholder keeps the grants and dependent views.
CREATE OR REPLACE VIEW {schema}.events_json AS
  SELECT e.position, e.stream, e.revision, e.type, e.created, e.id, e.tags,
    NULL::jsonb AS data, NULL::jsonb AS metadata, false AS deleted FROM {schema}.events e;

{statistics}
{view}
-- A role that could append, or read the view, needs the same privilege on the new functions. No function
-- is SECURITY DEFINER, so none lets a role do more than its privileges on the tables allow.
FOR added IN SELECT p.oid::regprocedure AS name, coalesce(model.proacl, acldefault('f', model.proowner)) AS acl
    FROM pg_proc p JOIN pg_proc model ON model.oid = ANY (old_functions)
      AND (model.proname = 'append_events' OR (model.proname = 'as_jsonb' AND p.proname = 'visible_events'))
    WHERE p.pronamespace = '{schema}'::regnamespace AND p.oid <> ALL (old_functions) LOOP
  FOR role_name IN SELECT {grantee} FROM aclexplode(added.acl) LOOP
    EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %s', added.name, role_name);
  END LOOP;
END LOOP;
END $migration$;
