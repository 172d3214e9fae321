package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.trimaran.cache.core.harness.CountingBudget;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Chunks;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies borrow the arrays of long strings, and commands modify those arrays in place. */
final class LongStringsTest {

  private static final String VALUE =
      IntStream.range(10_000, 14_000).mapToObj(Integer::toString).collect(Collectors.joining());
  private static final String OTHER = new StringBuilder(VALUE).reverse().toString();

  private final EngineHarness harness = new EngineHarness();
  private final CountingBudget budget = new CountingBudget(200_000);
  private final Chunks chunks = new Chunks(budget, 25_000);
  private final EngineHarness.User reader = harness.user(new Reply(Long.MAX_VALUE, chunks));
  private final EngineHarness.User writer = harness.user();

  LongStringsTest() {
    writer.run("MSET k " + VALUE + " other " + OTHER + " short abc");
  }

  private void send(String line) {
    harness.engine.request(
        reader.client, Arguments.of(line.split(" ", -1)), reader.reply(), harness.nowMs);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k %s",
        "SETRANGE k 50 x",
        "APPEND k x;SETRANGE k 50 x",
        "APPEND k x",
        "SETBIT k 401 1",
        "BITFIELD k SET u8 400 65",
        "BITOP OR k other",
        "RENAME k r;SETRANGE r 50 x",
        "MOVE k 1;SELECT 1;SETRANGE k 50 x;SELECT 0",
        "DEL k",
        "FLUSHALL"
      })
  void anUnsentReplyIsUnchangedByWritesAndCountsTowardTheBudget(String changes) {
    String expected = writer.run("GET k") + " " + writer.run("GETRANGE k 7 -9");
    send("GET k");
    send("GETRANGE k 7 -9");
    List.of(changes.formatted(OTHER).split(";", -1)).forEach(writer::run);
    assertThat(budget.usedBytes()).isBetween(20_000L, 21_000L);
    send("GET k");
    assertThat(reader.heard()).isEqualTo(expected + " " + writer.run("GET k"));
    reader.reply().close();
    assertThat(budget.usedBytes()).isZero();
  }

  @Test
  void aReplyRefersToTheStoredArray() {
    Keyspace keys = harness.engine.databases().database(0);
    byte[] stored = keys.array(keys.find("k".getBytes(US_ASCII), 0, 1, Access.PEEK));
    send("MGET k k");
    List<byte[]> arrays = new ArrayList<>();
    reader.reply().writeTo((array, offset, length) -> arrays.add(array));
    assertThat(arrays).filteredOn(array -> array == stored).hasSize(2);
  }

  @Test
  void unsentRepliesWithEqualValuesDoNotExhaustTheBudget() {
    for (int i = 0; i < 30; i++) {
      send("GET k");
      writer.run("SET k " + VALUE);
    }
    assertThat(reader.heard()).doesNotContain("OOM");
  }

  @Test
  void rejectsAReadWhoseReplyExceedsTheBudget() {
    budget.add(190_000);
    assertThat(reader.run("GET k")).startsWith("-OOM the reply does not fit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"k other", "other k", "k k", "short other", "other short", "none other"})
  void bitopOverwritesADestinationOfTheSameLength(String sources) {
    for (String operation : List.of("AND", "OR", "XOR")) {
      writer.run("SET k " + VALUE + " EX 100");
      String[] keys = sources.split(" ", -1);
      BitSet expected = BitSet.valueOf(get(keys[0]));
      BitSet second = BitSet.valueOf(get(keys[1]));
      switch (operation) {
        case "AND" -> expected.and(second);
        case "OR" -> expected.or(second);
        default -> expected.xor(second);
      }
      writer.run("BITOP " + operation + " k " + sources);
      assertArrayEquals(Arrays.copyOf(expected.toByteArray(), VALUE.length()), get("k"));
      assertThat(writer.run("TTL k")).isEqualTo(":-1");
    }
  }

  private byte[] get(String key) {
    reader.reply().clear();
    send("GET " + key);
    return ReplyBytes.bulk(reader.reply().copy(0, reader.reply().length())).orElse(new byte[0]);
  }
}
