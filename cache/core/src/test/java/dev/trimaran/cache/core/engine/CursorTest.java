package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan does not miss keys when a restart or a switch of nodes changes the iteration order. */
final class CursorTest {
  private static final int SIZE = 1000;

  private static EngineHarness.User filled(long seed) {
    EngineHarness.User user = new EngineHarness(seed).user();
    for (int i = 0; i < SIZE; i++) {
      for (String write : List.of("SET # 1", "HSET h # 1", "SADD s #", "ZADD z 1 #")) {
        user.run(write.replace("#", "e" + i));
      }
    }
    return user;
  }

  private static List<String> scan(String command, IntFunction<EngineHarness.User> serverOfCall) {
    List<String> found = new ArrayList<>();
    long cursor = 0;
    int calls = 0;
    do {
      List<String> words =
          List.of(
              serverOfCall.apply(calls++).run(command + " " + cursor + " COUNT 100").split(" "));
      cursor = Long.parseLong(words.get(2));
      assertThat(cursor).isLessThan(1L << 53);
      assertThat(calls).isLessThan(30);
      words.stream().filter(word -> word.startsWith("e")).forEach(found::add);
    } while (cursor != 0);
    return found;
  }

  @ParameterizedTest
  @ValueSource(strings = {"SCAN", "HSCAN h", "SSCAN s", "ZSCAN z"})
  void aScanRestartsOnlyIfTheIterationOrderHasChanged(String command) {
    var servers = List.of(filled(1), filled(2));
    assertThat(scan(command, _ -> servers.getFirst()).size()).isEqualTo(SIZE);
    assertThat(Set.copyOf(scan(command, call -> servers.get(call < 4 ? 0 : 1))).size())
        .isEqualTo(SIZE);
  }

  @Test
  void aScanTerminatesEvenIfEveryCallReachesAnotherReplica() {
    var servers = List.of(filled(1), filled(2));
    assertThat(Set.copyOf(scan("SSCAN s", call -> servers.get(call % 2))).size()).isEqualTo(SIZE);
  }
}
