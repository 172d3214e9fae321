package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.clients.RunningCache;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Tests the memory limit of scripts and the other restrictions on running them. */
@Tag("slow")
final class ScriptLimitsTest {

  /** Holds 2.5 MB of the limit of 4 MiB, partly in many small objects, which slow the collector. */
  private static final String HOLD =
      "local held = {} for i = 1, 10000 do held[i] = 'id' .. i end "
          + "for i = 1, 9 do held[-i] = redis.call('getrange', 'page', i, -1) end "
          + "local page = held[-1] ";

  private static RunningCache cache;
  private static Jedis client;

  @BeforeAll
  static void start() throws IOException {
    cache = RunningCache.start();
    client = new Jedis("127.0.0.1", cache.port(), 30_000);
    client.configSet("script-max-memory", "4mb");
    client.setrange("page", 200_000, "x");
  }

  @AfterAll
  static void stop() {
    client.close();
    cache.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for i = 1, 100 do local s = redis.call('getrange', 'page', i, -1) end",
        "for i = 1, 100 do local s = page .. i end",
        "for i = 1, 100 do local s = page:sub(i) end",
        "for i = 1, 30 do local s = string.rep('abcdefg' .. i, 20000) end",
        "for i = 1, 100 do local s = cmsgpack.pack(page, i) end",
        "for i = 1, 100000 do local t = {i} end",
        "coroutine.wrap(function() for i = 1, 100 do local s = page .. i end end)()",
        "string.gsub(string.rep('a', 100), 'a', function() page = page:sub(2) end)"
      })
  void garbageDoesNotCountTowardTheScriptMemoryLimit(String work) {
    assertThat(client.eval(HOLD + work + " return #held")).isEqualTo(10_000L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for i = 10, 22 do held[-i] = page .. i end",
        "for i = 10, 22 do held[-i] = redis.call('getrange', 'page', i, -1) end",
        "pcall(function() for i = 10, 22 do held[-i] = page .. i end end)",
        "coroutine.wrap(function() for i = 10, 22 do held[-i] = page .. i end end)()"
      })
  void liveObjectsCountTowardTheScriptMemoryLimit(String work) {
    assertThatThrownBy(() -> client.eval(HOLD + work + " return #held"))
        .hasMessageStartingWith("OOM scripts need more memory than 'script-max-memory' allows");
    assertThat(client.eval(HOLD + "return #held")).isEqualTo(10_000L);
  }

  @Test
  void loadedScriptsCountTowardTheMemoryLimit() {
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 25; i++) {
                client.scriptLoad("return '" + "x".repeat(200_000) + i + "'");
              }
            })
        .hasMessageStartingWith("OOM scripts need more memory");
    client.scriptFlush();
  }

  @Test
  void theServerGlobalIsAnAliasOfRedisAsInValkey() {
    assertThat(client.eval("return server.call('echo', tostring(server == redis))"))
        .isEqualTo("true");
    client.functionLoad(
        "#!lua name=valkey\nserver.register_function('f', function() return server.call('ping') end)");
    assertThat(client.fcall("f", List.of(), List.of())).isEqualTo("PONG");
  }

  @Test
  void librariesCanBeInspectedButNotChanged() {
    assertThat(client.eval("return (rawget(_G, 'nothing') or rawget(_G, 'server')).call('ping')"))
        .isEqualTo("PONG");
    assertThat(client.eval("for name in pairs(bit) do if name == 'bor' then return 1 end end"))
        .isEqualTo(1L);
    assertThatThrownBy(() -> client.eval("local _, library = pairs(redis) library.call = nil"))
        .hasMessageContaining("readonly table");
  }

  @Test
  void clientPauseWriteDoesNotBlockReadOnlyScripts() {
    String script = "#!lua flags=no-writes\nreturn 7";
    String sha = client.scriptLoad(script);
    client.functionLoad(
        "#!lua name=reads\nredis.register_function{function_name='r', flags={'no-writes'},"
            + " callback=function() return 7 end}");
    client.clientPause(600_000, ClientPauseMode.WRITE);
    try {
      assertThat(client.eval(script + " -- new")).isEqualTo(7L);
      assertThat(client.evalsha(sha)).isEqualTo(7L);
      assertThat(client.fcall("r", List.of(), List.of())).isEqualTo(7L);
    } finally {
      client.clientUnpause();
    }
  }
}
