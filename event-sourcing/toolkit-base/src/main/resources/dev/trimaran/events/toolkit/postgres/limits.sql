-- Queues the events that a stream's $maxCount now hides, and removes some that have been hidden for
-- the retention time. It takes more from the queue than it adds, so the queue cannot fall behind.
CREATE OR REPLACE FUNCTION {schema}.hide_events(name text, at_position bigint, retention interval)
RETURNS void LANGUAGE plpgsql AS $fn$
DECLARE
  due record;
  hidden bigint;
  removed record;
BEGIN
  hidden := {schema}.last_hidden(name);
  IF hidden >= 0 THEN
    INSERT INTO {schema}.hidden_events VALUES (at_position, clock_timestamp(), hidden, name);
  END IF;
  FOR due IN SELECT * FROM {schema}.hidden_events h ORDER BY h.position LIMIT 16 LOOP
    EXIT WHEN due.since + retention > clock_timestamp();
    -- The limit may have been raised since.
    hidden := least(due.revision, {schema}.last_hidden(due.stream));
    FOR removed IN DELETE FROM {schema}.events e WHERE e.stream = due.stream AND e.revision <= least(hidden,
        (SELECT revision + 9999 FROM {schema}.events WHERE stream = due.stream ORDER BY revision LIMIT 1))
        RETURNING e.position, e.tags || {schema}.subject_tag({schema}.subject_of(e.metadata)) AS tags LOOP
      DELETE FROM {schema}.event_tags t WHERE t.tag = ANY (removed.tags) AND t.position = removed.position;
    END LOOP;
    EXIT WHEN EXISTS (SELECT FROM {schema}.events WHERE stream = due.stream AND revision <= hidden);
    DELETE FROM {schema}.hidden_events h WHERE h.position = due.position;
  END LOOP;
END $fn$;

CREATE OR REPLACE FUNCTION {schema}.last_hidden(name text) RETURNS bigint LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN coalesce((SELECT revision FROM {schema}.events WHERE stream = name ORDER BY revision DESC LIMIT 1)
    - (SELECT max_count FROM {schema}.stream_limits WHERE stream = name), -1);
END $fn$;

-- Updates the limits after a write to a stream that has limits, or to a metadata stream.
-- Head is the last position of the log. It advances if the write revives a deleted stream.
CREATE OR REPLACE FUNCTION {schema}.apply_limits(
  name text, first_revision bigint, last_position bigint, last_data bytea, retention interval,
  INOUT head bigint)
LANGUAGE plpgsql AS $fn$
DECLARE
  document json;
  tb bigint;
  latest {schema}.events;
  -- The end of the stream's deleted events, if a new document must record it.
  deleted_before bigint;
  truncated_from constant text := '^[{]"truncatedFrom":([0-9]{1,18})[}]$';
BEGIN
  IF name LIKE '$%' THEN
    SELECT * INTO latest FROM {schema}.events WHERE stream = name AND revision = first_revision - 1;
    name := substr(name, 3);
    document := convert_from(last_data, 'UTF8');
    tb := coalesce(document ->> '$tb', '0');
    -- As in a cluster, metadata cannot lower $tb below the end of the deleted events.
    SELECT CASE
        WHEN l.deleted THEN (SELECT e.revision + 1 FROM {schema}.events e
          WHERE e.stream = name AND e.position + 0 < last_position ORDER BY e.revision DESC LIMIT 1)
        WHEN convert_from(latest.data, 'UTF8')::json ->> '$tb' = '9223372036854775807' THEN l.truncate_before
        ELSE least(l.truncate_before,
          coalesce(substring(encode(latest.metadata, 'escape') FROM truncated_from)::bigint, 0)) END
      INTO deleted_before FROM {schema}.stream_limits l WHERE l.stream = name;
    IF tb = 9223372036854775807 OR deleted_before <= least(tb, coalesce((
        SELECT substring(encode(e.metadata, 'escape') FROM truncated_from)::bigint
        FROM {schema}.events e WHERE e.position = last_position), 0)) THEN
      deleted_before := NULL;
    END IF;
    tb := greatest(tb, deleted_before);
    INSERT INTO {schema}.stream_limits
      VALUES (name, (document ->> '$maxCount')::bigint, tb, tb = 9223372036854775807)
      ON CONFLICT (stream) DO UPDATE
      SET max_count = excluded.max_count, truncate_before = tb, deleted = excluded.deleted;
  ELSE
    UPDATE {schema}.stream_limits SET deleted = false, truncate_before = first_revision
      WHERE stream = name AND deleted RETURNING first_revision, first_revision INTO tb, deleted_before;
  END IF;
  IF deleted_before IS NOT NULL THEN
    SELECT * INTO latest FROM {schema}.events WHERE stream = '$$' || name ORDER BY revision DESC LIMIT 1;
    -- As in a cluster, a new document records the revival. Otherwise, a client that edits the
    -- metadata would delete the stream again. A later document in the same append takes precedence.
    IF latest.position <= last_position THEN
      head := head + 1;
      document := convert_from(latest.data, 'UTF8');
      INSERT INTO {schema}.events
        SELECT head, latest.revision + 1, date_trunc('milliseconds', clock_timestamp()),
          gen_random_uuid(), true, latest.stream, latest.type, '{}',
          convert_to('{' || string_agg(to_json(key)::text || ':'
            || CASE key WHEN '$tb' THEN tb::text ELSE value::text END, ',') || '}', 'UTF8'),
          convert_to('{"truncatedFrom":' || deleted_before || '}', 'UTF8')
        FROM (SELECT * FROM json_each(document)
          UNION ALL SELECT '$tb', NULL WHERE document -> '$tb' IS NULL) fields;
    END IF;
  END IF;
  PERFORM {schema}.hide_events(name, last_position, retention);
END $fn$;

CREATE OR REPLACE FUNCTION {schema}.is_deleted(name text) RETURNS boolean LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN (SELECT deleted FROM {schema}.stream_limits WHERE stream = name) IS TRUE;
END $fn$;
