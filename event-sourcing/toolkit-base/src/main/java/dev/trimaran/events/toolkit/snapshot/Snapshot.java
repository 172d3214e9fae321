package dev.trimaran.events.toolkit.snapshot;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a stream at a given revision.
 *
 * @param revision the revision of the last event included in the state
 * @param event the id of that event; if the stream has a different event at this revision, the
 *     snapshot is invalid
 * @param position the log position of that event
 * @param commands the commands whose events are included in the state
 * @param subject the data subject (the person) whose personal data is in the state, or null if
 *     there is none. Erasing the subject's data also erases the snapshot
 * @param derivedFrom the position of the first event or snapshot from which the subject's data was
 *     read, or -1. The log rejects the snapshot if that data has been erased since
 */
public record Snapshot<S>(
    S state,
    long revision,
    UUID event,
    long position,
    KnownCommands commands,
    @Nullable String subject,
    long derivedFrom) {

  /** Creates a snapshot that is saved without a check for a concurrent erasure. */
  public Snapshot(
      S state,
      long revision,
      UUID event,
      long position,
      KnownCommands commands,
      @Nullable String subject) {
    this(state, revision, event, position, commands, subject, -1);
  }
}
