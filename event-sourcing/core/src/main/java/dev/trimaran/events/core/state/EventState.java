package dev.trimaran.events.core.state;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.append.Deduplication;
import dev.trimaran.events.core.append.ExpectedRevisions;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.condition.TaggedEvents;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.stream.Scavenges;
import dev.trimaran.events.core.stream.StreamKey;
import dev.trimaran.events.core.stream.StreamRow;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.core.table.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine that evaluates commands in log order. The same commands produce
 * the same results and events on every node. It stores no events, and does not own the table: a
 * {@link LoadedCommand} brings the rows that it needs, and the caller receives the changed rows.
 *
 * <p>An append is checked in three steps: whether it is a retry ({@link Deduplication}), whether
 * its expected revisions match (the result lists every mismatch), and whether its condition holds.
 */
public final class EventState {

  /**
   * A fixed name whose hash is stored in each snapshot. Stream names are hashed with a secret key.
   * Comparing this hash on restore verifies that the snapshot was written with the same key.
   */
  private static final String PROBE = "$";

  private static final StreamKey NO_STREAM = new StreamKey(0, 0);

  private final RowKeys keys;
  private final Deduplication recent;
  private final Set<PlantedBug> bugs;

  /** Increases by one for each recorded event. Rejected and duplicate commands do not change it. */
  private long nextPosition;

  /** The highest command version applied so far. It never decreases. */
  private int commandVersion = CommandVersion.FIRST;

  private Scavenges scavenges = Scavenges.NONE;

  /** The position of the last event that is not a system event, or -1. */
  private long lastOrdinary = -1;

  /** The number of stream rows. */
  private long streams;

  /** The number of metadata streams, tombstones and gaps of imports. Checkpoints store it. */
  private long limitedStreams;

  /** Only for {@link PlantedBug#DELETIONS_FORGOTTEN}. */
  private long restoredPosition;

  /**
   * Creates an empty state.
   *
   * @param deduplicationEvents the number of recent event ids to remember for deduplication
   * @param bugs deliberate bugs, which the tests must detect
   */
  public EventState(RowKeys keys, int deduplicationEvents, Set<PlantedBug> bugs) {
    this.keys = keys;
    this.recent = new Deduplication(deduplicationEvents);
    this.bugs = Set.copyOf(bugs);
  }

  public RowKeys keys() {
    return keys;
  }

  /** Returns the position that the next event will be assigned. */
  public long nextPosition() {
    return nextPosition;
  }

  /** Returns the highest {@link CommandVersion} in the log. */
  public int commandVersion() {
    return commandVersion;
  }

  /** Returns the scavenge points in the log. The result is immutable. */
  public Scavenges scavenges() {
    return bugs.contains(PlantedBug.SCAVENGED_BY_THE_PRESENT)
        ? scavenges.with(scavenges.latest(), 0)
        : scavenges;
  }

  /** Returns the number of known streams, including deleted streams. */
  public long streams() {
    return streams;
  }

  /**
   * Evaluates a command and passes the events that it records to {@code sink}.
   *
   * @param version the command's {@link CommandVersion}, which selects the rules to apply
   */
  public CommandResult apply(
      LoadedCommand loaded, int version, ChangedRows changed, EventSink sink) {
    long before = nextPosition;
    commandVersion = Math.max(commandVersion, version);
    for (StreamRow row : loaded.rows()) {
      row.refresh(changed);
      row.foldScavenges(scavenges, bugs);
      if (bugs.contains(PlantedBug.DELETIONS_FORGOTTEN)) {
        row.forgetDeletionBefore(restoredPosition);
      }
    }
    var recording = new Recording(loaded, changed, sink);
    CommandResult result =
        switch (loaded.command()) {
          case EventCommand.Append append -> append(append, version, recording);
          case EventCommand.Tombstone tombstone -> tombstone(tombstone, recording);
          case EventCommand.Import imported -> importEvents(imported.events(), recording);
        };
    recording.storeType();
    check(before, result);
    return result;
  }

  /**
   * Checks the invariants after a command. A rejected or duplicate command must have recorded
   * nothing. For any other command, the position in the result must be the last position in the
   * log.
   */
  private void check(long before, CommandResult result) {
    if (result instanceof CommandResult.Written written && !written.repeated()) {
      Checks.that(
          written.position() == nextPosition - 1,
          "the command's last event must be the last event in the log",
          written.position(),
          nextPosition);
    } else {
      Checks.that(
          nextPosition == before,
          "a rejected or duplicate command must not record events",
          nextPosition,
          before);
    }
  }

  // ---- memory

  /** Returns the memory of the recent event IDs, which has a fixed maximum. */
  public long recentIdBytes() {
    return recent.heapBytes();
  }

  /**
   * Returns an upper bound for the IDs that writes have copied since a checkpoint at a position.
   */
  public long copiedBytesSince(long position) {
    return recent.rowBytes(Math.max(0, nextPosition - position));
  }

  // ---- append

