package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.Subject;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import dev.trimaran.json.ValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores snapshots in the log. Each stream has a companion stream for its snapshots, such as {@code
 * snapshot-Account.1f2e3d4c-account-7}. The name includes a hash of the state's schema, so two
 * application versions that run concurrently do not overwrite each other's snapshots.
 *
 * @hidden for the toolkit's own packages
 */
public final class SnapshotStore {

  private static final System.Logger LOG = System.getLogger(SnapshotStore.class.getName());

  /**
   * The details with which a session replaces a snapshot.
   *
   * @param expected the last revision of the snapshot stream
   * @param advances whether the new snapshot is known to end at a later event than the old snapshot
   * @param preserved the old snapshot, if it must be copied to an archive stream
   */
  record Replacement(
      UUID lastEvent,
      Provenance provenance,
      CommandHistory commands,
      StateSubjects subjects,
      long expected,
      boolean advances,
      @Nullable StoredSnapshot preserved) {}

  enum Outcome {
    SAVED,
    /** Another session has written the snapshot stream or a side stream. */
    CONFLICT,
    FAILED
  }

  private final EventLog log;
  private final Snapshots snapshots;
  private final AtomicBoolean hasLoggedFailure = new AtomicBoolean();

  public SnapshotStore(EventLog log, Snapshots snapshots) {
    this.log = log;
    this.snapshots = snapshots;
  }

  EventLog log() {
    return log;
  }

  Snapshots settings() {
    return snapshots;
  }

  /** Returns whether a snapshot of this state is due; see {@link SnapshotPolicy#isDue}. */
  public boolean isDue(Object state, long events, long bytes) {
    Snapshots.TypeSettings kind = snapshots.of(state);
    return kind != null && kind.policy().isDue(events, bytes);
  }

  /**
   * Returns whether a snapshot has the fields of the state's type. Its key usually proves that, but
   * says nothing about the application's mapper.
   */
  static boolean fits(Snapshots.TypeSettings kind, StoredSnapshot stored, ValueMapper mapper) {
    StateJson json = Objects.requireNonNull(stored.saved()).json();
    boolean isProven =
        !kind.unverifiedKeys().contains(stored.schema())
            && json.format() != StoredSnapshot.MAPPED_FORMAT;
    return kind.readableKeys().contains(stored.schema())
        && (isProven || json.matches(kind.type(), mapper));
  }

  @SuppressWarnings("unchecked") // The stream contains only snapshots of this type.
  <S> @Nullable Snapshot<S> decode(
      Snapshots.TypeSettings kind, StoredSnapshot stored, ValueMapper mapper) {
    String name = stored.event().stream();
    StoredSnapshot.Saved saved = stored.saved();
    if (saved == null || saved.state().isNull()) {
      if (!stored.isErased() && stored.splitKey() != null) {
        logFailure(
            "the key for " + name + " is missing, or this user may not read snapshot-keys-*");
      } else if (!stored.isErased()) {
        logFailure("the snapshot in " + name + " is damaged, or has the format of a newer release");
      }
      return null;
    }
    if (!fits(kind, stored, mapper)) {
      logFailure("the snapshot in " + name + " has other fields than the state");
      return null;
    }
    try {
      return stored.with((S) saved.json().read(kind.type(), mapper));
    } catch (ValueException e) {
      logFailure("the snapshot in " + name + " cannot be read: " + e.getMessage());
      return null;
    }
  }

  /** Logs a failure, which only costs time as long as the stream has its events. */
  void logFailure(String reason) {
    boolean isFirst = !hasLoggedFailure.getAndSet(true);
    var level = isFirst ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG;
    LOG.log(level, "cannot use a snapshot because {0}", reason);
  }

  void warnOnce(String message) {
    warnOnce(message, message);
  }

  /** Logs only the first message of a topic as a warning. */
  void warnOnce(String topic, String message) {
    LOG.log(snapshots.recordWarning(topic), message);
  }

  Outcome replace(
      Snapshots.TypeSettings kind,
      String stream,
      Object state,
      ValueMapper mapper,
      Replacement replacement) {
    String name = StoredSnapshot.streamOf(kind.key(), stream);
    try {
      return replace(name, stream, StateJson.of(state, kind.type(), mapper), replacement);
    } catch (RuntimeException e) { // from the store, the mapper or the state's own code
      logSaveFailure(kind, stream, e);
      return Outcome.FAILED;
    }
  }

