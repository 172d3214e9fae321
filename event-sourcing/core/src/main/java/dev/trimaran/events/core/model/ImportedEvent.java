package dev.trimaran.events.core.model;

/**
 * An event that was copied from another event store, with the revision and time that it had there.
 *
 * @param revision the revision in the stream, or {@link ExpectedRevision#TOMBSTONE} for the event
 *     that deletes the stream permanently
 * @param created the original creation time, in milliseconds since 1970
 */
public record ImportedEvent(String stream, long revision, long created, ProposedEvent event) {
  /** The maximum revision other than a tombstone's. Later appends cannot overflow from here. */
  public static final long MAX_REVISION = 1L << 62;

  /** Returns a copy that has the same stream, revision and time but different content. */
  public ImportedEvent with(ProposedEvent content) {
    return new ImportedEvent(stream, revision, created, content);
  }
}