  private CommandResult append(EventCommand.Append append, int version, Recording recording) {
    LoadedCommand loaded = recording.loaded;
    DuplicateWrites duplicates = duplicates(append.writes(), loaded, version);
    if (duplicates.isRetry()) {
      return duplicates.result();
    }
    List<CommandResult.Violation> violations = new ArrayList<>(duplicates.violations());
    for (int i = 0; i < append.writes().size(); i++) {
      StreamAppend write = append.writes().get(i);
      StreamState actual = loaded.state(write.stream());
      if (!isExpectationMet(write, actual) && !duplicates.hasConflict(i)) {
        violations.add(violation(i, write, actual));
      }
    }
    if (!violations.isEmpty()) {
      violations.sort((a, b) -> Integer.compare(a.index(), b.index()));
      return new CommandResult.Refused(violations);
    }
    if (append.condition() != null) {
      long found =
          loaded.violation(
              append.condition(), new TaggedEvents<>(keys, recording.changed), lastOrdinary);
      if (found >= 0) {
        return new CommandResult.ConditionFailed(found);
      }
    }
    CommandResult.Written written = record(append, recording);
    scavenges = scavenges.after(append, written);
    return written;
  }

  private boolean isExpectationMet(StreamAppend write, StreamState actual) {
    if (write.events().isEmpty()) {
      return ExpectedRevisions.isGuardMet(write.expected(), actual);
    }
    boolean stale =
        bugs.contains(PlantedBug.CHECK_NOT_ATOMIC)
            && write.expected() instanceof ExpectedRevision.Exactly(long revision)
            && actual.kind() == StreamState.Kind.LIVE
            && revision < actual.revision();
    return stale || ExpectedRevisions.isMet(write.expected(), actual);
  }

  /** Returns the stream key under which event ids are remembered for deduplication. */
  private StreamKey idScope(StreamKey key) {
    return bugs.contains(PlantedBug.REPEATED_BY_ID_ALONE) ? NO_STREAM : key;
  }

  private static CommandResult.Violation violation(
      int index, StreamAppend write, StreamState actual) {
    return new CommandResult.Violation(index, write.stream(), write.expected(), actual);
  }

  private DuplicateWrites duplicates(List<StreamAppend> writes, LoadedCommand loaded, int version) {
    var duplicates = new DuplicateWrites();
    Map<StreamKey, Integer> events = new HashMap<>();
    for (int i = 0; i < writes.size(); i++) {
      StreamAppend write = writes.get(i);
      StreamState actual = loaded.state(write.stream());
      if (write.events().isEmpty()) {
        duplicates.addGuard(write, actual);
      } else if (actual.kind() == StreamState.Kind.TOMBSTONED) {
        duplicates.addNew();
      } else {
        int count = write.events().size();
        StreamKey key = loaded.row(write.stream()).hash();
        int precedingEvents = events.merge(key, count, Integer::sum) - count;
        var found = find(write, key, version, precedingEvents);
        duplicates.addFinding(found, violation(i, write, actual), count);
      }
    }
    duplicates.finish();
    return duplicates;
  }

  /**
   * Looks up whether the events of a write were already recorded. A write is the part of an append
   * that goes to one stream.
   *
   * @param precedingEvents the number of events that earlier writes in the same append add to this
   *     stream
   */
  private Deduplication.LookupResult find(
      StreamAppend write, StreamKey key, int version, int precedingEvents) {
    return write.expected() instanceof ExpectedRevision.Exactly(long revision)
            && version >= CommandVersion.IDS_BEHIND_EXPECTED
        ? recent.find(idScope(key), write.events(), revision + 1 + precedingEvents)
        : recent.find(idScope(key), write.events());
  }

  private CommandResult.Written record(EventCommand.Append append, Recording recording) {
    List<StreamRevisions> written = new ArrayList<>(append.writes().size());
    for (StreamAppend write : append.writes()) {
      long before = recording.loaded.row(write.stream()).state().revision();
      if (write.events().isEmpty()) {
        written.add(new StreamRevisions(write.stream(), -1, before));
      } else {
        recording.append(write.stream(), before + 1, append.created(), write.events());
        written.add(
            new StreamRevisions(write.stream(), before + 1, before + write.events().size()));
      }
    }
    return new CommandResult.Written(written, nextPosition - 1, false);
  }

  // ---- tombstone

  private CommandResult tombstone(EventCommand.Tombstone tombstone, Recording recording) {
    String stream = tombstone.stream();
    StreamState actual = recording.loaded.state(stream);
    if (!ExpectedRevisions.isMet(tombstone.expected(), actual)) {
      return new CommandResult.Refused(
          List.of(new CommandResult.Violation(0, stream, tombstone.expected(), actual)));
    }
    recording.tombstone(stream, tombstone.created(), CommandCodec.tombstoneEvent(tombstone.id()));
    var last = new StreamRevisions(stream, ExpectedRevision.TOMBSTONE, ExpectedRevision.TOMBSTONE);
    return new CommandResult.Written(List.of(last), nextPosition - 1, false);
  }

  // ---- import

