-- Trimaran event log, format 1. Write to the log only through PostgresEventLog.

-- CREATE SCHEMA IF NOT EXISTS needs a privilege on the database even if the schema exists.
DO $do$ BEGIN
  IF to_regnamespace('{schema}') IS NULL THEN CREATE SCHEMA {schema}; END IF;
END $do$;

-- Every writer locks the only row until it commits, so positions follow commit order. Appends
-- never update the row: a long-running transaction would make its dead versions pile up.
CREATE TABLE {schema}.event_log (
  singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  format integer NOT NULL,
  read_only boolean NOT NULL DEFAULT false,
  -- How long subscribers, conditions and retries still see an event that $maxCount has hidden.
  retention interval NOT NULL DEFAULT '10 minutes'
);
INSERT INTO {schema}.event_log (format) VALUES (1);

-- A stream's last row is never removed. It holds the stream's revision.
-- The type of every system event starts with a dollar sign.
CREATE TABLE {schema}.events (
  position bigint PRIMARY KEY,
  revision bigint NOT NULL,
  created timestamptz NOT NULL,
  id uuid NOT NULL,
  is_json boolean NOT NULL,
  stream text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  tags text[] NOT NULL,
  data bytea NOT NULL,
  metadata bytea NOT NULL,
  UNIQUE (stream, revision)
);
CREATE INDEX ON {schema}.events (id);
CREATE INDEX ON {schema}.events (type, (position + 0));

-- Omits system events, which match no query.
CREATE TABLE {schema}.event_tags (
  position bigint NOT NULL,
  tag text COLLATE "C" NOT NULL,
  PRIMARY KEY (tag, position)
);

-- The effect of each stream's latest metadata event.
CREATE TABLE {schema}.stream_limits (
  stream text COLLATE "C" PRIMARY KEY,
  max_count bigint,
  truncate_before bigint NOT NULL,
  deleted boolean NOT NULL
);

-- A queue of removals: $maxCount has hidden the stream's events up to this revision.
CREATE TABLE {schema}.hidden_events (
  position bigint PRIMARY KEY,
  since timestamptz NOT NULL,
  revision bigint NOT NULL,
  stream text COLLATE "C" NOT NULL
);

-- Plans must not depend on statistics, because a connection may keep a plan that it made for an
-- empty table. The entry points therefore disable all but index scans, and each statement is
-- written so that only one index can serve it. That is the purpose of the additions of zero, the
-- scalar subqueries and the concatenations with an empty string.

