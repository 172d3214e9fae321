package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.append.Deduplication;
import dev.trimaran.events.core.append.ExpectedRevisions;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.NameHash;
import dev.trimaran.events.core.stream.StreamKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The state machine of release 0.6.0, which keeps all of its tables in memory. */
final class ModelState {

  private final StreamHeads heads;
  private final Deduplication recent;
  private final TaggedEvents tagged;
  private final Scavenges scavenges;
  private final FirstRevisions firstRevisions = new FirstRevisions();

  /** Increases by one for each recorded event. Rejected and duplicate commands do not change it. */
  private long nextPosition;

  public ModelState(NameHash hash, int deduplicationEvents) {
    heads = new StreamHeads(hash);
    recent = new Deduplication(deduplicationEvents);
    tagged = new TaggedEvents(hash);
    scavenges = new Scavenges(heads);
  }

  /** Returns the position that the next event will be assigned. */
  public long nextPosition() {
    return nextPosition;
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

  Scavenge scavenge() {
    return scavenges.latest();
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
    return switch (command) {
      case EventCommand.Append append -> append(append, version, sink);
      case EventCommand.Tombstone tombstone -> tombstone(tombstone, sink);
      case EventCommand.Import imported -> importEvents(imported.events(), sink);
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
    return ExpectedRevisions.isMet(write.expected(), actual);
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
        ? recent.find(key, write.events(), revision + 1 + precedingEvents)
        : recent.find(key, write.events());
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
        recent.add(key, event.id(), revision, nextPosition);
        tagged.add(write.stream(), event, nextPosition);
        sink.recorded(nextPosition, number++, write.stream(), revision, event);
        nextPosition++;
      }
      heads.recordAppend(key, revision);
      applyMetadata(write.stream(), key, write.events().getLast());
      written.add(new StreamRevisions(write.stream(), before + 1, revision));
    }
    return new CommandResult.Written(written, nextPosition - 1, false);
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
      recent.add(key, imported.event().id(), revision, nextPosition);
      heads.recordAppend(key, revision);
      applyMetadata(stream, key, imported.event());
    }
    tagged.add(stream, imported.event(), nextPosition);
    sink.recorded(nextPosition++, number, stream, revision, imported.event());
  }
}
