package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replaying the journal of random stream commands reproduces the streams on an engine with a
 * different clock and chunk size.
 */
class StreamReplayTest {

  private static final int STEPS = 1000;
  private static final List<String> KEYS = List.of("a", "b");

  /** K is a key, G a group, C a consumer, I a recent ID, N a small number. */
  private static final String[] COMMANDS =
      """
      XADD K * f N
      XADD K * f N
      XADD K * f N g N
      XADD K MAXLEN ~ 2N * f N
      XADD K MINID ~ I LIMIT N * f N
      XDEL K I I
      XTRIM K MAXLEN ~ 1N
      XTRIM K MINID I
      XSETID K I ENTRIESADDED 9N MAXDELETEDID 1
      XGROUP CREATE K G $ MKSTREAM
      XGROUP SETID K G I
      XGROUP SETID K G I ENTRIESREAD 9223372036854775807
      XGROUP CREATECONSUMER K G C
      XGROUP DELCONSUMER K G C
      XGROUP DESTROY K gN
      XREADGROUP GROUP G C COUNT N STREAMS K K > >
      XREADGROUP GROUP G C COUNT N NOACK STREAMS K >
      XREADGROUP GROUP G C COUNT N STREAMS K K 0 >
      XREADGROUP GROUP G C BLOCK 1N STREAMS a b > >
      XACK K G I I
      XACKDEL K G IDS 2 I I
      XACKDEL K G ACKED IDS 3 I I I
      XACKDEL K G DELREF IDS 2 I I
      XDELEX K ACKED IDS 2 I I
      XDELEX K DELREF IDS 2 I I
      XCLAIM K G C N I I I
      XCLAIM K G C 0 I I FORCE IDLE N LASTID I
      XCLAIM K G C 0 I JUSTID RETRYCOUNT 9223372036854775807
      XAUTOCLAIM K G C N 0 COUNT 1N\
      """
          .split("\n", -1);

  private final EngineHarness original = new EngineHarness();
  private final EngineHarness copy = new EngineHarness();
  private final EngineHarness.User observer = original.user();
  private final EngineHarness.User replayer = copy.user();
  private final List<String> ids = new ArrayList<>(List.of("1-1"));

  static LongStream seeds() {
    return Seeds.range(3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void replayingTheJournalReproducesTheStreams(long seed) {
    SeededRandomness random = new SeededRandomness(seed);
    copy.nowMs = List.of(1_000_000L, 5L, 900_000_000_000L).get(Math.floorMod(seed, 3));
    observer.run("CONFIG SET stream-node-max-entries 3");
    for (int step = 0; step < STEPS; step++) {
      original.pass(random.nextInt(3));
      String command = draw(random);
      List<String> before = KEYS.stream().map(key -> state(observer, key)).toList();
      List<Long> versions = KEYS.stream().map(this::version).toList();
      String reply = original.user().run(command);
      if (command.startsWith("XADD") && reply.startsWith("$")) {
        ids.add(reply.substring(reply.indexOf(' ') + 1));
      }
      String where = "seed " + seed + ", step " + step + ": " + command;
      original.journalled.forEach(effect ->
          assertThat(replayer.run(effect)).as("%s: %s", where, effect).doesNotStartWith("-"));
      // Release 0.8.0 lacks these commands, and may be a replica during a rolling upgrade.
      assertThat(original.journalled).noneMatch(effect -> effect.matches("X(ACKDEL|DELEX) .*"));
      original.journalled.clear();
      for (int i = 0; i < KEYS.size(); i++) {
        String state = state(observer, KEYS.get(i));
        assertThat(state(replayer, KEYS.get(i))).as(where).isEqualTo(state);
        if (!state.equals(before.get(i))) {
          assertThat(version(KEYS.get(i))).as(where).isGreaterThan(versions.get(i));
        }
      }
    }
    assertThat(Digest.of(copy.engine.databases()))
        .hasToString(Digest.of(original.engine.databases()).toString());
  }

  private String draw(SeededRandomness random) {
    List<String> words = new ArrayList<>();
    for (String word : COMMANDS[random.nextInt(COMMANDS.length)].split(" ", -1)) {
      words.add(
          switch (word) {
            case "K" -> KEYS.get(random.nextInt(KEYS.size()));
            case "G" -> "g" + random.nextInt(2);
            case "C" -> "c" + random.nextInt(3);
            case "I" -> ids.get(Math.max(0, ids.size() - 1 - random.nextInt(20)));
            default -> word.matches(".?N") ? word.replace("N", "" + random.nextInt(9)) : word;
          });
    }
    return String.join(" ", words);
  }

  private long version(String key) {
    Keyspace keys = original.engine.databases().database(0);
    long place = keys.find(key.getBytes(UTF_8), 0, key.length(), Access.PEEK);
    return place == Keyspace.ABSENT ? -1 : keys.version(place);
  }

  /** Omits the number of chunks, and the times at which consumers were seen or active. */
  private static String state(EngineHarness.User user, String key) {
    return user.run("XINFO STREAM " + key + " FULL COUNT 0")
        .replaceAll("(seen-time|active-time|radix-tree-\\w+) :-?\\d+", "");
  }
}