-- Returns the next n positions of a tag, a type, or the whole log if both are null.
-- The types and tags filter the events, unless they are empty.
CREATE FUNCTION {schema}.scan_index(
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
CREATE FUNCTION {schema}.rarest_tag(types text[], tags text[], start bigint, forwards boolean)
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
CREATE FUNCTION {schema}.find_events(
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
CREATE FUNCTION {schema}.read_matching(query text, start bigint, forwards boolean, n integer, bytes bigint)
RETURNS SETOF {schema}.events LANGUAGE plpgsql STABLE
{plans} AS $fn$
DECLARE
  header {schema}.events;
  hits record;
BEGIN
  header.position := coalesce((SELECT e.position FROM {schema}.events e ORDER BY 1 DESC LIMIT 1), -1);
  IF forwards AND query = '[[[],[]]]' THEN
    header.revision := (SELECT e.position FROM {schema}.events e
      WHERE e.position >= start AND e.type NOT LIKE '$%' ORDER BY 1 DESC LIMIT 1);
    RETURN NEXT header;
    RETURN QUERY SELECT s.position, revision, created, id, is_json, stream, type, tags, data, metadata FROM (
        SELECT *,
          sum(length(data) + length(metadata)) OVER (ORDER BY e.position ROWS UNBOUNDED PRECEDING) total
        FROM {schema}.events e WHERE e.position >= start AND e.type NOT LIKE '$%' ORDER BY 1 LIMIT n) s
      WHERE total - length(data) - length(metadata) < bytes;
    RETURN;
  END IF;
  hits := {schema}.find_events(query::jsonb, least(start, header.position + 1), forwards, n);
  header.revision := CASE
    WHEN hits.complete THEN hits.positions[cardinality(hits.positions)]
    WHEN forwards THEN header.position ELSE -1 END;
  RETURN NEXT header;
  RETURN QUERY SELECT s.position, revision, created, id, is_json, stream, type, tags, data, metadata FROM (
      SELECT e.*, sum(length(data) + length(metadata)) OVER (ROWS UNBOUNDED PRECEDING) AS total
      FROM unnest(hits.positions) p,
        LATERAL (SELECT * FROM {schema}.events e WHERE e.position = p OFFSET 0) e) s
    WHERE total - length(data) - length(metadata) < bytes;
END $fn$;

CREATE FUNCTION {schema}.read_stream(name text, start bigint, forwards boolean, n integer, bytes bigint)
RETURNS SETOF {schema}.events LANGUAGE plpgsql STABLE
{plans} AS $fn$
DECLARE
  header {schema}.events;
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
    RETURN QUERY SELECT s.position, revision, created, id, is_json, stream, type, tags, data, metadata FROM (
        SELECT *, sum(length(data) + length(metadata)) OVER (ORDER BY revision ROWS UNBOUNDED PRECEDING) total
        FROM {schema}.events WHERE stream = name AND revision BETWEEN greatest(start, oldest) AND newest
        ORDER BY revision LIMIT n) s
      WHERE total - length(data) - length(metadata) < bytes;
  ELSE
    RETURN QUERY SELECT s.position, revision, created, id, is_json, stream, type, tags, data, metadata FROM (
        SELECT *,
          sum(length(data) + length(metadata)) OVER (ORDER BY revision DESC ROWS UNBOUNDED PRECEDING) total
        FROM {schema}.events WHERE stream = name AND revision BETWEEN oldest AND least(start, newest)
        ORDER BY revision DESC LIMIT n) s
      WHERE total - length(data) - length(metadata) < bytes;
  END IF;
END $fn$;

-- Queues the events that a stream's $maxCount now hides, and removes some that have been hidden for
-- the retention time. It takes more from the queue than it adds, so the queue cannot fall behind.
CREATE FUNCTION {schema}.hide_events(name text, at_position bigint, retention interval)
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
        RETURNING e.position, e.tags LOOP
      DELETE FROM {schema}.event_tags t WHERE t.tag = ANY (removed.tags) AND t.position = removed.position;
    END LOOP;
    EXIT WHEN EXISTS (SELECT FROM {schema}.events WHERE stream = due.stream AND revision <= hidden);
    DELETE FROM {schema}.hidden_events h WHERE h.position = due.position;
  END LOOP;
END $fn$;

CREATE FUNCTION {schema}.last_hidden(name text) RETURNS bigint LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  RETURN coalesce((SELECT revision FROM {schema}.events WHERE stream = name ORDER BY revision DESC LIMIT 1)
    - (SELECT max_count FROM {schema}.stream_limits WHERE stream = name), -1);
END $fn$;

-- Updates the limits after a write to a stream that has limits, or to a metadata stream.
-- Head is the last position of the log. It advances if the write revives a deleted stream.
CREATE FUNCTION {schema}.apply_limits(
  name text, first_revision bigint, last_position bigint, last_data bytea, retention interval,
  INOUT head bigint)
LANGUAGE plpgsql AS $fn$
DECLARE
  document json;
  tb bigint;
  latest {schema}.events;
BEGIN
  IF name LIKE '$%' THEN
    name := substr(name, 3);
    document := convert_from(last_data, 'UTF8');
    tb := coalesce(document ->> '$tb', '0');
    INSERT INTO {schema}.stream_limits
      VALUES (name, (document ->> '$maxCount')::bigint, tb, tb = 9223372036854775807)
      ON CONFLICT (stream) DO UPDATE
      SET max_count = excluded.max_count, truncate_before = tb, deleted = excluded.deleted;
  ELSE
    UPDATE {schema}.stream_limits SET deleted = false, truncate_before = first_revision
      WHERE stream = name AND deleted;
    IF FOUND THEN
      SELECT * INTO latest FROM {schema}.events WHERE stream = '$$' || name ORDER BY revision DESC LIMIT 1;
      -- As in a cluster, a new document records the revival. Otherwise, a client that edits the
      -- metadata would delete the stream again. A later document in the same append takes precedence.
      IF latest.position < last_position THEN
        head := head + 1;
        INSERT INTO {schema}.events
          SELECT head, latest.revision + 1, date_trunc('milliseconds', clock_timestamp()),
            gen_random_uuid(), true, latest.stream, latest.type, '{}',
            convert_to('{' || string_agg(to_json(key)::text || ':'
              || CASE key WHEN '$tb' THEN first_revision::text ELSE value::text END, ',') || '}', 'UTF8'),
            ''
          FROM json_each(convert_from(latest.data, 'UTF8')::json);
      END IF;
    END IF;
  END IF;
  PERFORM {schema}.hide_events(name, last_position, retention);
END $fn$;

-- Looks for a write's event IDs in its stream: from the given revision, or else anywhere.
-- Returns the last event if the stream has all of them, in order.
CREATE FUNCTION {schema}.find_duplicate(
  name text, ids uuid[], start bigint, OUT overlaps_stream boolean, OUT last_revision bigint,
  OUT last_position bigint)
LANGUAGE plpgsql STABLE AS $fn$
BEGIN
  overlaps_stream := false;
  IF start IS NULL THEN
    SELECT count(*) > 0, min(revision + 0) FILTER (WHERE id = ids[1]) INTO overlaps_stream, start
      FROM {schema}.events WHERE id = ANY (ids) AND stream || '' = name;
    IF start IS NULL THEN RETURN; END IF;
  END IF;
  SELECT max(e.revision), max(e.position) INTO last_revision, last_position FROM {schema}.events e
    WHERE e.stream = name AND e.revision >= start AND e.revision < start + cardinality(ids)
    HAVING array_agg(e.id ORDER BY e.revision) = ids;
END $fn$;

-- Evaluates a batch of appends in order. An append (a_) has writes (w_), which have events (e_).
--   independent       whether only their own streams' revisions and limits can affect the appends
--   a_first, w_first  index of the first write or event, and a final element that marks the end
--   a_flush           whether to insert the accepted events now, because later appends must see them
--   w_expected        a revision, or -1 for no stream, -2 for any, -3 for an existing stream
--   w_offset          number of events that the append's earlier writes add to the same stream
-- For each append, the result has three numbers per write: the stream's previous revision, its
-- actual revision if the expectation failed (else -2), and the revision of the write's duplicate.
-- The outcome (0 written, 1 repeated, 2 refused, 3 condition failed) and a position follow.
-- If independent appends all find their exact revisions, the result is just the last position.
CREATE FUNCTION {schema}.append_events(
  client_format integer, lock_timeout_ms text, independent boolean,
  a_first integer[], a_query text[], a_after bigint[], a_flush boolean[],
  w_first integer[], w_stream text[], w_expected bigint[], w_offset integer[],
  e_write integer[], e_id uuid[], e_json boolean[], e_type text[], e_tags text[], e_data bytea[],
  e_metadata bytea[])
RETURNS bigint[] LANGUAGE plpgsql
{plans} SET lock_timeout = 0 AS $fn$
DECLARE
  log {schema}.event_log;
  head bigint;
  result bigint[];
  -- Adding an event's index to these gives its position and revision. Null for a rejected write.
  w_position bigint[];
  w_revision bigint[];
  limited integer[];
  flushed integer := 1;
  newest bigint;
  is_deleted boolean;
  violated boolean;
  refused boolean;
  duplicate record;
  duplicate_revision bigint;
  duplicates integer;
  other bigint;
  k integer;
  ignored text := set_config('lock_timeout', lock_timeout_ms, true);
BEGIN
  IF current_setting('transaction_isolation') NOT LIKE 'read %' THEN
    RAISE 'an append needs the isolation level READ COMMITTED' USING ERRCODE = 'TR001';
  END IF;
  SELECT * INTO STRICT log FROM {schema}.event_log WHERE singleton FOR UPDATE;
  IF current_setting('synchronous_commit') = 'off' THEN
    RAISE 'synchronous_commit is off' USING ERRCODE = 'TR002';
  ELSIF log.read_only THEN
    RAISE 'the log is read-only' USING ERRCODE = 'TR003';
  ELSIF log.format <> client_format THEN
    RAISE 'the log has format %', log.format USING ERRCODE = 'TR004';
  END IF;
  -- Each statement from here on takes a new snapshot, which includes the previous holder's events.
  head := coalesce((SELECT e.position FROM {schema}.events e ORDER BY 1 DESC LIMIT 1), {first} - 1);
  IF independent THEN
    PERFORM FROM unnest(w_stream, w_expected) w (name, expected)
      WHERE expected <> coalesce(
          (SELECT revision FROM {schema}.events WHERE stream = name ORDER BY 1 DESC LIMIT 1), -1)
        OR (SELECT true FROM {schema}.stream_limits WHERE stream = name)
      LIMIT 1;
    IF NOT FOUND THEN
      INSERT INTO {schema}.events
        SELECT head + i, w_expected[w] + 1 + i - w_first[w],
          (SELECT date_trunc('milliseconds', clock_timestamp())), e_id[i], e_json[i], w_stream[w],
          e_type[i], coalesce(e_tags[i]::text[], '{}'), e_data[i], e_metadata[i]
        FROM unnest(e_write) WITH ORDINALITY e (w, i);
      IF cardinality(e_tags) > 0 THEN
        INSERT INTO {schema}.event_tags SELECT DISTINCT head + i, unnest(e_tags[i]::text[])
          FROM generate_subscripts(e_tags, 1) i WHERE e_type[i] NOT LIKE '$%';
      END IF;
      NOTIFY {schema};
      RETURN ARRAY[head + cardinality(e_id)];
    END IF;
  END IF;

  FOR a IN 1 .. cardinality(a_flush) LOOP
    refused := false;
    duplicates := 0;
    FOR w IN a_first[a] .. a_first[a + 1] - 1 LOOP
      SELECT
        coalesce((SELECT revision FROM {schema}.events WHERE stream = w_stream[w] ORDER BY 1 DESC LIMIT 1),
          -1),
        (SELECT deleted FROM {schema}.stream_limits WHERE stream = w_stream[w])
        INTO newest, is_deleted;
      w_revision[w] := newest + 1 + w_offset[w] - w_first[w];
      -- An earlier write of this append may be about to set the stream's first limits.
      IF is_deleted IS NOT NULL OR w_stream[w] LIKE '$%' OR w - 1 = ANY (limited) AND w > a_first[a] THEN
        limited := limited || w;
      END IF;
      IF w_expected[w] = newest THEN
        result := result || ARRAY[newest, -2, -1];
        CONTINUE;
      END IF;
      violated := CASE w_expected[w]
        WHEN -1 THEN is_deleted IS NOT TRUE
        WHEN -2 THEN false
        WHEN -3 THEN newest < 0 OR is_deleted IS TRUE
        ELSE true END;
      duplicate_revision := -1;
      IF newest > greatest(w_expected[w], -1) AND w_first[w + 1] > w_first[w] THEN
        duplicate := {schema}.find_duplicate(w_stream[w], e_id[w_first[w] : w_first[w + 1] - 1],
          CASE WHEN w_expected[w] >= 0 THEN w_expected[w] + 1 + w_offset[w] END);
        violated := violated OR duplicate.overlaps_stream;
        IF duplicate.last_revision IS NOT NULL THEN
          duplicate_revision := duplicate.last_revision;
          other := greatest(duplicate.last_position, CASE WHEN duplicates > 0 THEN other END);
          duplicates := duplicates + w_first[w + 1] - w_first[w];
        END IF;
      END IF;
      refused := refused OR violated;
      result := result || ARRAY[
        newest, CASE WHEN NOT violated THEN -2 WHEN is_deleted THEN -1 ELSE newest END, duplicate_revision];
    END LOOP;

    IF refused THEN
      result := result || CASE
        WHEN duplicates > 0 AND duplicates = w_first[a_first[a + 1]] - w_first[a_first[a]]
        THEN ARRAY[1, other] ELSE '{2,-1}' END;
    ELSIF a_after[a] < head THEN
      other := ({schema}.find_events(a_query[a]::jsonb, a_after[a] + 1, true, 1)).positions[1];
      refused := other IS NOT NULL;
      IF refused THEN result := result || ARRAY[3, other]; END IF;
    END IF;
    IF NOT refused THEN
      FOR w IN a_first[a] .. a_first[a + 1] - 1 LOOP
        w_position[w] := head + 1 - w_first[w];
        head := head + w_first[w + 1] - w_first[w];
      END LOOP;
      result := result || ARRAY[0, head];
    END IF;

    CONTINUE WHEN NOT a_flush[a];
    k := w_first[a_first[a + 1]];
    INSERT INTO {schema}.events
      SELECT w_position[e_write[i]] + i, w_revision[e_write[i]] + i,
        date_trunc('milliseconds', clock_timestamp()), e_id[i], e_json[i], w_stream[e_write[i]],
        e_type[i], coalesce(e_tags[i]::text[], '{}'), e_data[i], e_metadata[i]
      FROM generate_series(flushed, k - 1) i WHERE w_position[e_write[i]] IS NOT NULL;
    IF FOUND THEN NOTIFY {schema}; END IF;
    IF cardinality(e_tags) > 0 THEN
      INSERT INTO {schema}.event_tags
        SELECT DISTINCT w_position[e_write[i]] + i, unnest(e_tags[i]::text[])
        FROM generate_series(flushed, k - 1) i
        WHERE w_position[e_write[i]] IS NOT NULL AND e_type[i] NOT LIKE '$%';
    END IF;
    flushed := k;
    CONTINUE WHEN limited IS NULL;
    FOREACH k IN ARRAY limited LOOP
      CONTINUE WHEN w_position[k] IS NULL OR w_first[k + 1] = w_first[k];
      head := {schema}.apply_limits(w_stream[k], w_revision[k] + w_first[k],
        w_position[k] + w_first[k + 1] - 1, e_data[w_first[k + 1] - 1], log.retention, head);
    END LOOP;
    limited := NULL;
  END LOOP;
  RETURN result;
END $fn$;

-- A shortcut for one event at an exact revision, which avoids the cost of the arrays.
-- Anything unusual, including every error, is left to append_events.
CREATE FUNCTION {schema}.append_event(
  client_format integer, lock_timeout_ms text, name text, expected bigint,
  e_id uuid, e_json boolean, e_type text, e_tags text[], e_data bytea, e_metadata bytea)
RETURNS bigint[] LANGUAGE plpgsql
{plans} SET lock_timeout = 0 AS $fn$
DECLARE
  ignored text := set_config('lock_timeout', lock_timeout_ms, true);
  next_position bigint;
BEGIN
  PERFORM FROM {schema}.event_log WHERE singleton AND NOT read_only AND format = client_format FOR UPDATE;
  IF FOUND AND current_setting('transaction_isolation') = 'read committed'
      AND current_setting('synchronous_commit') <> 'off' THEN
    INSERT INTO {schema}.events AS inserted
      SELECT coalesce((SELECT e.position FROM {schema}.events e ORDER BY 1 DESC LIMIT 1) + 1, {first}),
        expected + 1, date_trunc('milliseconds', clock_timestamp()), e_id, e_json, name, e_type, e_tags,
        e_data, e_metadata
      WHERE expected = coalesce(
          (SELECT revision FROM {schema}.events WHERE stream = name ORDER BY 1 DESC LIMIT 1), -1)
        AND NOT EXISTS (SELECT FROM {schema}.stream_limits WHERE stream = name)
      RETURNING inserted.position INTO next_position;
    IF FOUND THEN
      IF cardinality(e_tags) > 0 AND e_type NOT LIKE '$%' THEN
        INSERT INTO {schema}.event_tags SELECT DISTINCT next_position, unnest(e_tags);
      END IF;
      NOTIFY {schema};
      RETURN ARRAY[next_position];
    END IF;
  END IF;
  RETURN {schema}.append_events(client_format, lock_timeout_ms, false, '{1,2}', NULL, NULL, '{t}',
    '{1,2}', ARRAY[name], ARRAY[expected], '{0}', '{1}', ARRAY[e_id], ARRAY[e_json], ARRAY[e_type],
    ARRAY[e_tags::text], ARRAY[e_data], ARRAY[e_metadata]);
END $fn$;
