package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.FunctionRestorePolicy;

/** Tests the effects of scripts on the log, on snapshots and on other clients. */
final class ScriptEffectsTest {

  private static final String LIBRARY =
      "#!lua name=counting\n"
          + "redis.register_function('count', function(keys) return redis.call('incr', keys[1]) end)";

  private interface Visit {
    void with(Jedis client) throws IOException;
  }

  private static void run(Path directory, boolean logged, Visit visit) throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache =
            RunningCache.start(
                disk, new CacheConfig.Durability(logged, SyncPolicy.ALWAYS, List.of()));
        Jedis client = new Jedis("127.0.0.1", cache.port(), 20_000)) {
      visit.with(client);
    }
  }

  @Test
  void aNondeterministicScriptIsLoggedAsItsEffects(@TempDir Path directory) throws IOException {
    List<String> drawn = new ArrayList<>();
    run(
        directory,
        true,
        client -> {
          client.eval(
              "redis.set_repl(redis.REPL_NONE) redis.call('select', 2) "
                  + "redis.call('set', 'drawn', math.random() .. redis.call('time')[2])");
          assertThat(client.exists("drawn")).as("the client keeps its database").isFalse();
          client.select(2);
          drawn.add(client.get("drawn"));
        });
    run(
        directory,
        true,
        client -> {
          client.select(2);
          assertThat(client.get("drawn")).isNotNull().isEqualTo(drawn.getFirst());
          assertThat(client.info("memory"))
              .contains("number_of_cached_scripts:0", "used_memory_lua:0");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void functionsSurviveARestart(boolean logged, @TempDir Path directory) throws IOException {
    run(
        directory,
        logged,
        client -> {
          client.functionLoad(LIBRARY.replace("count", "gone"));
          client.functionLoad(LIBRARY);
          assertThat(client.fcall("count", List.of("n"), List.of())).isEqualTo(1L);
          client.save();
          client.functionDelete("goneing");
          if (!logged) {
            client.save();
          }
        });
    run(
        directory,
        logged,
        client -> {
          assertThat(client.fcall("count", List.of("n"), List.of())).isEqualTo(2L);
          assertThat(client.functionList()).hasSize(1);
        });
  }

  @Test
  void aFailedFunctionRestoreLeavesLibrariesUnchanged(@TempDir Path directory) throws IOException {
    run(
        directory,
        false,
        client -> {
          client.functionLoad(LIBRARY.replace("count", "add"));
          client.functionLoad(LIBRARY);
          byte[] both = client.functionDump();
          client.functionDelete("adding");
          assertThatThrownBy(() -> client.functionRestore(both))
              .hasMessageContaining("already exists");
          assertThat(client.functionList()).hasSize(1);
          assertThat(client.fcall("count", List.of("n"), List.of())).isEqualTo(1L);
          client.functionRestore(both, FunctionRestorePolicy.REPLACE);
          assertThat(client.fcall("add", List.of("n"), List.of())).isEqualTo(2L);
        });
  }

  @Test
  void aFullCacheRejectsAScriptOnlyBeforeItHasWritten(@TempDir Path directory) throws IOException {
    run(
        directory,
        false,
        client -> {
          client.set("k", "v");
          client.configSet("maxmemory", "1");
          String write = "return redis.call('set', 'k', 'w')";
          assertThat(client.eval("return redis.call('get', 'k')")).isEqualTo("v");
          assertThatThrownBy(() -> client.eval(write)).hasMessageStartingWith("OOM");
          assertThatThrownBy(() -> client.eval("#!lua\nreturn 1")).hasMessageStartingWith("OOM");
          assertThat(client.eval("#!lua flags=allow-oom\n" + write)).isEqualTo("OK");
          assertThat(client.eval("redis.call('del', 'k') " + write)).isEqualTo("OK");
        });
  }

  @Test
  void aScriptIsAtomicForOtherClients() throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient blocked = new PlainClient(cache.address());
        PlainClient watching = new PlainClient(cache.address());
        PlainClient monitor = new PlainClient(cache.address());
        Jedis client = new Jedis("127.0.0.1", cache.port(), 20_000)) {
      assertThat(watching.ask("WATCH l")).isEqualTo("+OK");
      blocked.send("BLMOVE l out LEFT LEFT 0");
      Await.until("the client blocks", () -> client.info("clients").contains("blocked_clients:1"));
      assertThat(monitor.ask("MONITOR")).isEqualTo("+OK");
      client.eval("redis.call('rpush', 'l', 'a', 'b') redis.call('lpop', 'l')");
      assertThat(blocked.bulk(blocked.line())).isEqualTo("b");
      assertThat(monitor.line()).contains("\"EVAL\"");
      assertThat(monitor.line()).contains("[0 lua] \"rpush\"");
      watching.send("MULTI", "EXEC");
      assertThat(List.of(watching.line(), watching.line())).containsExactly("+OK", "*-1");
    }
  }
}
