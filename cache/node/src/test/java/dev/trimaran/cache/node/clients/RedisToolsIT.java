package dev.trimaran.cache.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Debian's redis-cli and redis-benchmark. */
final class RedisToolsIT {

  private static RunningCache cache;

  @BeforeAll
  static void start() throws IOException {
    cache = RunningCache.start();
    StringBuilder load = new StringBuilder();
    for (int i = 0; i < 2000; i++) {
      load.append(request("SET", "key:" + i, "x".repeat(i % 50 + 1)));
    }
    load.append(request("RPUSH", "list", "a", "b", "c"));
    load.append(request("HSET", "hash", "f", "v"));
    assertThat(run(cache, load.toString(), "redis-cli", "--pipe"))
        .contains("errors: 0, replies: 2002");
  }

  @AfterAll
  static void stop() {
    cache.close();
  }

  private static String request(String... words) {
    StringBuilder text = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return text.toString();
  }

  private static String run(RunningCache at, String input, String program, String... flags)
      throws IOException {
    List<String> command =
        new ArrayList<>(List.of(program, "-h", "127.0.0.1", "-p", Integer.toString(at.port())));
    command.addAll(List.of(flags));
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      String missing =
          "Not tried with " + program + ", which isn't installed (Debian: apt install redis-tools)";
      if (System.getenv("CI") != null) {
        return fail(missing, e);
      }
      System.out.println(missing);
      return abort(missing);
    }
    try (var in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return fail("interrupted while " + program + " ran");
    }
    return output;
  }

  @Test
  void redisCliBigkeysFindsTheLargestKeys() throws IOException {
    assertThat(run(cache, "", "redis-cli", "--bigkeys"))
        .contains("Sampled 2002 keys in the keyspace!")
        .contains("Biggest   list found '\"list\"' has 3 items")
        .contains("1 hashs with 1 fields");
  }

  @Test
  void redisCliMemkeysSamplesAllKeysWithoutErrors() throws IOException {
    assertThat(run(cache, "", "redis-cli", "--memkeys"))
        .contains("Sampled 2002 keys in the keyspace!")
        .doesNotContain("ERR");
  }

  @Test
  void redisCliStatPrintsTheKeyCount() throws IOException {
    String port = Integer.toString(cache.port());
    // The command never exits, so its output must be line-buffered.
    Process process =
        new ProcessBuilder("stdbuf", "-oL", "redis-cli", "-p", port, "--stat")
            .redirectErrorStream(true)
            .start();
    try (BufferedReader said = process.inputReader(UTF_8)) {
      assertThat(said.readLine()).contains("data");
      assertThat(said.readLine()).contains("keys");
      assertThat(said.readLine()).contains("2002");
    } finally {
      process.destroy();
    }
  }

  @Test
  void redisCliRunsCommandsFromStandardInput() throws IOException {
    assertThat(run(cache, "SET key:1 \"hello world\"\nGET key:1\nTYPE hash\n", "redis-cli"))
        .contains("OK")
        .contains("hello world")
        .contains("hash");
    assertThat(run(cache, "", "redis-cli", "-3", "HGETALL", "hash")).contains("f").contains("v");
  }

  @Test
  void theBenchmarkRuns() throws IOException {
    try (RunningCache another = RunningCache.start()) {
      String all =
          "ping,set,get,incr,lpush,rpush,lpop,rpop,sadd,hset,spop,zadd,zpopmin,lrange,mset";
      String report =
          run(another, "", "redis-benchmark", "-q", "-n", "2000", "-c", "20", "-P", "4", "-t", all);
      assertThat(report).contains("PING_INLINE").contains("MSET (10 keys)").doesNotContain("rror");
    }
  }
}
