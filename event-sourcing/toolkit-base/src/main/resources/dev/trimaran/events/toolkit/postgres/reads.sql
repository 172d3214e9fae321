-- Plans must not depend on statistics, because a connection may keep a plan that it made for an
-- empty table. The entry points therefore disable all but index scans, and each statement is
-- written so that only one index can serve it. That is the purpose of the additions of zero, the
-- scalar subqueries and the concatenations with an empty string.

-- Returns the next n positions of a tag, a type, or the whole log if both are null.
-- The types and tags filter the events, unless they are empty.
CREATE OR REPLACE FUNCTION {schema}.scan_index(
  by_tag text, by_type text, any_type text[], all_tags text[], start bigint, forwards boolean, n integer)
RETURNS bigint[] LANGUAGE plpgsql STABLE AS $fn$
DECLARE
  unfiltered boolean := any_type = '{}' AND cardinality(all_tags) <= 1;
BEGIN
  IF by_tag IS NOT NULL AND forwards THEN
    RETURN ARRAY(SELECT t.position FROM {schema}.event_tags t
      WHERE t.tag = by_tag AND t.position >= start AND (unfiltered OR (
        SELECT e.tags @> all_tags AND (any_type = '{}' OR e.type = ANY (any_type))
        FROM {schema}.events e WHERE e.position = t.position))
      ORDER BY t.position LIMIT n);
  ELSIF by_tag IS NOT NULL THEN
    RETURN ARRAY(SELECT t.position FROM {schema}.event_tags t
      WHERE t.tag = by_tag AND t.position <= start AND (unfiltered OR (
        SELECT e.tags @> all_tags AND (any_type = '{}' OR e.type = ANY (any_type))
        FROM {schema}.events e WHERE e.position = t.position))
      ORDER BY t.position DESC LIMIT n);
  ELSIF by_type LIKE '$%' THEN
    RETURN '{}';
  ELSIF by_type IS NOT NULL AND forwards THEN
    RETURN ARRAY(SELECT e.position FROM {schema}.events e
      WHERE e.type = by_type AND e.position + 0 >= start AND e.tags @> all_tags
      ORDER BY e.position + 0 LIMIT n);
  ELSIF by_type IS NOT NULL THEN
    RETURN ARRAY(SELECT e.position FROM {schema}.events e
      WHERE e.type = by_type AND e.position + 0 <= start AND e.tags @> all_tags
      ORDER BY e.position + 0 DESC LIMIT n);
  ELSIF forwards THEN
    RETURN ARRAY(SELECT e.position FROM {schema}.events e
      WHERE e.position >= start AND e.type NOT LIKE '$%' ORDER BY e.position LIMIT n);
  END IF;
  RETURN ARRAY(SELECT e.position FROM {schema}.events e
    WHERE e.position <= start AND e.type NOT LIKE '$%' ORDER BY e.position DESC LIMIT n);
END $fn$;

-- Returns the tag whose index finds the events most cheaply, or null if the types' index does.
-- A term's density is estimated from the distance that its next 32 events span.
CREATE OR REPLACE FUNCTION {schema}.rarest_tag(types text[], tags text[], start bigint, forwards boolean)
RETURNS text LANGUAGE plpgsql STABLE AS $fn$
DECLARE
  term text;
  best text;
  best_span bigint := 0;
  span bigint;
  density float8 := 0;
BEGIN
  IF tags = '{}' OR cardinality(types) + cardinality(tags) = 1 THEN RETURN tags[1]; END IF;
  FOREACH term IN ARRAY tags LOOP
    span := abs(({schema}.scan_index(term, NULL, '{}', '{}', start, forwards, 32))[32] - start);
    IF span IS NULL THEN RETURN term; END IF;
    IF span > best_span THEN best := term; best_span := span; END IF;
  END LOOP;
  FOREACH term IN ARRAY types LOOP
    span := abs(({schema}.scan_index(NULL, term, '{}', '{}', start, forwards, 32))[32] - start);
    density := density + coalesce(1.0 / span, 0);
  END LOOP;
  RETURN CASE WHEN types = '{}' OR density * best_span >= 1 THEN best END;
END $fn$;

-- Finds up to n consecutive matches of a query, which is an array of [types, tags] pairs.
-- Each index scan has a limit, and matches beyond the first scan to reach its limit are omitted.
CREATE OR REPLACE FUNCTION {schema}.find_events(
  query jsonb, start bigint, forwards boolean, n integer, OUT positions bigint[], OUT complete boolean)
LANGUAGE plpgsql STABLE AS $fn$
DECLARE
  step integer := CASE WHEN forwards THEN 1 ELSE -1 END;
  types text[];
  tags text[];
  tag text;
  type text;
  scans text[];
  share integer;
  scanned bigint[];
  horizon bigint;
BEGIN
  FOR item IN 0 .. jsonb_array_length(query) - 1 LOOP
    types := ARRAY(SELECT jsonb_array_elements_text(query -> item -> 0));
    tags := ARRAY(SELECT jsonb_array_elements_text(query -> item -> 1));
    tag := {schema}.rarest_tag(types, tags, start, forwards);
    scans := CASE WHEN tag IS NULL AND types <> '{}' THEN types ELSE '{NULL}' END;
    share := least(n, greatest(256, 4 * n / (jsonb_array_length(query) * cardinality(scans))));
    FOREACH type IN ARRAY scans LOOP
      scanned := {schema}.scan_index(tag, type, types, tags, start, forwards, share);
      horizon := least(horizon, scanned[share] * step);
      positions := positions || scanned;
    END LOOP;
  END LOOP;
  positions := ARRAY(SELECT p FROM unnest(positions) p
    WHERE horizon IS NULL OR p * step <= horizon GROUP BY p ORDER BY p * step LIMIT n);
  complete := horizon IS NULL AND cardinality(positions) < n;
