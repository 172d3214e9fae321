package dev.trimaran.events.core.state;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.append.Deduplication;
import dev.trimaran.events.core.append.ExpectedRevisions;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.condition.TaggedEvents;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.Growth;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.FirstRevisions;
import dev.trimaran.events.core.stream.NameHash;
import dev.trimaran.events.core.stream.StreamHeads;
import dev.trimaran.events.core.stream.StreamKey;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The deterministic state machine that evaluates commands in log order. The same commands produce
 * the same results and events on every node. It does not store the events.
 *
 * <p>An append is checked in three steps: whether it is a retry ({@link Deduplication}), whether
 * its expected revisions match (the result lists every mismatch), and whether its condition holds.
 */
public final class EventState {

  /**
   * The snapshot format that is used while all applied commands have {@link CommandVersion#FIRST}.
   */
  private static final int VERSION = 2;

  /** The snapshot format that also stores the highest command version applied so far. */
  private static final int VERSION_WITH_COMMANDS = 3;

  /** The snapshot format that also stores the {@link FirstRevisions}, if there are any. */
  private static final int VERSION_WITH_GAPS = 4;

  /**
   * A fixed name whose hash is stored in each snapshot. Stream names are hashed with a secret key.
   * Comparing this hash on restore verifies that the snapshot was written with the same key.
   */
  private static final String PROBE = "$";

  private static final StreamKey NO_STREAM = new StreamKey(0, 0);

  private final StreamHeads heads;
  private final Deduplication recent;
  private final TaggedEvents tagged;
  private final Scavenges scavenges;
  private final FirstRevisions firstRevisions = new FirstRevisions();
  private final Set<PlantedBug> bugs;

  /** Increases by one for each recorded event. Rejected and duplicate commands do not change it. */
  private long nextPosition;

  /** The highest command version applied so far. It never decreases. */
  private int commandVersion = CommandVersion.FIRST;

  /**
   * Creates an empty state.
   *
   * @param deduplicationEvents the number of recent event ids to remember for deduplication
   */
  public EventState(NameHash hash, int deduplicationEvents) {
    this(hash, deduplicationEvents, Set.of());
  }

  /** Creates an empty state with deliberate bugs, which the tests must detect. */
  public EventState(NameHash hash, int deduplicationEvents, Set<PlantedBug> bugs) {
    heads = new StreamHeads(hash);
    recent = new Deduplication(deduplicationEvents);
    tagged = new TaggedEvents(hash);
    scavenges = new Scavenges(heads);
    this.bugs = Set.copyOf(bugs);
  }

  /** Returns the position that the next event will be assigned. */
  public long nextPosition() {
    return nextPosition;
  }

  /**
   * Returns the highest {@link CommandVersion} in the log. Every member of the cluster can read
   * this version.
   */
  public int commandVersion() {
    return commandVersion;
  }

  /** Returns the state of a stream. */
  public StreamState state(String stream) {
    return stateOf(stream, heads.key(stream));
  }

  /**
   * Returns the state of the stream that holds the metadata of {@code stream}. The result is the
   * same whether or not {@code stream} has been permanently deleted.
   */
  public StreamState metadataStreamState(String stream) {
    return heads.state(heads.key(StreamNames.metadataOf(stream)));
  }

  /**
   * Returns the retention limits in a stream's metadata. For a metadata stream, returns fixed
   * limits under which only the last event is visible. For an imported stream with missing
   * revisions, {@code $tb} is at least the revision after the last gap.
   */
  public StreamMetadata metadata(String stream) {
    if (StreamNames.isMetadata(stream)) {
      return StreamMetadata.OF_METADATA;
    }
    StreamKey key = heads.key(stream);
    return firstRevisions.applyTo(key, heads.metadata(key));
  }

  /**
   * Returns the latest scavenge (cleanup of deleted and expired events), which specifies the events
   * that may be removed from disk. The result is immutable.
   */
  public Scavenge scavenge() {
    Scavenge latest = scavenges.latest();
    return bugs.contains(PlantedBug.SCAVENGED_BY_THE_PRESENT)
        ? new Scavenge(latest.point(), heads.scavenge(latest.removed(), 0))
        : latest;
  }

  /** Returns the number of known streams, including deleted streams. */
  public long streams() {
    return heads.count();
  }

