package dev.trimaran.events.node.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.machine.EventResult;
import dev.trimaran.events.node.machine.MachineContext;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.events.node.table.TableContext;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;

/** A state machine with its index, a reader, and a list of all recorded events. */
final class ReaderFixture {

  final Simulation simulation;
  final MemoryLog log = new MemoryLog();
  final EventIndex index;
  final EventMachine machine;
  final LogEventReader reader;
  final List<RecordedEvent> events = new ArrayList<>();

  /** The log index of each event. */
  final List<Long> entries = new ArrayList<>();

  final List<EventCommand> commands = new ArrayList<>();
  long now = 1_000_000_000L;
  private long ids;

  ReaderFixture(long seed, int segmentEvents, long recentBytes, ToLongFunction<String> hash) {
    simulation = new Simulation(seed);
    MemoryAccount memory = MemoryAccount.forRoles(Purpose.EVENT_DATA);
    index =
        new EventIndex(
            simulation.world(new NodeId(1)),
            new IndexConfig(5, segmentEvents, 1 << 16, 4, recentBytes, hash, 4096),
            seed,
            memory,
            failure -> {
              throw new AssertionError(failure);
            });
    var keys = new RowKeys(new SipHash(1, 2), segmentEvents);
    var table =
        new TableContext(
            simulation.world(new NodeId(1)),
            memory,
            index.caches().blocks(),
            1024,
            Set.of(),
            failure -> {
              throw new AssertionError(failure);
            });
    machine =
        new EventMachine(
            new MachineContext(() -> new EventState(keys, 1000, Set.of()), table), index, memory);
    reader = new LogEventReader(index, machine, log, () -> now, point -> 0);
  }

  ProposedEvent event(String type, int bytes, String... tags) {
    ids++;
    return new ProposedEvent(
        new EventId(7, ids), type, ContentType.BINARY, new byte[bytes], new byte[0], List.of(tags));
  }

  CommandResult append(String stream, ProposedEvent... events) {
    return apply(
        new EventCommand.Append(
            now, List.of(new StreamAppend(stream, ExpectedRevision.ANY, List.of(events))), null));
  }

  CommandResult metadata(String stream, String json) {
    ids++;
    return append(
        StreamNames.metadataOf(stream),
        new ProposedEvent(
            new EventId(8, ids),
            "$metadata",
            ContentType.JSON,
            json.getBytes(UTF_8),
            new byte[0],
            List.of()));
  }

  /** Applies a command without publishing its events to readers. */
  CommandResult apply(EventCommand command) {
    byte[] bytes = CommandCodec.encode(command);
    long entry = log.append(bytes);
    commands.add(command);
    CommandResult result = ((EventResult) machine.apply(entry, 1, bytes)).result();
    if (result instanceof CommandResult.Written written && !written.repeated()) {
      record(entry, command, written);
    }
    return result;
  }

  private void record(long entry, EventCommand command, CommandResult.Written written) {
    switch (command) {
      case EventCommand.Append append -> {
        for (int i = 0; i < append.writes().size(); i++) {
          StreamAppend write = append.writes().get(i);
          long revision = written.written().get(i).first();
          for (ProposedEvent event : write.events()) {
            add(
                entry,
                new RecordedEvent(
                    events.size(), write.stream(), revision++, append.created(), event));
          }
        }
      }
      case EventCommand.Import _ ->
          throw new IllegalArgumentException("the fixture has no imports");
      case EventCommand.Tombstone end ->
          add(
              entry,
              new RecordedEvent(
                  events.size(),
                  end.stream(),
                  ExpectedRevision.TOMBSTONE,
                  end.created(),
                  CommandCodec.tombstoneEvent(end.id())));
    }
  }

  private void add(long entry, RecordedEvent event) {
    events.add(event);
    entries.add(entry);
  }

  /** Finishes the batch, which lets the index seal segments. */
  void publish() {
    machine.batchApplied(log.lastIndex());
    simulation.run(Duration.ofMillis(5));
  }

  /** Removes an event's payload, as a scavenge does on this node. */
  void scavenge(int position) throws IOException {
    long entry = entries.get(position);
    int number = position - entries.indexOf(entry);
    EventCommand command = commands.get((int) entry - 1);
    log.replace(entry, CommandCodec.encode(command, CommandVersion.LATEST, one -> one == number));
  }
}
