package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While a script loops forever, other clients get replies and can kill it. Its partial writes are
 * never persisted.
 */
final class BusyScriptTest {

  private static final String ENDLESS = "while true do end";
  private static final CacheConfig.Durability LOGGED =
      new CacheConfig.Durability(true, SyncPolicy.ALWAYS, List.of());

  private static String eval(String script) {
    return "EVAL \"" + script + "\" 0";
  }

  /** Connects a client and lowers the time after which a script is reported as busy. */
  private static PlainClient impatient(RunningCache cache) throws IOException {
    PlainClient client = new PlainClient(cache.address());
    assertThat(client.ask("CONFIG SET busy-reply-threshold 1")).isEqualTo("+OK");
    return client;
  }

  private static void awaitBusy(PlainClient other) {
    String answer =
        Await.that("the script is busy")
            .until(() -> other.ask("PING"), reply -> !reply.equals("+PONG"));
    assertThat(answer).startsWith("-BUSY Redis is busy running a script");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ENDLESS,
        "while true do pcall(function() while true do end end) end",
        "while true do pcall(redis.call, 'nosuch') end",
        "while true do redis.call('get', 'k') end",
        "xpcall(error, function() while true do end end)",
        "xpcall(function() while true do end end, function() while true do end end)",
        "while true do coroutine.resume(coroutine.create(function() while true do end end)) end",
        "local function f(n) for i = 1, 9 do if n > 0 then coroutine.wrap(f)(n - 1) end end end f(99)",
        "table.sort({1, 2}, function() while true do end end)",
        "while true do pcall(string.rep, 'x', 2^24) end",
        "local function f() return f() end f()"
      })
  @Tag("slow")
  void aNewlyConnectedClientCanKillAnEndlessScript(String script) throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient running = impatient(cache)) {
      running.send("SET k before", eval(script), "GET k");
      try (PlainClient other = new PlainClient(cache.address())) {
        awaitBusy(other);
      }
      running.send("ECHO later");
      try (PlainClient killer = new PlainClient(cache.address())) {
        assertThat(killer.ask("SET k other")).startsWith("-BUSY");
        assertThat(killer.ask("FUNCTION KILL")).startsWith("-BUSY");
        assertThat(killer.ask("SHUTDOWN")).startsWith("-BUSY");
        assertThat(killer.ask("SCRIPT KILL")).isEqualTo("+OK");
        assertThat(running.line()).isEqualTo("+OK");
        assertThat(running.line()).startsWith("-ERR Script killed by user with SCRIPT KILL");
        assertThat(running.bulk(running.line())).isEqualTo("before");
        assertThat(running.bulk(running.line())).isEqualTo("later");
        assertThat(killer.ask("SCRIPT KILL")).startsWith("-NOTBUSY");
        assertThat(killer.ask(eval("return 7"))).isEqualTo(":7");
      }
    }
  }

  @Test
  void aTransactionContinuesAfterItsFunctionIsKilled() throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient running = impatient(cache);
        PlainClient other = new PlainClient(cache.address())) {
      String code = "#!lua name=l\\nredis.register_function('f', function() " + ENDLESS + " end)";
      assertThat(running.text("FUNCTION LOAD \"" + code + "\"")).isEqualTo("l");
      running.send("MULTI", "INCR n", "FCALL f 0", "INCR n", "EXEC");
      awaitBusy(other);
      assertThat(other.ask("SCRIPT KILL")).contains("You can only call FUNCTION KILL");
      assertThat(other.ask("FUNCTION KILL")).isEqualTo("+OK");
      for (String expected : "+OK +QUEUED +QUEUED +QUEUED *3 :1 -ERR :2".split(" ", -1)) {
        assertThat(running.line()).startsWith(expected);
      }
    }
  }

  @Test
  void aBusyScriptCanBeKilledAfterItsClientDisconnects() throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient other = impatient(cache)) {
      try (PlainClient running = new PlainClient(cache.address())) {
        running.send("PING", eval(ENDLESS));
        awaitBusy(other);
      }
      assertThat(other.ask("SCRIPT KILL")).isEqualTo("+OK");
      Await.until(
          "the client is gone", () -> other.text("INFO clients").contains("connected_clients:1\r"));
    }
  }

  @Test
  void keysDoNotExpireDuringAScript() throws IOException {
    String script =
        "redis.call('set', 'k', 1, 'px', 1) local began = redis.call('time') "
            + "repeat local now = redis.call('time') "
            + "until (now[1] - began[1]) * 1e6 + now[2] - began[2] > 200000 "
            + "return redis.call('pttl', 'k')";
    try (RunningCache cache = RunningCache.start();
        PlainClient running = impatient(cache);
        PlainClient other = new PlainClient(cache.address())) {
      running.send(eval(script));
      other.send("PING", "PING");
      assertThat(running.line()).isEqualTo(":1");
      assertThat(running.ask("EXISTS k")).isEqualTo(":0");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shutdownDiscardsTheWritesOfAnUnfinishedScript(boolean byCommand, @TempDir Path directory)
      throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, LOGGED);
        PlainClient running = impatient(cache);
        PlainClient other = new PlainClient(cache.address())) {
      assertThat(running.ask(eval("return redis.call('incr', 'whole')"))).isEqualTo(":1");
      running.send(
          "MULTI",
          "SET first 1",
          eval("redis.call('set', 'half', 1) " + ENDLESS),
          "SET last 1",
          "EXEC");
      awaitBusy(other);
      assertThat(other.ask("SCRIPT KILL")).startsWith("-UNKILLABLE");
      if (byCommand) {
        other.send("SHUTDOWN NOSAVE");
        cache.node().stopped().join();
      }
    }
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, LOGGED);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.text("GET whole")).isEqualTo("1");
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
    }
  }
}
