package dev.trimaran.cache.core.commands.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the entries and pending entries of a stream with sorted maps under random operations.
 */
class StreamValuePropertyTest {

  private static final int STEPS = 5000;
  private static final Name GROUP = new Name(new byte[] {'g'});

  private final TreeMap<StreamId, List<String>> entries = new TreeMap<>();
  private final TreeMap<StreamId, String> pending = new TreeMap<>();
  private final ValueLimits limits = new ValueLimits();
  private StreamValue stream = new StreamValue();
  private SeededRandomness random = new SeededRandomness(0);

  static LongStream seeds() {
    return Seeds.range(6);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void randomOperationsMatchASortedMapModel(long seed) {
    random = new SeededRandomness(seed);
    limits.streamChunkEntries(List.of(215, 0, 7, 26, 63, 124).get(Math.floorMod(seed, 6)));
    stream.addGroup(GROUP);
    for (int step = 0; step < STEPS; step++) {
      try {
        step(seed % 2 == 0);
        assertThat(stream.size()).isEqualTo(entries.size());
        if (step % 100 == 0) {
          compareAll();
        }
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ", step " + step, e);
      }
    }
    stream.entries().trim(Trim.below(StreamId.MAX));
    stream.removeGroup(group());
    assertThat(stream.bytes()).isEqualTo(new StreamValue().bytes());
  }

  private void step(boolean staysShort) {
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3, 4 -> append();
      case 5 -> delete(random.nextInt(2) == 0 ? someId() : stream.entries().lastEntryId());
      case 6 -> trim(staysShort);
      case 7 -> compareRange(someId(), someId(), random.nextInt(2) == 0);
      case 8, 9, 10, 11 -> assign();
      case 12, 13 -> acknowledge();
      case 14 -> stream.setMetadata(stream.entries().lastEntryId(), StreamId.MIN, 0);
      default -> seldom();
    }
  }

  private ConsumerGroup group() {
    return Objects.requireNonNull(stream.group(GROUP));
  }

  private StreamId someId() {
    long first = stream.entries().firstId().ms();
    long span = Math.max(0, stream.lastId().ms() - first);
    return new StreamId(first + random.nextInt((int) span + 2), random.nextInt(3));
  }

  private void append() {
    StreamId last = stream.lastId();
    StreamId id = random.nextInt(2) == 0 ? last.next() : new StreamId(last.ms() + 1, 0);
    List<String> fields = new ArrayList<>(List.of("f", text()));
    while (random.nextInt(4) == 0) {
      fields.addAll(List.of(text(), text()));
    }
    stream.append(id, Arguments.of(fields.toArray(String[]::new)), 0, limits);
    entries.put(id, fields);
  }

  /** Returns integers of every width, and strings near the size limits of listpack encodings. */
  private String text() {
    return switch (random.nextInt(40)) {
      case 0 ->
          "x".repeat(List.of(60, 123, 4093, 16_375).get(random.nextInt(4)) + random.nextInt(6));
      case 1, 2, 3 -> "0" + random.nextInt(9);
      default -> Long.toString(random.nextLong() >> random.nextInt(64));
    };
  }

  private void delete(StreamId id) {
    assertThat(stream.delete(id)).isEqualTo(entries.remove(id) != null);
  }

  private void trim(boolean much) {
    long length = Math.max(0, entries.size() - random.nextInt(much ? 12 : 3));
    StreamId minId = much ? someId() : stream.entries().firstId().next();
    boolean byLength = random.nextInt(2) == 0;
    long stays = byLength ? length : entries.tailMap(minId).size();
    Trim trim = byLength ? Trim.toLength(length) : Trim.below(minId);
    if (random.nextInt(2) == 0) {
      stream.entries().trim(trim.byWholeChunks(0));
      assertThat((long) stream.size()).isGreaterThanOrEqualTo(stays);
      stays = stream.size();
    } else {
      stream.entries().trim(trim);
    }
    while (entries.size() > stays) {
      entries.pollFirstEntry();
    }
  }

  private void assign() {
    Name name = new Name(new byte[] {(byte) ('a' + random.nextInt(4))});
    GroupConsumer known = group().consumer(name);
    GroupConsumer consumer = known == null ? group().addConsumer(name, 0) : known;
    PendingEntry entry = new PendingEntry(someId(), consumer, random.nextLong(), random.nextInt(9));
    group().assign(entry);
    pending.put(entry.id(), describe(entry));
  }

  private static String describe(PendingEntry entry) {
    String owner = entry.consumer().name().text();
    return owner + " " + entry.id() + " " + entry.deliveredMs() + " " + entry.deliveries();
  }

  private void acknowledge() {
    StreamId id = pending.isEmpty() || random.nextInt(2) == 0 ? someId() : pending.firstKey();
    assertThat(group().acknowledge(id)).isEqualTo(pending.remove(id) != null);
  }

  private void seldom() {
    switch (random.nextInt(40)) {
      case 0 -> stream = stream.copy();
      case 1, 2, 3 -> {
        byte[] payload = payload(stream);
        RdbInput in = new RdbInput(payload, 0, payload.length);
        stream = StreamPayload.read(in.type(), in);
        assertThat(payload(stream)).isEqualTo(payload);
      }
      case 4 ->
          group().consumers().stream()
              .findFirst()
              .ifPresent(consumer -> {
                group().removeConsumer(consumer);
                pending.values().removeIf(each -> each.startsWith(consumer.name().text()));
              });
      default -> {}
    }
  }

  private static byte[] payload(StreamValue value) {
    RdbOutput out = new RdbOutput();
    StreamPayload.write(value, out);
    return out.finish();
  }

  private void compareAll() {
    compareRange(StreamId.MIN, StreamId.MAX, false);
    assertThat(stream.entries().firstId())
        .isEqualTo(entries.isEmpty() ? StreamId.MIN : entries.firstKey());
    StreamId from = random.nextInt(2) == 0 ? someId() : StreamId.MIN;
    List<String> expected = List.copyOf(pending.tailMap(from).values());
    assertThat(pendingOf(null, from)).isEqualTo(expected);
    for (GroupConsumer consumer : group().consumers()) {
      String name = consumer.name().text();
      assertThat(pendingOf(consumer, from))
          .isEqualTo(expected.stream().filter(each -> each.startsWith(name)).toList());
    }
  }

  private List<String> pendingOf(@Nullable GroupConsumer owner, StreamId from) {
    return group().pending(owner, from, Long.MAX_VALUE).stream()
        .map(StreamValuePropertyTest::describe)
        .toList();
  }

  private void compareRange(StreamId start, StreamId end, boolean reverse) {
    List<Map.Entry<StreamId, List<String>>> found = new ArrayList<>();
    for (StreamCursor cursor = stream.entries().range(start, end, reverse); cursor.next(); ) {
      List<String> fields = new ArrayList<>();
      cursor.entry().forEachString(new View(), each -> fields.add(new String(each.copy(), UTF_8)));
      found.add(Map.entry(cursor.entry().id(), fields));
    }
    assertThat(reverse ? found.reversed() : found)
        .isEqualTo(
            start.isAfter(end)
                ? List.of()
                : List.copyOf(entries.subMap(start, true, end, true).entrySet()));
  }
}
