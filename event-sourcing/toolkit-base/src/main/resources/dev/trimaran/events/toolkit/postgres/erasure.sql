-- Erasing an event empties its data and marks its metadata. The row keeps its position, revision,
-- ID, type and tags, on which conditions and retries rest.

CREATE OR REPLACE FUNCTION {schema}.subject_of(metadata bytea) RETURNS text LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN CASE WHEN position('"$subject"' IN metadata) > 0 THEN {schema}.as_jsonb(metadata) ->> '$subject' END;
END $fn$;

-- Returns the entry in event_tags that lists a subject's events until they are erased. An index or a
-- table of its own would make the migration block writers, or need further grants.
CREATE OR REPLACE FUNCTION {schema}.subject_tag(subject text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $fn$
BEGIN
  RETURN chr(1) || '$subject:' || subject;
END $fn$;

-- Returns whether an event is a snapshot of the toolkit whose last event is gone, and that nothing
-- needs: it was replaced, or its stream was deleted. After a mere truncation, it is the only copy.
CREATE OR REPLACE FUNCTION {schema}.is_stale_snapshot(event {schema}.events)
RETURNS boolean LANGUAGE plpgsql STABLE AS $fn$
DECLARE
  last_covered bigint;
  limits_stream text;
BEGIN
  IF event.type <> 'Snapshot' OR event.stream NOT LIKE 'snapshot-%' THEN RETURN false; END IF;
  -- Releases before 0.6.0 have the position only in the data, whose state may be JSON that PostgreSQL
  -- cannot parse. The state comes first, so the last such field is the snapshot's own.
  last_covered := coalesce(
    substring({schema}.as_jsonb(event.metadata) #>> '{snapshot,position}' FROM '^[0-9]{1,18}$'),
    substring(encode(event.data, 'escape') FROM '"position":([0-9]{1,18})(?:,[^{}]*)?[}]$'));
  IF last_covered IS NULL OR EXISTS (SELECT FROM {schema}.events e WHERE e.position = last_covered
      AND e.revision >= coalesce((SELECT truncate_before FROM {schema}.stream_limits WHERE stream = e.stream), 0))
  THEN RETURN false; END IF;
  limits_stream := '$$' || substring(event.stream FROM '^snapshot-[^-]*-(.*)$');
  RETURN event.revision <= {schema}.last_hidden(event.stream) OR EXISTS (
    SELECT FROM {schema}.events e WHERE e.stream = limits_stream AND CASE WHEN e.position > last_covered
      THEN {schema}.as_jsonb(e.data) ->> '$tb' = '9223372036854775807' END);
END $fn$;

-- Indexes a new event by its subject. Fails if it copies data that was erased after it had been read.
CREATE OR REPLACE FUNCTION {schema}.make_erasable(event {schema}.events) RETURNS void LANGUAGE plpgsql AS $fn$
DECLARE
  document jsonb := {schema}.as_jsonb(event.metadata);
  own_tag text := {schema}.subject_tag(document ->> '$subject');
BEGIN
  IF {schema}.is_stale_snapshot(event) THEN
    RAISE 'the events of the snapshot have been deleted';
  ELSIF event.stream LIKE '$%' OR position('"$subject"' IN event.metadata) = 0 THEN
    RETURN;
  ELSIF jsonb_typeof(document) = 'string' THEN
    RAISE 'metadata with a $subject must be valid jsonb; remove NUL characters and unpaired surrogates';
  ELSIF own_tag IS NULL THEN
    RETURN;
  ELSIF document -> '$derivedFrom' IS NOT NULL AND NOT EXISTS (SELECT FROM {schema}.event_tags t
      WHERE t.tag = own_tag AND t.position = (document ->> '$derivedFrom')::bigint) THEN
    RAISE 'the event is derived from data that has been erased';
  END IF;
  INSERT INTO {schema}.event_tags VALUES (event.position, own_tag);
END $fn$;

-- Records an erasure as a system event, so that an import repeats it at the same point of the log.
CREATE OR REPLACE FUNCTION {schema}.record_erasure(event_id uuid, event_type text, details jsonb)
RETURNS void LANGUAGE plpgsql AS $fn$
BEGIN
  INSERT INTO {schema}.events VALUES ({schema}.last_position() + 1,
    coalesce((SELECT revision + 1 FROM {schema}.events WHERE stream = '$erasures' ORDER BY revision DESC LIMIT 1), 0),
    date_trunc('milliseconds', clock_timestamp()), event_id, true, '$erasures', event_type, '{}',
    convert_to(details::text, 'UTF8'), '');
  PERFORM {schema}.resample();
END $fn$;

-- Erases a subject's events and snapshots, and returns whether it had any. The ID identifies a retry.
CREATE OR REPLACE FUNCTION {schema}.forget_subject(
  client_format integer, lock_timeout_ms text, request uuid, subject text)
RETURNS boolean LANGUAGE plpgsql
{plans} SET lock_timeout = 0 AS $fn$
DECLARE
  ignored interval := {schema}.lock_log(client_format, lock_timeout_ms);
  own_tag text := {schema}.subject_tag(subject);
  positions bigint[] := ARRAY(SELECT t.position FROM {schema}.event_tags t WHERE t.tag = own_tag);
  spaces bytea := decode('20090a0d', 'hex');
BEGIN
  IF EXISTS (SELECT FROM {schema}.events WHERE id = request) THEN RETURN true; END IF;
  IF positions = '{}' THEN RETURN false; END IF;
  UPDATE {schema}.events e SET data = '', metadata =
      overlay(btrim(metadata, spaces) PLACING ',"$shredded":true}' FROM length(btrim(metadata, spaces)))
    WHERE e.position = ANY (positions) AND {schema}.subject_of(metadata) = subject;
  DELETE FROM {schema}.event_tags t WHERE t.tag = own_tag;
  PERFORM {schema}.record_erasure(request, '$SubjectForgotten', jsonb_build_object('subject', subject));
  RETURN true;
END $fn$;

-- Returns the deleted and truncated events in a range of positions, and their snapshots, unless they
-- are erased. Workers read their own records by queries, and can skip only erased steps. No query
-- reads a snapshot of deadlines, and a replaced one may list the deadlines of an erased process.
CREATE OR REPLACE FUNCTION {schema}.find_deleted(low bigint, high bigint)
RETURNS bigint[] LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN ARRAY(SELECT e.position FROM {schema}.events e
    WHERE e.position BETWEEN low AND high AND (e.data <> '' OR e.metadata <> '{"$shredded":true}')
      AND NOT (e.stream ~ '^(process|handler):' AND e.type || '' ~ '^(Trimaran(?!Deadlines$)|ProcessProgress$)')
      AND (e.revision < (SELECT truncate_before FROM {schema}.stream_limits WHERE stream = e.stream)
        OR CASE WHEN e.type = 'Snapshot' THEN {schema}.is_stale_snapshot(e)
          WHEN e.type = 'TrimaranDeadlines' THEN e.revision <= {schema}.last_hidden(e.stream) END));
END $fn$;

-- Erases the result of find_deleted, including the metadata, and returns the number of events.
CREATE OR REPLACE FUNCTION {schema}.scavenge(client_format integer, lock_timeout_ms text, low bigint, high bigint)
RETURNS bigint LANGUAGE plpgsql
{plans} SET lock_timeout = 0 AS $fn$
DECLARE
  positions bigint[];
  erased record;
BEGIN
  IF {schema}.find_deleted(low, high) = '{}' THEN RETURN 0; END IF;
  PERFORM {schema}.lock_log(client_format, lock_timeout_ms);
  -- A change of a stream's metadata may have restored events meanwhile.
  positions := {schema}.find_deleted(low, high);
  FOR erased IN SELECT e.position, {schema}.subject_tag({schema}.subject_of(e.metadata)) AS tag
      FROM {schema}.events e WHERE e.position = ANY (positions) LOOP
    DELETE FROM {schema}.event_tags t WHERE t.tag = erased.tag AND t.position = erased.position;
  END LOOP;
  UPDATE {schema}.events e SET data = '', metadata = '{"$shredded":true}' WHERE e.position = ANY (positions);
  PERFORM {schema}.record_erasure(gen_random_uuid(), '$Scavenged', jsonb_build_object('from', low, 'to', high));
  RETURN cardinality(positions);
END $fn$;
