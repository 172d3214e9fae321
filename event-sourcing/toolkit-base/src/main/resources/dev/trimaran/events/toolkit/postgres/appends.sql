-- Takes the writers' lock until the transaction ends, and returns the retention time. Each later
-- statement takes a new snapshot, which includes the previous holder's events.
CREATE OR REPLACE FUNCTION {schema}.lock_log(client_format integer, lock_timeout_ms text)
RETURNS interval LANGUAGE plpgsql AS $fn$
DECLARE
  log {schema}.event_log;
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
  RETURN log.retention;
END $fn$;

-- Looks for a write's event IDs in its stream: from the given revision, or else anywhere.
-- Returns the last event if the stream has all of them, in order.
CREATE OR REPLACE FUNCTION {schema}.find_duplicate(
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

-- Checks a write's expected revision. Returns its three numbers, which append_events describes, and
-- the position of its duplicate.
CREATE OR REPLACE FUNCTION {schema}.check_write(name text, expected bigint, earlier integer, ids uuid[])
RETURNS bigint[] LANGUAGE plpgsql STABLE AS $fn$
DECLARE
  newest bigint;
  violated boolean;
  duplicate record;
  found_at bigint[] := '{-1,-1}';
BEGIN
  SELECT revision INTO newest FROM {schema}.events WHERE stream = name ORDER BY 1 DESC LIMIT 1;
  newest := coalesce(newest, -1);
  IF expected = newest THEN RETURN ARRAY[newest, -2, -1, -1]; END IF;
  violated := CASE expected
    WHEN -1 THEN NOT {schema}.is_deleted(name)
    WHEN -2 THEN false
    WHEN -3 THEN newest < 0 OR {schema}.is_deleted(name)
    ELSE true END;
  IF newest > greatest(expected, -1) AND cardinality(ids) > 0 THEN
    duplicate := {schema}.find_duplicate(name, ids, CASE WHEN expected >= 0 THEN expected + 1 + earlier END);
    violated := violated OR duplicate.overlaps_stream;
    IF duplicate.last_revision IS NOT NULL THEN
      found_at := ARRAY[duplicate.last_revision, duplicate.last_position];
    END IF;
  END IF;
  RETURN ARRAY[newest, CASE WHEN NOT violated THEN -2 WHEN {schema}.is_deleted(name) THEN -1 ELSE newest END]
    || found_at;
END $fn$;

-- Checks one append's writes and its condition. Returns the append's part of append_events' result.
CREATE OR REPLACE FUNCTION {schema}.check_append(
  head bigint, query text, after bigint,
  w_first integer[], w_stream text[], w_expected bigint[], w_offset integer[], e_id uuid[])
RETURNS bigint[] LANGUAGE plpgsql STABLE AS $fn$
DECLARE
  result bigint[];
  checked bigint[];
  refused boolean := false;
  repeated boolean := true;
  other bigint := -1;
BEGIN
  FOR w IN 1 .. cardinality(w_stream) LOOP
    checked := {schema}.check_write(w_stream[w], w_expected[w], w_offset[w], e_id[w_first[w] : w_first[w + 1] - 1]);
    result := result || checked[1:3];
    refused := refused OR checked[2] <> -2;
    repeated := repeated AND (checked[3] >= 0 OR w_first[w + 1] = w_first[w]);
    other := greatest(other, checked[4]);
  END LOOP;
  IF refused THEN
    RETURN result || CASE WHEN repeated AND other >= 0 THEN ARRAY[1, other] ELSE '{2,-1}' END;
  ELSIF after < head THEN
    other := ({schema}.find_events(query::jsonb, after + 1, true, 1)).positions[1];
    IF other IS NOT NULL THEN RETURN result || ARRAY[3, other]; END IF;
  END IF;
  RETURN result || ARRAY[0, head + w_first[cardinality(w_first)] - w_first[1]];
END $fn$;

-- Inserts and indexes the accepted events in a range of indexes. Adding an event's index to its
-- write's w_position and w_revision gives its position and revision. They are null if it was rejected.
CREATE OR REPLACE FUNCTION {schema}.insert_events(
  first_event integer, last_event integer, w_position bigint[], w_revision bigint[], w_stream text[],
  e_write integer[], e_id uuid[], e_json boolean[], e_type text[], e_tags text[], e_data bytea[],
  e_metadata bytea[])
RETURNS boolean LANGUAGE plpgsql AS $fn$
DECLARE
  now timestamptz := date_trunc('milliseconds', clock_timestamp());
BEGIN
  INSERT INTO {schema}.events
    SELECT w_position[e_write[i]] + i, w_revision[e_write[i]] + i, now, e_id[i], e_json[i],
      w_stream[e_write[i]], e_type[i], coalesce(e_tags[i]::text[], '{}'), e_data[i], e_metadata[i]
    FROM (SELECT generate_series(first_event, last_event) AS i) indexes
    WHERE w_position[e_write[i]] IS NOT NULL;
  IF NOT FOUND THEN RETURN false; END IF;
  IF cardinality(e_tags) > 0 THEN
    INSERT INTO {schema}.event_tags
      SELECT DISTINCT w_position[e_write[i]] + i, unnest(e_tags[i]::text[])
      FROM generate_series(first_event, last_event) i
      WHERE w_position[e_write[i]] IS NOT NULL AND e_type[i] NOT LIKE '$%';
  END IF;
  FOR i IN first_event .. last_event LOOP
    IF position('"$subject"' IN e_metadata[i]) > 0 OR e_type[i] = 'Snapshot' THEN
      PERFORM {schema}.make_erasable(e) FROM {schema}.events e WHERE e.position = w_position[e_write[i]] + i;
    END IF;
  END LOOP;
  -- A transaction that has notified cannot take part in a two-phase commit.
  IF current_setting('trimaran.notify', true) IS DISTINCT FROM 'off' THEN NOTIFY {schema}; END IF;
  RETURN true;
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
CREATE OR REPLACE FUNCTION {schema}.append_events(
  client_format integer, lock_timeout_ms text, independent boolean,
  a_first integer[], a_query text[], a_after bigint[], a_flush boolean[],
  w_first integer[], w_stream text[], w_expected bigint[], w_offset integer[],
  e_write integer[], e_id uuid[], e_json boolean[], e_type text[], e_tags text[], e_data bytea[],
  e_metadata bytea[])
RETURNS bigint[] LANGUAGE plpgsql
{plans} SET lock_timeout = 0 AS $fn$
DECLARE
  retention interval := {schema}.lock_log(client_format, lock_timeout_ms);
  head bigint;
  result bigint[];
  checked bigint[];
  w_position bigint[];
  w_revision bigint[];
  -- The current append's writes are lo to hi, and the writes before pending have been inserted.
  lo integer;
  hi integer;
  pending integer := 1;
  inserted boolean;
BEGIN
  -- The usual batch takes two statements. Without the lower bound on the revision, an index scan would
  -- examine a whole page to return its last entry.
  IF independent THEN
    SELECT e.position INTO head FROM {schema}.events e
      WHERE NOT EXISTS (SELECT FROM {schema}.stream_limits WHERE stream = ANY (w_stream))
        AND NOT EXISTS (SELECT FROM (SELECT unnest(w_stream) AS name, unnest(w_expected) AS expected) w
          WHERE expected <> coalesce((SELECT revision FROM {schema}.events
            WHERE stream = name AND revision >= expected ORDER BY 1 DESC LIMIT 1), -1))
      ORDER BY 1 DESC LIMIT 1;
    IF FOUND THEN
      FOR w IN 1 .. cardinality(w_stream) LOOP
        w_revision[w] := w_expected[w] + 1 - w_first[w];
      END LOOP;
      inserted := {schema}.insert_events(1, cardinality(e_id), array_fill(head, ARRAY[cardinality(w_stream)]),
        w_revision, w_stream, e_write, e_id, e_json, e_type, e_tags, e_data, e_metadata);
      RETURN ARRAY[head + cardinality(e_id)];
    END IF;
  END IF;

  head := {schema}.last_position();
  FOR a IN 1 .. cardinality(a_flush) LOOP
    lo := a_first[a];
    hi := a_first[a + 1] - 1;
    checked := {schema}.check_append(head, a_query[a], a_after[a],
      w_first[lo : hi + 1], w_stream[lo : hi], w_expected[lo : hi], w_offset[lo : hi], e_id);
    result := result || checked;
    IF checked[cardinality(checked) - 1] = 0 THEN
      FOR w IN lo .. hi LOOP
        w_position[w] := head + 1 - w_first[lo];
        w_revision[w] := checked[3 * (w - lo) + 1] + 1 + w_offset[w] - w_first[w];
      END LOOP;
      head := checked[cardinality(checked)];
    END IF;

    CONTINUE WHEN NOT a_flush[a];
    inserted := {schema}.insert_events(w_first[pending], w_first[hi + 1] - 1, w_position, w_revision,
      w_stream, e_write, e_id, e_json, e_type, e_tags, e_data, e_metadata);
    FOR w IN pending .. hi LOOP
      CONTINUE WHEN w_position[w] IS NULL OR w_first[w + 1] = w_first[w];
      PERFORM FROM {schema}.stream_limits WHERE stream = w_stream[w];
      IF FOUND OR w_stream[w] LIKE '$%' THEN
        head := {schema}.apply_limits(w_stream[w], w_revision[w] + w_first[w],
          w_position[w] + w_first[w + 1] - 1, e_data[w_first[w + 1] - 1], retention, head);
      END IF;
    END LOOP;
    pending := hi + 1;
  END LOOP;
  RETURN result;
END $fn$;

-- A shortcut for one event at an exact revision, which avoids the cost of the arrays.
-- Anything unusual, including every error, is left to append_events.
-- Returns null if the log has lost the last event that the client has seen. That is usually the log's
-- last event, so one lookup verifies it and finds the next position.
CREATE OR REPLACE FUNCTION {schema}.append_guarded(
  client_format integer, lock_timeout_ms text, name text, expected bigint,
  e_id uuid, e_json boolean, e_type text, e_tags text[], e_data bytea, e_metadata bytea,
  seen_position bigint, seen_id uuid)
RETURNS bigint[] LANGUAGE plpgsql
{plans} SET lock_timeout = 0 AS $fn$
DECLARE
  ignored text := set_config('lock_timeout', lock_timeout_ms, true);
  next_position bigint;
BEGIN
  PERFORM FROM {schema}.event_log WHERE singleton AND NOT read_only AND format = client_format FOR UPDATE;
  IF FOUND AND current_setting('transaction_isolation') = 'read committed'
      AND current_setting('synchronous_commit') <> 'off'
      AND position('"$subject"' IN e_metadata) = 0 AND e_type <> 'Snapshot' THEN
    INSERT INTO {schema}.events AS inserted
      SELECT head.position + 1, expected + 1, date_trunc('milliseconds', clock_timestamp()),
        e_id, e_json, name, e_type, e_tags, e_data, e_metadata
      FROM (SELECT e.position, e.id FROM {schema}.events e
        WHERE e.position >= seen_position ORDER BY 1 DESC LIMIT 1) head
      WHERE CASE seen_position WHEN head.position THEN head.id = seen_id WHEN -1 THEN true
          ELSE {schema}.has_event(seen_position, seen_id) END
        AND expected = coalesce((SELECT revision FROM {schema}.events
          WHERE stream = name AND revision >= expected ORDER BY 1 DESC LIMIT 1), -1)
        AND NOT EXISTS (SELECT FROM {schema}.stream_limits WHERE stream = name)
      RETURNING inserted.position INTO next_position;
    IF FOUND THEN
      IF cardinality(e_tags) > 0 AND e_type NOT LIKE '$%' THEN
        INSERT INTO {schema}.event_tags SELECT DISTINCT next_position, unnest(e_tags);
      END IF;
      IF current_setting('trimaran.notify', true) IS DISTINCT FROM 'off' THEN NOTIFY {schema}; END IF;
      RETURN ARRAY[next_position];
    END IF;
  END IF;
  -- An old snapshot can lack the event too, and append_events rejects its isolation level.
  IF current_setting('transaction_isolation') LIKE 'read %'
      AND NOT {schema}.has_event(seen_position, seen_id) THEN
    RETURN NULL;
  END IF;
  RETURN {schema}.append_events(client_format, lock_timeout_ms, false, '{1,2}', NULL, NULL, '{t}',
    '{1,2}', ARRAY[name], ARRAY[expected], '{0}', '{1}', ARRAY[e_id], ARRAY[e_json], ARRAY[e_type],
    ARRAY[e_tags::text], ARRAY[e_data], ARRAY[e_metadata]);
END $fn$;

-- Calls append_events in the application's transaction, which then needs no savepoint. If the append
-- is rejected or fails, the block's rollback releases the lock, and the transaction stays usable.
-- Only a written append returns the transaction's ID. All results are null if the log has lost events.
CREATE OR REPLACE FUNCTION {schema}.append_in_transaction(
  client_format integer, lock_timeout_ms text, independent boolean,
  a_first integer[], a_query text[], a_after bigint[], a_flush boolean[],
  w_first integer[], w_stream text[], w_expected bigint[], w_offset integer[],
  e_write integer[], e_id uuid[], e_json boolean[], e_type text[], e_tags text[], e_data bytea[],
  e_metadata bytea[], seen_position bigint, seen_id uuid, idle_ms bigint,
  OUT result bigint[], OUT transaction_id xid, OUT error_state text, OUT error_message text)
LANGUAGE plpgsql AS $fn$
DECLARE
  ignored text;
BEGIN
  -- A transaction that has notified cannot be prepared, so subscribers poll where XA is possible.
  IF current_setting('max_prepared_transactions') <> '0' THEN
    ignored := set_config('trimaran.notify', 'off', true);
  END IF;
  IF independent AND cardinality(e_id) = 1 THEN
    result := {schema}.append_guarded(client_format, lock_timeout_ms, w_stream[1], w_expected[1], e_id[1],
      e_json[1], e_type[1], coalesce(e_tags[1], '{}')::text[], e_data[1], e_metadata[1], seen_position, seen_id);
  ELSIF {schema}.has_event(seen_position, seen_id) OR pg_is_in_recovery()
      OR current_setting('transaction_isolation') NOT LIKE 'read %' THEN
    result := {schema}.append_events(client_format, lock_timeout_ms, independent, a_first, a_query, a_after,
      a_flush, w_first, w_stream, w_expected, w_offset, e_write, e_id, e_json, e_type, e_tags, e_data, e_metadata);
  END IF;
  IF result IS NULL OR result[cardinality(result) - 1] > 1 THEN RAISE SQLSTATE 'TR006'; END IF;
  -- Keeps a frozen client from holding the lock forever. A shorter timeout stays in effect.
  IF current_setting('idle_in_transaction_session_timeout')::interval
      NOT BETWEEN '1 ms' AND idle_ms * interval '1 ms' THEN
    ignored := set_config('idle_in_transaction_session_timeout', idle_ms::text, true);
  END IF;
  transaction_id := pg_current_xact_id()::xid;
EXCEPTION
  WHEN SQLSTATE 'TR006' THEN NULL;
  WHEN OTHERS OR query_canceled THEN error_state := SQLSTATE; error_message := SQLERRM;
END $fn$;

-- Release 0.8.0 calls this until its restart if it has started on functions before version 3.
CREATE OR REPLACE FUNCTION {schema}.append_event(
  client_format integer, lock_timeout_ms text, name text, expected bigint,
  e_id uuid, e_json boolean, e_type text, e_tags text[], e_data bytea, e_metadata bytea)
RETURNS bigint[] LANGUAGE plpgsql AS $fn$
BEGIN
  RETURN {schema}.append_guarded(client_format, lock_timeout_ms, name, expected,
    e_id, e_json, e_type, e_tags, e_data, e_metadata, -1, NULL);
END $fn$;
