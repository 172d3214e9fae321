package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.serialization.ValueMapper;
import dev.trimaran.json.ValueException;
import java.util.Set;

/**
 * A snapshot that cannot be used as it is, and cannot be rebuilt because its events are gone. See
 * {@link Snapshots#recovering}.
 */
public final class UnusableSnapshot {

  /** Why a snapshot cannot be used. If several reasons apply, the first is reported. */
  public enum Reason {
    /** The data subject was erased. The state and the IDs of earlier commands are lost. */
    ERASED,
    /** Events that followed the snapshot are gone too, so its state is outdated. */
    GAP,
    /** The snapshot is damaged, has a newer format, or is rejected by the state's constructor. */
    UNREADABLE,
    /** The snapshot has another state type, other components or another snapshot version. */
    SCHEMA,
    /** The events in the snapshot were read with other renames, upcasters or removals. */
    CONVERSIONS
  }

  private final String stream;
  private final StoredSnapshot stored;
  private final Reason reason;
  private final long nextRevision;
  private final ValueMapper mapper;

  UnusableSnapshot(
      String stream, StoredSnapshot stored, Reason reason, long nextRevision, ValueMapper mapper) {
    this.mapper = mapper;
    this.stream = stream;
    this.stored = stored;
    this.reason = reason;
    this.nextRevision = nextRevision;
  }

  /** Returns the stream whose state is needed. */
  public String stream() {
    return stream;
  }

  /** Returns why the snapshot cannot be used. */
  public Reason reason() {
    return reason;
  }

  /**
   * Returns the name of the state's type with a hash of its components and snapshot version, such
   * as {@code Account.1f2e3d4c}. The message of {@link UnusableSnapshotException} shows it.
   */
  public String schema() {
    return stored.schema();
  }

  /**
   * Returns the revision of the first event that will be applied to the recovered state. That event
   * follows the snapshot, or is the first remaining event if the snapshot's data is lost or
   * outdated.
   */
  public long nextRevision() {
    return nextRevision;
  }

  /**
   * Returns the version that an event type had when the snapshot was saved, starting at 1, or 0 for
   * a snapshot of a release before 0.6.0.
   *
   * @param type the name that the type had at that time
   */
  public int version(String type) {
    Provenance provenance = stored.provenance();
    return provenance == null ? 0 : provenance.versions().getOrDefault(type, 1);
  }

  /**
   * Reads the saved state as the current state type, as a record with the old components, or as a
   * {@code JsonNode}. A component that the snapshot lacks has its default. If the snapshot also has
   * a component that the type lacks, name that component in {@code @JsonIgnoreProperties}.
   *
   * @throws UnusableSnapshotException if the state is erased or damaged, or does not fit the type
   */
  public <T> T as(Class<T> type) {
    StoredSnapshot.Saved saved = stored.saved();
    if (saved == null) {
      throw failure(Set.of());
    }
    try {
      return saved.json().read(type, mapper);
    } catch (ValueException e) {
      // Jackson's message may quote personal data, and workers store the messages of failures.
      throw new UnusableSnapshotException(
          "the snapshot in %s, with the fields %s, does not fit %s: %sread it as a JsonNode"
              .formatted(
                  stored.event().stream(),
                  saved.state().propertyNames(),
                  type.getName(),
                  e.isPossibleRename() ? e.getMessage() + "; or " : ""));
    }
  }

  UnusableSnapshotException failure(Set<String> changedTypes) {
    String problem =
        switch (reason) {
          case ERASED -> "was erased";
          case GAP ->
              "ends at revision "
                  + stored.revision()
                  + ", but the stream continues at "
                  + nextRevision;
          case UNREADABLE -> "cannot be read";
          case SCHEMA ->
              "has the schema "
                  + schema()
                  + ", which is not configured for this state or has other fields";
          case CONVERSIONS -> "was built with other conversions of " + changedTypes;
        };
    return new UnusableSnapshotException(
        "the state of stream "
            + stream
            + " is unknown, because its first events are gone and the snapshot in "
            + stored.event().stream()
            + " "
            + problem
            + ": supply the state with Snapshots.recovering or, if the remaining events suffice,"
            + " declare Snapshots.replayingRemainingEvents");
  }
}
