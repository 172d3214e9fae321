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

-- Omits system events, which match no query. It also indexes data subjects; see subject_tag.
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
