package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.fail;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Extreme arguments of the embedded cache, and calls at unusual times. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CacheEdgeCasesTest {

  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();
  private static final String TOO_LARGE = "x".repeat(2 << 20);

  private static Cache<String, String> cache;

  @BeforeAll
  static void start() throws IOException {
    cache = Cache.start(CacheSettings.ofStrings().withMaxBytes(1 << 20));
  }

  @AfterAll
  static void stop() {
    cache.close();
  }

  @Test
  void everyWriteRejectsAValueLargerThanTheCache() {
    cache.put("kept", "old");
    List<Runnable> writes =
        List.of(
            () -> cache.put("kept", TOO_LARGE),
            () -> cache.putIfAbsent("new", TOO_LARGE),
            () -> cache.putAll(Map.of("kept", TOO_LARGE)),
            () -> cache.putAll(Map.of("kept", "new", "new", TOO_LARGE), Duration.ofHours(1)),
            () -> cache.compute("kept", _ -> Optional.of(TOO_LARGE)));

    for (Runnable write : writes) {
      assertThatThrownBy(write::run)
          .isInstanceOf(CacheFullException.class)
          .hasMessageContaining("larger than the whole cache");
      assertThat(cache.get("kept")).contains("old");
    }
  }

  @Test
  void aLoadedValueThatIsTooLargeIsReturnedAndNotStored() {
    assertThat(cache.getOrLoad("loaded", _ -> TOO_LARGE)).isEqualTo(TOO_LARGE);
    assertThat(cache.getOrLoad("loaded", _ -> "small")).isEqualTo("small");
  }

  @Test
  void durationsAreCappedAtAMillionYears() {
    for (Duration ttl : List.of(FOREVER, Duration.ofMillis(Long.MAX_VALUE))) {
      cache.clear();
      cache.put("a", "v", ttl);
      cache.putAll(Map.of("b", "v"), ttl);
      cache.getOrRefresh("c", ttl.minusDays(1), ttl, _ -> "v");
      cache.put("d", "v");
      cache.expire("d", ttl);
      for (String key : List.of("a", "b", "c", "d")) {
        assertThat(cache.timeToLive(key).orElseThrow().toDays())
            .isBetween(365_000_000L, 366_000_000L);
      }
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CacheSettings.ofStrings().withLoading(FOREVER));
  }

  @Test
  void aBadDurationIsRejectedBeforeTheLoaderRuns() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cache.getOrLoad("k", Duration.ZERO, _ -> fail("it has run")));
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> cache.getOrRefresh("k", FOREVER.negated(), FOREVER, _ -> fail("it has run")));
  }

  @Test
  void aFailedStartHasReleasedItsPortWhenItThrows() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    int free = FreePorts.pick();
    InetSocketAddress twice = new InetSocketAddress(loopback, free);
    CacheConfig config =
        new CacheConfig(
            new CacheConfig.Listeners(List.of(twice, twice), "auto", Optional.empty(), 1, 0),
            new CacheConfig.Memory(0, "noeviction", 1),
            CacheConfig.Durability.NONE,
            Optional.empty(),
            "");
    CacheSettings<String, String> settings =
        new CacheSettings<>(
            Codec.strings(), Codec.strings(), config, Optional.empty(), Duration.ofMinutes(1), 1);

    for (int i = 0; i < 5; i++) {
      assertThatThrownBy(() -> Cache.start(settings)).hasMessageContaining("cannot listen");
      new ServerSocket(free, 1, loopback).close();
    }
  }

  @Test
  void aClosedCacheRejectsNewListeners() throws IOException {
    Cache<String, String> closed = Cache.start(CacheSettings.ofStrings().withDatabases(2));
    Cache<String, String> other = closed.database(1, Codec.strings(), Codec.strings());
    other.close();
    assertThatIllegalStateException().isThrownBy(() -> other.listen(_ -> {}));
    closed.close();
    assertThatIllegalStateException().isThrownBy(() -> closed.listen(_ -> {}));
  }

  @Test
  void allCallsThatAPauseDelaysAreAnswered() throws IOException {
    try (RunningCache running = RunningCache.start();
        Inside operator = running.node().inside();
        Inside shared = running.node().inside()) {
      operator.ask(Arguments.of("CLIENT", "PAUSE", "600000", "WRITE"));
      Arguments increment = Arguments.of("INCR", "n");
      List<CompletableFuture<byte[]>> answers =
          List.of(
              shared.ask(increment),
              shared.ask(Arguments.of("MULTI"), increment, Arguments.of("EXEC")),
              shared.ask(increment));
      operator.ask(Arguments.of("CLIENT", "UNPAUSE"));

      assertThat(ReplyReader.integer(answers.getFirst().join())).isEqualTo(1);
      assertThat(answers.get(1).join()).asString().isEqualTo("*1\r\n:2\r\n");
      assertThat(ReplyReader.integer(answers.getLast().join())).isEqualTo(3);
    }
  }
}