  /**
   * Returns the state of a stream. If a stream is tombstoned (permanently deleted), its metadata
   * stream is reported as tombstoned too.
   */
  private StreamState stateOf(String stream, StreamKey key) {
    if (StreamNames.isMetadata(stream)) {
      StreamState described = heads.state(heads.key(StreamNames.describedStream(stream)));
      if (described.kind() == StreamState.Kind.TOMBSTONED) {
        return described;
      }
    }
    return heads.state(key);
  }

  /**
   * Evaluates a command and passes the events that it records to {@code sink}.
   *
   * @param version the command's {@link CommandVersion}, which selects the rules to apply
   */
  public CommandResult apply(EventCommand command, int version, EventSink sink) {
    long before = nextPosition;
    commandVersion = Math.max(commandVersion, version);
    CommandResult result =
        switch (command) {
          case EventCommand.Append append -> append(append, version, sink);
          case EventCommand.Tombstone tombstone -> tombstone(tombstone, sink);
          case EventCommand.Import imported -> importEvents(imported.events(), sink);
        };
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

  /** Returns the memory of the tables that grow with the history. */
  public long tableBytes() {
    return heads.heapBytes()
        + tagged.heapBytes()
        + firstRevisions.heapBytes()
        + scavenges.latest().removed().extraHeapBytes();
  }

  /**
   * Returns an upper bound for the pages that writes have copied since a checkpoint at a position.
   */
  public long copiedBytesSince(long position) {
    long events = Math.max(0, nextPosition - position);
    return recent.rowBytes(events)
        + Math.min(events * StreamHeads.COPIED_BYTES, heads.count() * StreamHeads.STREAM_BYTES);
  }

  /** Returns the memory of the recent event IDs, which has a fixed maximum. */
  public long recentIdBytes() {
    return recent.heapBytes();
  }

  /**
   * Estimates the memory that a command would add if it were applied now. A retry must get its
   * original result even from a full store. An append with an outdated expected revision may be an
   * older retry, so it may use the reserve for deletions, and will most likely need none of it.
   *
   * @param isIndexed tests whether the open index segment has a term
   * @param maxBytes the growth beyond which the result need not be exact
   */
  public Growth growth(EventCommand command, Predicate<IndexTerm> isIndexed, long maxBytes) {
    Growth growth = new GrowthEstimate(heads, tagged, isIndexed).of(command, maxBytes);
    if (growth.total() == 0 || !(command instanceof EventCommand.Append append)) {
      return growth;
    }
    List<StreamKey> keys =
        append.writes().stream().map(write -> heads.key(write.stream())).toList();
    if (duplicates(append.writes(), keys, CommandVersion.LATEST_FOR_APPENDS).isRetry()) {
      return Growth.NONE;
    }
    return append.writes().stream().anyMatch(this::isOutdated)
        ? new Growth(0, 0, growth.total(), 0)
        : growth;
  }

  private boolean isOutdated(StreamAppend write) {
    return switch (write.expected()) {
      case ExpectedRevision.Exactly(long revision) -> revision < state(write.stream()).revision();
      case ExpectedRevision.NoStream ignored ->
          state(write.stream()).kind() == StreamState.Kind.LIVE;
      default -> false;
    };
  }

  // ---- append

  private CommandResult append(EventCommand.Append append, int version, EventSink sink) {
    List<StreamKey> keys = new ArrayList<>(append.writes().size());
    for (StreamAppend write : append.writes()) {
      keys.add(heads.key(write.stream()));
    }
    DuplicateWrites duplicates = duplicates(append.writes(), keys, version);
    if (duplicates.isRetry()) {
      return duplicates.result();
    }
    List<CommandResult.Violation> violations = new ArrayList<>(duplicates.violations());
    for (int i = 0; i < keys.size(); i++) {
      StreamAppend write = append.writes().get(i);
      StreamState actual = stateOf(write.stream(), keys.get(i));
      if (!isExpectationMet(write, actual) && !duplicates.hasConflict(i)) {
        violations.add(violation(i, write, actual));
      }
    }
    if (!violations.isEmpty()) {
      violations.sort((a, b) -> Integer.compare(a.index(), b.index()));
      return new CommandResult.Refused(violations);
    }
    if (append.condition() != null) {
      long found = tagged.violation(append.condition());
      if (found >= 0) {
        return new CommandResult.ConditionFailed(found);
      }
    }
    CommandResult.Written written = record(append.writes(), keys, sink);
    scavenges.onRecorded(append, written);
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

  private DuplicateWrites duplicates(List<StreamAppend> writes, List<StreamKey> keys, int version) {
    var duplicates = new DuplicateWrites();
    Map<StreamKey, Integer> events = new HashMap<>();
    for (int i = 0; i < writes.size(); i++) {
      StreamAppend write = writes.get(i);
      StreamState actual = stateOf(write.stream(), keys.get(i));
      if (write.events().isEmpty()) {
        duplicates.addGuard(write, actual);
      } else if (actual.kind() == StreamState.Kind.TOMBSTONED) {
        duplicates.addNew();
      } else {
        int count = write.events().size();
        int precedingEvents = events.merge(keys.get(i), count, Integer::sum) - count;
        var found = find(write, keys.get(i), version, precedingEvents);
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

  private CommandResult.Written record(
      List<StreamAppend> writes, List<StreamKey> keys, EventSink sink) {
    List<StreamRevisions> written = new ArrayList<>(writes.size());
    int number = 0;
    for (int i = 0; i < writes.size(); i++) {
      StreamAppend write = writes.get(i);
      StreamKey key = keys.get(i);
      long before = heads.state(key).revision();
      if (write.events().isEmpty()) {
        written.add(new StreamRevisions(write.stream(), -1, before));
        continue;
      }
      long revision = before;
      for (ProposedEvent event : write.events()) {
        revision++;
        recent.add(idScope(key), event.id(), revision, nextPosition);
        tagged.add(write.stream(), event, nextPosition);
        sink.recorded(
            visiblePosition(nextPosition, number), number++, write.stream(), revision, event);
        nextPosition++;
      }
      heads.recordAppend(key, revision);
      applyMetadata(write.stream(), key, write.events().getLast());
      written.add(new StreamRevisions(write.stream(), before + 1, revision));
    }
    return new CommandResult.Written(written, nextPosition - 1, false);
  }

  /**
   * Returns the position to report for an event. This is always {@code position}, unless a test has
   * enabled {@link PlantedBug#POSITION_BEFORE_ORDER}.
   */
  private long visiblePosition(long position, int number) {
    boolean disordered = number > 0 && bugs.contains(PlantedBug.POSITION_BEFORE_ORDER);
    return disordered ? position - 1 : position;
  }

  /**
   * If an event was written to a metadata stream, uses it as the new metadata of the corresponding
   * data stream.
   */
  private void applyMetadata(String stream, StreamKey key, ProposedEvent event) {
    if (StreamNames.isMetadata(stream)) {
      heads.markAsMetadataStream(key);
      StreamKey described = heads.key(StreamNames.describedStream(stream));
      heads.described(described, event.data());
    }
  }

  // ---- tombstone

  private CommandResult tombstone(EventCommand.Tombstone tombstone, EventSink sink) {
    String stream = tombstone.stream();
    StreamKey key = heads.key(stream);
    StreamState actual = stateOf(stream, key);
    if (!ExpectedRevisions.isMet(tombstone.expected(), actual)) {
      return new CommandResult.Refused(
          List.of(new CommandResult.Violation(0, stream, tombstone.expected(), actual)));
    }
    ProposedEvent event = CommandCodec.tombstoneEvent(tombstone.id());
    heads.recordTombstone(key);
    tagged.add(stream, event, nextPosition);
    sink.recorded(nextPosition, 0, stream, ExpectedRevision.TOMBSTONE, event);
    nextPosition++;
    var last = new StreamRevisions(stream, ExpectedRevision.TOMBSTONE, ExpectedRevision.TOMBSTONE);
    return new CommandResult.Written(List.of(last), nextPosition - 1, false);
  }

  // ---- import

  private CommandResult importEvents(List<ImportedEvent> events, EventSink sink) {
    List<StreamKey> keys = events.stream().map(event -> heads.key(event.stream())).toList();
    List<CommandResult.Violation> violations = new ArrayList<>();
    Map<StreamKey, StreamState> pending = new HashMap<>();
    for (int i = 0; i < events.size(); i++) {
      ImportedEvent event = events.get(i);
      StreamState actual = pending.computeIfAbsent(keys.get(i), heads::state);
      if (event.revision() > actual.revision()) {
        pending.put(keys.get(i), new StreamState(StreamState.Kind.LIVE, event.revision()));
      } else {
        violations.add(
            new CommandResult.Violation(i, event.stream(), ExpectedRevision.ANY, actual));
      }
    }
    if (!violations.isEmpty()) {
      return new CommandResult.Refused(violations);
    }
    for (int i = 0; i < events.size(); i++) {
      importEvent(events.get(i), keys.get(i), i, sink);
    }
    return new CommandResult.Written(List.of(), nextPosition - 1, false);
  }

  private void importEvent(ImportedEvent imported, StreamKey key, int number, EventSink sink) {
    String stream = imported.stream();
    long revision = imported.revision();
    if (revision == ExpectedRevision.TOMBSTONE) {
      heads.recordTombstone(key);
    } else {
      if (revision > heads.state(key).revision() + 1 && !StreamNames.isMetadata(stream)) {
        firstRevisions.set(key, revision);
      }
      recent.add(idScope(key), imported.event().id(), revision, nextPosition);
      heads.recordAppend(key, revision);
      applyMetadata(stream, key, imported.event());
    }
    tagged.add(stream, imported.event(), nextPosition);
    sink.recorded(nextPosition++, number, stream, revision, imported.event());
  }

  // ---- checkpoint

  /**
   * Takes a snapshot of the state, called a checkpoint, as a sequence of pieces, which are encoded
   * on demand. Commands may be applied during the iteration and do not affect the snapshot.
   */
  public Iterator<CheckpointPiece> checkpoint() {
    StreamKey key = heads.key(PROBE);
    CheckpointPiece head = head(key);
    boolean omitIds = bugs.contains(PlantedBug.IDS_FORGOTTEN);
    Deduplication ids = omitIds ? new Deduplication(1) : recent;
    var first =
        new ArrayDeque<>(
            List.of(head, ids.checkpoint(), tagged.checkpoint(), scavenges.checkpoint()));
    Iterator<CheckpointPiece> rest = heads.checkpoint(bugs);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return rest.hasNext();
      }

      @Override
      public CheckpointPiece next() {
        return first.isEmpty() ? rest.next() : first.remove();
      }
    };
  }

  private CheckpointPiece head(StreamKey key) {
    // Use the oldest format that can hold the state, so that older releases can read it.
    int version =
        commandVersion == CommandVersion.FIRST
            ? VERSION
            : firstRevisions.isEmpty() ? VERSION_WITH_COMMANDS : VERSION_WITH_GAPS;
    var head = new Encoder(32).u8(version);
    head.i64(key.high()).i64(key.low()).varint(nextPosition);
    if (version != VERSION) {
      head.varint(commandVersion);
    }
    CheckpointPiece piece = CheckpointPiece.of(head.toBuffer());
    return version == VERSION_WITH_GAPS ? piece.then(firstRevisions.checkpoint()) : piece;
  }

  /** Returns the number of pieces in a {@link #checkpoint}. */
  public static int pieces() {
    return 4 + StreamHeads.pieces();
  }

  /**
   * Loads one piece of a checkpoint. Pieces must be loaded in order, into a newly created state.
   *
   * @param piece the index of the piece
   */
  public void restore(int piece, ByteBuffer encoded) throws DecodeException {
    switch (piece) {
      case 0 -> {
        var in = new Decoder(encoded);
        int version = in.u8();
        if (version < VERSION || version > VERSION_WITH_GAPS) {
          throw new DecodeException("unknown checkpoint version " + version, 0);
        }
        if (!new StreamKey(in.i64(), in.i64()).equals(heads.key(PROBE))) {
          throw new DecodeException(
              "the checkpoint was written with a different key for hashing stream names", 1);
        }
        nextPosition = in.varint();
        commandVersion = version == VERSION ? CommandVersion.FIRST : (int) in.varint();
        if (version == VERSION_WITH_GAPS) {
          firstRevisions.restore(in);
        }
        in.end();
        if (commandVersion > CommandVersion.LATEST) {
          throw new DecodeException(
              "the checkpoint covers commands of unsupported version " + commandVersion, 1);
        }
        Checks.that(nextPosition >= 0, "the next position must not be negative");
      }
      case 1 -> recent.restore(encoded);
      case 2 -> tagged.restore(encoded);
      case 3 -> scavenges.restore(encoded);
      default -> heads.restore(piece - 4, encoded);
    }
  }
}
