package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.serialization.Subject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Stores snapshots in the log. Each stream has a companion stream for its snapshots, such as {@code
 * snapshot-Account.1f2e3d4c-account-7}. The name includes a hash of the state's schema, so two
 * application versions that run concurrently do not overwrite each other's snapshots.
 */
public final class SnapshotStore {

  private static final String EVENT_TYPE = "Snapshot";

  /**
   * The format version of {@link Saved}. Snapshots with a newer format are ignored. A snapshot
   * without a format version has format 1.
   */
  private static final int FORMAT_VERSION = 1;

  private static final System.Logger LOG = System.getLogger(SnapshotStore.class.getName());

  /** A snapshot as JSON. */
  private record Saved(
      JsonNode state,
      long revision,
      UUID event,
      long position,
      byte[] commands,
      boolean all,
      int format) {}

  private final EventLog log;
  private final Snapshots snapshots;
  private final AtomicLong failures = new AtomicLong();

  public SnapshotStore(EventLog log, Snapshots snapshots) {
    this.log = log;
    this.snapshots = snapshots;
  }

  /** Returns whether snapshots are configured for the type of this state. */
  public boolean keeps(Object state) {
    return snapshots.of(state) != null;
  }

  /** Returns whether a snapshot of this state is due; see {@link SnapshotPolicy#isDue}. */
  public boolean isDue(Object state, long events, long bytes) {
    Snapshots.TypeSettings kind = snapshots.of(state);
    return kind != null && kind.policy().isDue(events, bytes);
  }

  /**
   * Returns the latest snapshot of a stream, or null if there is no usable snapshot.
   *
   * @param initial the decider's initial state, which determines the state type
   */
  public <S> @Nullable Snapshot<S> load(String stream, S initial) {
    Snapshots.TypeSettings kind = snapshots.of(initial);
    return kind == null ? null : load(kind, streamOf(kind.key(), stream));
  }

  /**
   * Returns the latest snapshot in the legacy format (version 1 of the JSON mapper), or null if
   * there is none. The legacy format may have altered some values. Use such a snapshot only if the
   * stream has been truncated, so that the state cannot be rebuilt from the events.
   */
  public <S> @Nullable Snapshot<S> loadFormer(String stream, S initial) {
    Snapshots.TypeSettings kind = snapshots.of(initial);
    String key = kind == null ? null : kind.legacyKey();
    return kind == null || key == null ? null : load(kind, streamOf(key, stream));
  }

  @SuppressWarnings("unchecked") // The stream contains only snapshots of this type.
  private <S> @Nullable Snapshot<S> load(Snapshots.TypeSettings kind, String snapshotStream) {
    Page newest = log.read(Read.stream(snapshotStream).backwards().atMost(1));
    if (newest.events().isEmpty() || Shredded.is(newest.events().getFirst())) {
      return null;
    }
    RecordedEvent event = newest.events().getFirst();
    try {
      byte[] data = event.event().data();
      Saved saved = PlainJson.MAPPER.readValue(data, Saved.class);
      if (saved.format() > FORMAT_VERSION) {
        return logFailure(
            String.format(
                Locale.ROOT,
                "%s has a snapshot of format %d, but this release supports formats up to %d",
                snapshotStream,
                saved.format(),
                FORMAT_VERSION));
      }
      return new Snapshot<>(
          (S) PlainJson.MAPPER.treeToValue(saved.state(), kind.type()),
          saved.revision(),
          saved.event(),
          saved.position(),
          new KnownCommands(saved.commands(), saved.all()),
          Subject.of(event),
          event.position());
    } catch (JacksonException | NullPointerException e) {
      return logFailure("a snapshot in " + snapshotStream + " is damaged: " + e.getMessage());
    }
  }

  /**
   * Logs a snapshot failure and returns null. The failure is not fatal, because reading the events
   * yields the same state, only more slowly.
   */
  private <S> @Nullable Snapshot<S> logFailure(String reason) {
    var level =
        failures.getAndIncrement() == 0 ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG;
    LOG.log(level, "reading all events instead of a snapshot because {0}", reason);
    return null;
  }

  /**
   * Saves a snapshot. Failures are logged instead of thrown, so that they do not affect the command
   * that triggered the snapshot.
   *
   * @return whether the snapshot was saved
   */
  public <S> boolean save(String stream, Snapshot<S> snapshot) {
    Snapshots.TypeSettings kind = snapshots.of(snapshot.state());
    if (kind == null) {
      return false;
    }
    String name = streamOf(kind.key(), stream);
    try {
      JsonNode state =
          PlainJson.MAPPER.readTree(
              PlainJson.MAPPER.writerFor(kind.type()).writeValueAsBytes(snapshot.state()));
      String difference =
          PlainJson.difference(snapshot.state(), PlainJson.MAPPER.treeToValue(state, kind.type()));
      if (difference != null) {
        logFailure("a snapshot would change the state: " + difference);
        return false;
      }
      var saved =
          new Saved(
              state,
              snapshot.revision(),
              snapshot.event(),
              snapshot.position(),
              snapshot.commands().save(),
              snapshot.commands().isComplete(),
              FORMAT_VERSION);
      AppendResult result = log.append(append(name, snapshot, saved));
      if (result instanceof AppendResult.Written written && isLimitDue(written)) {
        log.append(Append.limit(name, 1));
      }
      return true;
    } catch (RuntimeException e) { // from the store, the mapper or the state's own code
      logFailure("the snapshot could not be saved: " + e.getMessage());
      return false;
    }
  }

  /**
   * Returns whether to set the {@code $maxCount} metadata, which makes the snapshot stream keep
   * only its newest snapshot. The metadata is set after the 1st, 2nd, 4th, 8th snapshot and so on.
   * The repetitions cover the case in which an earlier attempt was lost.
   */
  private static boolean isLimitDue(AppendResult.Written written) {
    return Long.bitCount(written.revisions().getFirst() + 1) == 1;
  }

  /**
   * Builds the append that writes a snapshot. The id of the snapshot event is derived from the id
   * of the last event that the snapshot covers, so saving the same snapshot twice writes it only
   * once.
   */
  private static Append append(String stream, Snapshot<?> snapshot, Saved saved) {
    UUID id = UUID.nameUUIDFromBytes((stream + snapshot.event()).getBytes(StandardCharsets.UTF_8));
    byte[] data = PlainJson.MAPPER.writeValueAsBytes(saved);
    byte[] metadata =
        SubjectMetadata.derived(Subject.metadata(snapshot.subject()), snapshot.derivedFrom());
    var event = new ProposedEvent(id, EVENT_TYPE, ContentType.JSON, data, metadata, List.of());
    return Append.to(stream, ExpectedRevision.ANY, List.of(event));
  }

  private static String streamOf(String key, String stream) {
    return "snapshot-" + key + "-" + stream;
  }

  /** Returns the number of snapshots that could not be written or read. */
  public long failures() {
    return failures.get();
  }
}