  private Outcome replace(String name, String stream, StateJson state, Replacement replacement) {
    CommandHistory commands = replacement.commands();
    if (!commands.isIndexDue()) {
      return write(append(name, stream, state, replacement, commands.withoutIndexing()));
    }
    try {
      var last = new KnownEvent(replacement.provenance().revision(), replacement.lastEvent());
      CommandHistory.Prepared indexed = commands.indexThrough(last);
      return indexed == null
          ? Outcome.CONFLICT
          : write(append(name, stream, state, replacement, indexed));
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.DENIED && e.kind() != EventLogException.Kind.INVALID) {
        throw e;
      }
      // Permissions or size limits that exclude the index must not prevent the snapshot.
      Outcome outcome = write(append(name, stream, state, replacement, commands.withoutIndexing()));
      commands.warnOfRejection(e);
      return outcome;
    }
  }

  private Outcome write(Append append) {
    AppendResult result = log.append(append);
    if (!(result instanceof AppendResult.Written written)) {
      return Outcome.CONFLICT;
    }
    if (isLimitDue(written)) {
      String name = append.writes().getFirst().stream();
      try {
        log.append(Append.limit(name, 1));
      } catch (EventLogException e) {
        warnOnce(
            "limit",
            "stream "
                + name
                + " keeps old snapshots until its $maxCount can be set: "
                + e.getMessage());
      }
    }
    return Outcome.SAVED;
  }

  /** Warns once for each kind of failure, so that an outage does not hide an oversized state. */
  private void logSaveFailure(Snapshots.TypeSettings kind, String stream, RuntimeException cause) {
    warnOnce(
        kind.key() + " " + (cause instanceof EventLogException known ? known.kind() : "state"),
        "the snapshot of stream "
            + stream
            + " could not be saved, so commands read all events since its last snapshot: "
            + cause.getMessage());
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
   * Builds the append that writes a snapshot. The ID is derived from the last event that the
   * snapshot covers. A second snapshot at that event needs another ID, or the log would take it for
   * a retry.
   */
  private Append append(
      String name,
      String stream,
      StateJson state,
      Replacement replacement,
      CommandHistory.Prepared commands) {
    var saved =
        new StoredSnapshot.Saved(
            state.tree(),
            replacement.provenance().revision(),
            replacement.lastEvent(),
            replacement.provenance().position(),
            KnownCommands.encode(commands.list().entries()),
            commands.list().isComplete(),
            state.format());
    byte[] data = PlainJson.MAPPER.writeValueAsBytes(saved);
    SideStream shares = SplitKey.sharesOf(log, stream);
    StateSubjects.Erasable content = replacement.subjects().protect(data, shares, saved.position());
    String source = name + saved.event();
    ObjectNode fields =
        StreamMetadata.parse(content.metadata()) instanceof ObjectNode named
            ? named
            : PlainJson.MAPPER.createObjectNode();
    fields.set(Provenance.FIELD, PlainJson.MAPPER.valueToTree(replacement.provenance()));
    long last = replacement.expected();
    List<StreamAppend> writes = new ArrayList<>();
    writes.add(
        new StreamAppend(
            name,
            last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last),
            event(
                replacement.advances() ? source : source + " " + last,
                stream,
                content.data(),
                PlainJson.MAPPER.writeValueAsBytes(fields))));
    writes.addAll(commands.writes());
    writes.addAll(content.writes());
    if (replacement.preserved() != null) {
      writes.add(archive(stream, replacement.preserved()));
    }
    return new Append(writes, null);
  }

  /** Copies a snapshot to a stream without retention, for a rollback or a faulty conversion. */
  private static StreamAppend archive(String stream, StoredSnapshot snapshot) {
    String name = StoredSnapshot.streamOf(snapshot.archiveKey(), stream);
    RecordedEvent original = snapshot.event();
    long source = Subject.of(original) == null ? -1 : original.position();
    byte[] metadata = SubjectMetadata.derived(original.event().metadata(), source);
    return new StreamAppend(
        name,
        ExpectedRevision.ANY,
        event(name + original.id(), stream, original.event().data(), metadata));
  }

  private static List<ProposedEvent> event(
      String idSource, String stream, byte[] data, byte[] metadata) {
    return List.of(
        new ProposedEvent(
            StoredSnapshot.idOf(idSource),
            StoredSnapshot.TYPE,
            ContentType.JSON,
            data,
            metadata,
            List.of(StoredSnapshot.tagOf(stream))));
  }

  /** Returns a request for the snapshots of a stream, including those that have been replaced. */
  public static Read readAll(String stream) {
    return TruncatedStream.query(List.of(StoredSnapshot.tagOf(stream))).upToDate();
  }
}
