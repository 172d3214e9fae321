package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.core.commands.script.ScriptCache;
import dev.trimaran.cache.node.clients.RunningCache;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Tests the isolation and resource limits of scripts. The cache must stay available. */
final class ScriptSandboxTest {

  private static RunningCache cache;
  private static Jedis client;

  @BeforeAll
  static void start() throws IOException {
    cache = RunningCache.start();
    client = new Jedis("127.0.0.1", cache.port(), 60_000);
    client.configSet("script-max-memory", "16mb");
  }

  @AfterAll
  static void stop() {
    client.close();
    cache.close();
  }

  @AfterEach
  void theNextScriptRuns() {
    assertThat(client.eval("return #string.rep(cjson.encode({1.5}), 100000)")).isEqualTo(500_000L);
  }

  @Test
  void jsonNumbersAndStringsDecodeToTheirOriginalValues() {
    String script =
        """
        math.randomseed(1)
        for i = 1, 3000 do
          local number = (math.random() - 0.5) * 10 ^ math.random(-3, 18)
          local text = string.format('%.' .. i % 17 .. (i % 5 == 0 and 'e' or 'f'), number)
          assert(cjson.decode(text) == tonumber(text), text)
          text = 'a' .. string.char(i % 256, i % 97) .. 'b'
          assert(cjson.decode(cjson.encode(text)) == text, text)
        end
        return cjson.encode(cjson.decode('[-0,1.,007,0x10,-.5,"a/b"]'))
        """;
    assertThat(client.eval(script)).isEqualTo("[-0,1,7,16,-0.5,\"a\\/b\"]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "io",
        "os",
        "java",
        "require",
        "package",
        "module",
        "dofile",
        "loadfile",
        "debug",
        "print",
        "getfenv",
        "setfenv",
        "newproxy"
      })
  void globalsForFilesProcessesAndClassesAreUndefined(String name) {
    for (String way : List.of("return %s", "return _G.%s", "return loadstring('return %s')()")) {
      assertThatThrownBy(() -> client.eval(String.format(Locale.ROOT, way, name)))
          .hasMessageContaining("nonexistent global variable '" + name + "'");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x = 1",
        "redis = nil",
        "_G.pcall = nil",
        "redis.call = nil",
        "string.len = nil",
        "cjson.null = 1",
        "getmetatable('').__index = {}",
        "getmetatable('').__index.len = nil",
        "rawset(redis, 'call', 1)",
        "table.insert(math, 1)",
        "setmetatable(_G, nil)",
        "getmetatable(redis).__index = 1",
        "loadstring('y = 1')()",
        "coroutine.wrap(function() z = 1 end)()"
      })
  void stateSharedBetweenScriptsIsReadOnly(String script) {
    assertThatThrownBy(() -> client.eval(script))
        .hasMessageFindingMatch("readonly table|table expected|attempt to index");
  }

  @Test
  void librarySettingsAreResetAfterEachScript() {
    assertThat(client.eval("cjson.encode_number_precision(2) return cjson.encode(1.234)"))
        .isEqualTo("1.2");
    assertThat(client.eval("return cjson.encode(1.234)")).isEqualTo("1.234");
    client.eval("collectgarbage('stop')");
    assertThat(client.eval("for i = 1, 1e6 do local t = {i} end return 1")).isEqualTo(1L);
  }

