package dev.trimaran.events.core.state;

import dev.trimaran.events.core.append.Deduplication;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.CommandResult.Violation;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Determines whether an append is a retry of an append that was already recorded. An append
 * consists of <em>writes</em>, each of which goes to one stream. {@code EventState} looks up the
 * event ids of each write and passes the result to this class. The append is a retry only if all of
 * its writes are duplicates.
 */
final class DuplicateWrites {

  private final List<StreamRevisions> revisions = new ArrayList<>();

  /**
   * The conflicts to report if the append is only a partial duplicate. The list has one element for
   * each write that was already recorded.
   */
  private final List<Violation> recordedBefore = new ArrayList<>();

  private final List<Violation> violations = new ArrayList<>();
  private final BitSet conflicting = new BitSet();
  private int writes;
  private long position = -1;

  /** Adds a write without events. */
  void addGuard(StreamAppend write, StreamState actual) {
    revisions.add(new StreamRevisions(write.stream(), -1, actual.revision()));
  }

  /** Adds a write whose events are new. */
  void addNew() {
    writes++;
  }

  /**
   * Adds a write with events, together with the result of looking up its event ids.
   *
   * @param conflict the violation to report if some of the write's events are already recorded but
   *     the append as a whole is not a retry
   */
  void addFinding(Deduplication.LookupResult finding, Violation conflict, int events) {
    writes++;
    switch (finding) {
      case Deduplication.LookupResult.New _ -> {}
      case Deduplication.LookupResult.Overlapping _ -> conflict(conflict);
      case Deduplication.LookupResult.Repeated(long first, long last) -> {
        position = Math.max(position, last);
        revisions.add(new StreamRevisions(conflict.stream(), first, first + events - 1));
        recordedBefore.add(conflict);
      }
    }
  }

  /** Completes the evaluation. Call it after adding the last write. */
  void finish() {
    if (!isRetry()) {
      // Only some of the writes are recorded, so this is not a retry of the same command.
      recordedBefore.forEach(this::conflict);
    }
  }

  private void conflict(Violation violation) {
    violations.add(violation);
    conflicting.set(violation.index());
  }

  /** Returns whether all events of the append were already recorded. */
  boolean isRetry() {
    return writes > 0 && recordedBefore.size() == writes;
  }

  /** Returns the result that the append had when it was first recorded. */
  CommandResult result() {
    return new CommandResult.Written(revisions, position, true);
  }

  List<Violation> violations() {
    return violations;
  }

  boolean hasConflict(int write) {
    return conflicting.get(write);
  }
}