END $fn$;

-- Both read functions are STABLE, so all of their statements see one snapshot. The first row is a
-- header. Its position is the end of the log or stream. Its revision is the position or revision
-- of the final event in the direction of the read, or -1 if that event is not known.
-- A loop ends the page at its size, which is faster than a window function.
CREATE OR REPLACE FUNCTION {schema}.read_matching(query text, start bigint, forwards boolean, n integer, bytes bigint)
RETURNS SETOF {schema}.events LANGUAGE plpgsql STABLE
{plans} AS $fn$
DECLARE
  header {schema}.events;
  event {schema}.events;
  hits record;
BEGIN
  header.position := coalesce((SELECT e.position FROM {schema}.events e ORDER BY 1 DESC LIMIT 1), -1);
  IF forwards AND query = '[[[],[]]]' THEN
    header.revision := (SELECT e.position FROM {schema}.events e
      WHERE e.position >= start AND e.type NOT LIKE '$%' ORDER BY 1 DESC LIMIT 1);
    RETURN NEXT header;
    FOR event IN SELECT * FROM {schema}.events e
        WHERE e.position >= start AND e.type NOT LIKE '$%' ORDER BY 1 LIMIT n LOOP
      RETURN NEXT event;
      bytes := bytes - length(event.data) - length(event.metadata);
      EXIT WHEN bytes <= 0;
    END LOOP;
    RETURN;
  END IF;
  hits := {schema}.find_events(query::jsonb, least(start, header.position + 1), forwards, n);
  header.revision := CASE
    WHEN hits.complete THEN hits.positions[cardinality(hits.positions)]
    WHEN forwards THEN header.position ELSE -1 END;
  RETURN NEXT header;
  FOR event IN SELECT e.* FROM unnest(hits.positions) p,
      LATERAL (SELECT * FROM {schema}.events e WHERE e.position = p OFFSET 0) e LOOP
    RETURN NEXT event;
    bytes := bytes - length(event.data) - length(event.metadata);
    EXIT WHEN bytes <= 0;
  END LOOP;
END $fn$;

CREATE OR REPLACE FUNCTION {schema}.read_stream(name text, start bigint, forwards boolean, n integer, bytes bigint)
RETURNS SETOF {schema}.events LANGUAGE plpgsql STABLE
{plans} AS $fn$
DECLARE
  header {schema}.events;
  event {schema}.events;
  limits {schema}.stream_limits;
  oldest bigint;
  newest bigint;
BEGIN
  SELECT revision INTO newest FROM {schema}.events WHERE stream = name ORDER BY revision DESC LIMIT 1;
  SELECT * INTO limits FROM {schema}.stream_limits WHERE stream = name;
  IF newest IS NULL OR limits.deleted THEN newest := -1; END IF;
  oldest := greatest(0, limits.truncate_before, newest + 1 - limits.max_count,
    CASE WHEN name LIKE '$%' THEN newest END);
  header.position := newest;
  header.revision := CASE WHEN forwards THEN newest ELSE oldest END;
  RETURN NEXT header;
  IF forwards THEN
    FOR event IN SELECT * FROM {schema}.events
        WHERE stream = name AND revision BETWEEN greatest(start, oldest) AND newest ORDER BY revision LIMIT n LOOP
      RETURN NEXT event;
      bytes := bytes - length(event.data) - length(event.metadata);
      EXIT WHEN bytes <= 0;
    END LOOP;
  ELSE
    FOR event IN SELECT * FROM {schema}.events
        WHERE stream = name AND revision BETWEEN oldest AND least(start, newest) ORDER BY revision DESC LIMIT n LOOP
      RETURN NEXT event;
      bytes := bytes - length(event.data) - length(event.metadata);
      EXIT WHEN bytes <= 0;
    END LOOP;
  END IF;
END $fn$;

-- Returns the ID of the log's last event. A client remembers it, and passes it to has_event.
CREATE OR REPLACE FUNCTION {schema}.last_id() RETURNS uuid LANGUAGE plpgsql STABLE
SET enable_seqscan = off AS $fn$
BEGIN
  RETURN (SELECT e.id FROM {schema}.events e ORDER BY e.position DESC LIMIT 1);
END $fn$;

-- Returns false if the log has lost an event. A row that $maxCount has removed is not lost.
CREATE OR REPLACE FUNCTION {schema}.has_event(at_position bigint, event_id uuid)
RETURNS boolean LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $fn$
DECLARE
  stored uuid;
BEGIN
  SELECT e.id INTO stored FROM {schema}.events e WHERE e.position = at_position;
  IF FOUND THEN RETURN stored = event_id; END IF;
  RETURN {schema}.last_position() > at_position;
END $fn$;

CREATE OR REPLACE FUNCTION {schema}.last_position() RETURNS bigint LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN coalesce((SELECT e.position FROM {schema}.events e ORDER BY 1 DESC LIMIT 1), {first} - 1);
END $fn$;

-- Never fails: bytes that jsonb cannot hold become a JSON string in bytea's escape format.
CREATE OR REPLACE FUNCTION {schema}.as_jsonb(bytes bytea) RETURNS jsonb LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN nullif(convert_from(bytes, 'UTF8'), '')::jsonb;
EXCEPTION WHEN data_exception OR program_limit_exceeded OR feature_not_supported THEN
  RETURN to_jsonb(encode(bytes, 'escape'));
END $fn$;
