/**
 * An event log in PostgreSQL: {@link dev.trimaran.events.toolkit.postgres.PostgresEventLog}.
 *
 * <p>A sequence cannot number the events, because transactions commit out of sequence order, and a
 * subscriber that has read position 8 never returns for position 7. Instead, each writer locks one
 * row, numbers its events after the last one, and holds the lock until it commits. To share the
 * cost of that commit, a process sends its concurrent appends together.
 *
 * <pre>
 * append ─┐                                    lock the row
 * append ─┼─► GroupCommit ─► append_events():  check, insert ─► commit ─► Wakeups ─► awaitBeyond
 * append ─┘   (one round trip)                 NOTIFY
 * </pre>
 *
 * <p>Concurrent reads of streams share a statement too; see {@code SharedReads}.
 *
 * <p>The rules are in the SQL functions, which {@code migration.sql} installs. The Java classes
 * cache no events or revisions, so a rollback or another process cannot make them stale. See
 * docs/events/postgresql.md.
 */
@NullMarked
package dev.trimaran.events.toolkit.postgres;

import org.jspecify.annotations.NullMarked;