  private CommandResult importEvents(List<ImportedEvent> events, Recording recording) {
    List<CommandResult.Violation> violations = new ArrayList<>();
    Map<String, StreamState> pending = new HashMap<>();
    for (int i = 0; i < events.size(); i++) {
      ImportedEvent event = events.get(i);
      StreamState actual =
          pending.getOrDefault(event.stream(), recording.loaded.row(event.stream()).state());
      if (event.revision() > actual.revision()) {
        pending.put(event.stream(), new StreamState(StreamState.Kind.LIVE, event.revision()));
      } else {
        violations.add(
            new CommandResult.Violation(i, event.stream(), ExpectedRevision.ANY, actual));
      }
    }
    if (!violations.isEmpty()) {
      return new CommandResult.Refused(violations);
    }
    for (ImportedEvent event : events) {
      if (event.revision() == ExpectedRevision.TOMBSTONE) {
        recording.tombstone(event.stream(), event.created(), event.event());
      } else {
        recording.append(event.stream(), event.revision(), event.created(), List.of(event.event()));
      }
    }
    return new CommandResult.Written(List.of(), nextPosition - 1, false);
  }

  /** Records the events of one accepted command. */
  private final class Recording {
    private final LoadedCommand loaded;
    private final ChangedRows changed;
    private final EventSink sink;
    private int number;

    /** The type at {@link #lastOrdinary}. Consecutive events of a type change its row only once. */
    private @Nullable String unstoredType;

    Recording(LoadedCommand loaded, ChangedRows changed, EventSink sink) {
      this.loaded = loaded;
      this.changed = changed;
      this.sink = sink;
    }

    void append(String stream, long firstRevision, long created, List<ProposedEvent> events) {
      StreamRow row = loaded.row(stream);
      boolean isMetadata = StreamNames.isMetadata(stream);
      if (isMetadata ? !row.isStored() : firstRevision > row.state().revision() + 1) {
        limitedStreams++;
      }
      StreamKey scope = idScope(row.hash());
      long revision = firstRevision;
      for (ProposedEvent event : events) {
        boolean startsStream = row.state().revision() < 0;
        row.append(revision, nextPosition, keys, changed);
        recent.add(scope, event.id(), revision, nextPosition);
        add(stream, revision++, created, event, startsStream);
      }
      store(row);
      if (isMetadata) {
        StreamRow described = loaded.row(StreamNames.describedStream(stream));
        described.describe(events.getLast().data());
        store(described);
      }
    }

    void tombstone(String stream, long created, ProposedEvent event) {
      StreamRow row = loaded.row(stream);
      row.tombstone();
      store(row);
      limitedStreams++;
      add(stream, ExpectedRevision.TOMBSTONE, created, event, false);
    }

    private void store(StreamRow row) {
      if (!row.isStored()) {
        streams++;
      }
      row.store(changed);
    }

    private void add(
        String stream, long revision, long created, ProposedEvent event, boolean startsStream) {
      long position = nextPosition++;
      if (!StreamNames.isSystem(stream, event.type())) {
        if (!event.type().equals(unstoredType) || lastOrdinary < keys.spanStart(position)) {
          storeType();
        }
        unstoredType = event.type();
        lastOrdinary = position;
        if (!event.tags().isEmpty()) {
          TaggedEvents.addTags(event, position, keys, changed);
        }
      }
      if (number > 0 && bugs.contains(PlantedBug.POSITION_BEFORE_ORDER)) {
        position--;
      }
      sink.recorded(
          number++, new RecordedEvent(position, stream, revision, created, event, startsStream));
    }

    void storeType() {
      if (unstoredType != null) {
        changed.put(Row.ofPosition(keys.type(unstoredType, lastOrdinary), lastOrdinary));
      }
    }
  }

  // ---- checkpoint

  /** Takes a snapshot of the state, without the table. Later commands do not affect it. */
  public CheckpointPiece checkpoint() {
    StreamKey probe = keys.hash().hash(PROBE);
    Encoder head = new Encoder(128).i64(probe.high()).i64(probe.low());
    head.varint(nextPosition).varint(commandVersion).varint(lastOrdinary + 1);
    scavenges.encode(head.varint(streams).varint(limitedStreams));
    Deduplication ids = bugs.contains(PlantedBug.IDS_FORGOTTEN) ? new Deduplication(1) : recent;
    return CheckpointPiece.of(head.toBuffer()).then(ids.checkpoint());
  }

  /** Loads a {@link #checkpoint} into a newly created state. */
  public void restore(ByteBuffer encoded) throws DecodeException {
    var in = new Decoder(encoded);
    if (!new StreamKey(in.i64(), in.i64()).equals(keys.hash().hash(PROBE))) {
      throw new DecodeException(
          "the checkpoint was written with a different key for hashing stream names", 0);
    }
    nextPosition = in.varint();
    restoredPosition = nextPosition;
    commandVersion = (int) in.varint();
    if (commandVersion > CommandVersion.LATEST) {
      throw new DecodeException(
          "the checkpoint covers commands of unsupported version " + commandVersion, 0);
    }
    lastOrdinary = in.varint() - 1;
    streams = in.varint();
    limitedStreams = in.varint();
    scavenges = Scavenges.decode(in);
    recent.restore(in);
    in.end();
  }
}
