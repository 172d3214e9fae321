package dev.trimaran.events.node.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts blocks and bytes without a cache, in a store of N streams and in a store of 10 N. */
@Tag("slow")
class TableCostTest {

  private static final int N = 2000;
  private static final int SAMPLES = 200;
  private static final int BUFFER_BYTES = 16 << 10;

  private long ids;

  private static SimulatedStore store() {
    var index = new IndexConfig(9, 256, 0, 4, 0, Hashes::stream, BUFFER_BYTES);
    return new SimulatedStore(new Simulation(1), index, 1_000_000, Set.of());
  }

  private StreamAppend write(String stream, String type) {
    var event =
        new ProposedEvent(
            new EventId(1, ++ids),
            type,
            ContentType.BINARY,
            new byte[0],
            new byte[0],
            List.of("tag:" + stream));
    return new StreamAppend(stream, ExpectedRevision.ANY, List.of(event));
  }

  private EventCommand newStreams(int first) {
    return new EventCommand.Append(
        0,
        IntStream.range(first, first + 20).mapToObj(i -> write("s-" + i, "created")).toList(),
        null);
  }

  private CommandResult append(
      SimulatedStore store, String stream, @Nullable AppendCondition condition) {
    return store.get(
        store
            .node
            .writer()
            .write(new EventCommand.Append(0, List.of(write(stream, stream)), condition)));
  }

  private static EventQuery query(List<String> types, String... tags) {
    return new EventQuery(List.of(new EventQuery.Item(types, List.of(tags))));
  }

  private interface Operation {
    void run(String oldStream) throws IOException;
  }

  private static long reads(SimulatedStore store, int streams, Operation operation)
      throws IOException {
    long before = store.reads;
    for (int i = 0; i < SAMPLES; i++) {
      operation.run("s-" + i * (streams / SAMPLES));
    }
    return store.reads - before;
  }

  private Map<String, Long> measure(int streams) throws IOException {
    SimulatedStore store = store();
    for (int first = 0; first < streams; first += 20) {
      store.get(store.node.writer().write(newStreams(first)));
      if (first % (streams / 4) == 0) {
        append(store, "sparse", null);
      }
    }
    store.run(Duration.ofSeconds(5));
    Map<String, Long> costs = new LinkedHashMap<>();
    costs.put("bytes written for each stream", store.writtenBytes / streams);
    Map<String, Operation> operations = operations(store);
    for (Map.Entry<String, Operation> each : operations.entrySet()) {
      costs.put(each.getKey(), reads(store, streams, each.getValue()));
    }
    store.run(Duration.ofSeconds(5));
    long written = store.writtenBytes;
    store.get(store.node.raft().takeSnapshot());
    assertThat(store.writtenBytes - written).as("bytes of a checkpoint").isLessThan(BUFFER_BYTES);
    long read = store.reads;
    store.restart();
    store.get(store.node.raft().readIndex());
    assertThat(store.reads - read).as("reads of a restart").isLessThan(5);
    return costs;
  }

  private Map<String, Operation> operations(SimulatedStore store) {
    EventReader reader = store.node.reader();
    QueryReader queries = store.node.queries();
    Map<String, Operation> all = new LinkedHashMap<>();
    for (Direction direction : Direction.values()) {
      long from = direction == Direction.FORWARDS ? 0 : Long.MAX_VALUE;
      all.put(
          "old stream " + direction,
          old -> assertThat(reader.readStream(old, from, direction, 9, 9999).events()).hasSize(1));
      all.put(
          "sparse stream " + direction,
          old ->
              assertThat(reader.readStream("sparse", from, direction, 9, 9999).events())
                  .hasSize(4));
      all.put(
          "tag " + direction,
          old ->
              assertThat(
                      queries
                          .readMatching(query(List.of(), "tag:" + old), from, direction, 9, 9999)
                          .events())
                  .hasSize(1));
      all.put(
          "rare type " + direction,
          old ->
              assertThat(
                      queries
                          .readMatching(query(List.of("sparse")), from, direction, 9, 9999)
                          .events())
                  .hasSize(4));
    }
    all.put(
        "failed condition",
        old ->
            assertThat(
                    append(
                        store,
                        old,
                        new AppendCondition(query(List.of("created"), "tag:" + old), -1)))
                .isInstanceOf(CommandResult.ConditionFailed.class));
    all.put("append to an old stream", old -> append(store, old, null));
    all.put("append to a new stream", old -> append(store, "new" + old, null));
    all.put(
        "append with a condition",
        old ->
            append(
                store, "newer" + old, new AppendCondition(query(List.of(), "unused" + old), -1)));
    return all;
  }

  @Test
  void costsGrowOnlyWithTheLogarithmOfTheHistory() throws IOException {
    Map<String, Long> small = measure(N);
    Map<String, Long> large = measure(10 * N);
    System.out.println("at N: " + small + "\nat 10 N: " + large);
    small.forEach((name, cost) -> assertThat(large.get(name)).as(name).isLessThan(3 * cost));
  }

  @Test
  void applyingWaitsForAFlushAndThenContinues() {
    SimulatedStore store = store();
    append(store, "first", null);
    store.run(Duration.ofSeconds(1));
    store.fillDisk(0); // The log still has its preallocated segment.
    for (int first = 0; first < 600; first += 20) {
      store.node.writer().write(newStreams(first));
    }
    store.run(Duration.ofSeconds(20));
    assertThat(store.node.raft().view().committed()).isGreaterThan(30);
    // Each stream has three rows, and the table holds two buffers and a batch.
    assertThat(store.node.heads().streamCount()).isLessThan(BUFFER_BYTES / ChangedRows.ROW_BYTES);
    store.disk().settings(DiskSettings.HEALTHY);
    store.run(Duration.ofSeconds(5));
    assertThat(store.node.heads().streamCount()).isEqualTo(601);
  }
}