  @Test
  void compiledCodeIsRefused() {
    byte[] compiled = (byte[]) client.eval("return string.dump(function() end)".getBytes(UTF_8));
    assertThatThrownBy(() -> client.eval(compiled))
        .hasMessageContaining("compiled Lua is not accepted");
    assertThat(
            client.eval(
                "local code = string.dump(function() end) "
                    + "return {select(2, loadstring(code)), select(2, load(code:gmatch('.')))}"))
        .isEqualTo(List.of("compiled Lua is not accepted", "compiled Lua is not accepted"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return string.rep('x', 2^30)",
        "local s = 'x' while true do s = s .. s end",
        "local t = {} for i = 1, 1e9 do t[i] = {i} end",
        "local t = {} for i = 1, 1e9 do t[i] = coroutine.create(function() end) end",
        "local t = {} for i = 1, 1e9 do t[i] = redis.call('echo', i .. 'x') end",
        "local t = {1} for i = 1, 100 do t = {t, t} end return cjson.encode(t)",
        "local t = {} for i = 1, 9 do t[i] = t end return cmsgpack.pack(t)",
        "return cjson.decode('[' .. string.rep('{},', 1e6) .. '1]')",
        "return cmsgpack.unpack('\\221\\127\\0\\0\\0' .. string.rep('\\144', 2e6))",
        "return cjson.encode({[2^31 - 1] = cjson.encode_sparse_array(false, 0) or 1})"
      })
  @Tag("slow")
  void aScriptThatExceedsTheMemoryLimitFailsWithOom(String script) {
    assertThatThrownBy(() -> client.eval(script))
        .hasMessageStartingWith("OOM scripts need more memory than 'script-max-memory' allows");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "local function f() return 1 + f() end f() # stack overflow",
        "local function f() string.gsub('a', 'a', f) end f() # C stack overflow",
        "local function f() coroutine.wrap(f)() end f() # C stack overflow",
        "string.find(string.rep('a', 5e5), string.rep('a?', 5e5)) # pattern too complex",
        "cmsgpack.unpack(string.rep('\\145', 1e5)) # stack overflow",
        "cjson.decode_max_depth(1e9) cjson.decode(string.rep('[', 1e5)) # too many nested",
        "unpack({}, -2^31, 2^31 - 1) # too many results",
        "assert(loadstring('return ' .. string.rep('(', 1e5))) # too many syntax levels",
        "error({}) # unknown error"
      })
  void excessiveNestingFailsWithAScriptError(String script, String error) {
    assertThatThrownBy(() -> client.eval(script)).hasMessageContaining(error);
  }

  @Test
  void aDeeplyNestedPatternMatchesAtTheMaximumCallDepth() {
    String script =
        """
        local function f(depth)
          if depth == 0 then return #string.match(string.rep('a', 1e4), string.rep('a?', 1e4)) end
          return (string.gsub('a', 'a', function() return f(depth - 1) end))
        end
        return f(190)
        """;
    assertThat(client.eval(script)).isEqualTo("10000");
  }

  @Test
  void aFunctionWithManyParametersCanBeCalledWithFewArguments() {
    String script =
        """
        local names = {}
        for i = 1, 190 do names[i] = 'p' .. i end
        local f = loadstring('return function(' .. table.concat(names, ',') .. ', ...) return 1 end')()
        local sum = 0
        for depth = 1, 300 do
          local function down(n) if n == 0 then return (f()) end return 0 + down(n - 1) end
          sum = sum + coroutine.wrap(down)(depth)
        end
        return sum
        """;
    assertThat(client.eval(script)).isEqualTo(300L);
  }

  @Test
  void aScriptThatWritesWithoutEndIsStoppedBeforeTheLogFillsTheHeap() {
    client.configSet("client-query-buffer-limit", "1mb");
    assertThatThrownBy(() -> client.eval("while true do redis.call('incr', 'n') end"))
        .hasMessageStartingWith("OOM the script writes more than 'client-query-buffer-limit'");
    client.configSet("client-query-buffer-limit", "1gb");
  }

  @Test
  @Tag("slow")
  void theTotalSizeOfEvaluatedScriptsIsLimited() {
    String comment = " --" + "x".repeat(ScriptCache.MAX_EVALUATED_BYTES / 2);
    client.eval("return 'small'");
    String small = (String) client.eval("return redis.sha1hex(ARGV[1])", 0, "return 'small'");
    client.eval("return 1" + comment);
    client.eval("return 2" + comment);
    assertThat(client.scriptExists(small)).isFalse();
    client.scriptFlush();
  }

  @Test
  void evalScriptsAreEvictedButLoadedScriptsAreKept() {
    String loaded = client.scriptLoad("return 'loaded'");
    client.eval("return 'first'");
    String first = (String) client.eval("return redis.sha1hex(ARGV[1])", 0, "return 'first'");
    assertThat(client.scriptExists(first)).isTrue();
    try (Pipeline pipeline = client.pipelined()) {
      for (int i = 0; i < ScriptCache.MAX_EVALUATED; i++) {
        pipeline.eval("return " + i);
      }
    }
    assertThat(client.scriptExists(loaded, first)).containsExactly(true, false);
    client.scriptFlush();
  }
}
