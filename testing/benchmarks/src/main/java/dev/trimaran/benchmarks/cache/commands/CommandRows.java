package dev.trimaran.benchmarks.cache.commands;

import static dev.trimaran.benchmarks.cache.commands.Pipeline.command;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The workloads of the suite and their data. Every instance generates the same commands. */
final class CommandRows {

  /** The number of string keys, and of the elements in each large collection. */
  static final int SIZE = 100_000;

  private static final int DEPTH = 200;
  private static final int LOAD_BATCH = 500;
  private static final int MEDIUM_BYTES = 16 << 10;
  private static final int LARGE_BYTES = 1 << 20;
  private static final String VALUE = "v".repeat(32);

  /**
   * One kind of request.
   *
   * @param depth the requests in a pipeline. Slow requests have fewer, so that a batch is short
   */
  record Workload(String name, int depth, Supplier<String> request) {
    Row row() {
      return Row.of(name, Metric.PER_SECOND).with(Map.of("pipeline", depth));
    }

    ByteBuffer batch() {
      return Pipeline.batch(Stream.generate(request).limit(depth).collect(Collectors.joining()));
    }
  }

  private final Random random = new Random(1);
  private final List<Workload> workloads = new ArrayList<>();

  CommandRows() {
    addStrings();
    addCollections();
    addSortedSetsAndStreams();
    addServerCommands();
  }

  List<Workload> all() {
    return List.copyOf(workloads);
  }

  /** Writes the data that the workloads use. */
  void load(Pipeline server) throws IOException {
    for (int from = 0; from < SIZE; from += LOAD_BATCH) {
      var commands = new StringBuilder();
      for (int i = from; i < from + LOAD_BATCH; i++) {
        commands
            .append(command("SET", "k:" + i, VALUE))
            .append(command("HSET", "hash", "f" + i, i))
            .append(command("HSET", "o:" + i / 10, "f" + i % 10, "v".repeat(16)))
            .append(command("RPUSH", "list", "e" + i))
            .append(command("SADD", "set", "m" + i))
            .append(command("SADD", "set2", "m" + 3 * i))
            .append(command("ZADD", "scores", random.nextDouble(SIZE), "m" + i))
            .append(command("XADD", "stream", (i + 1) + "-1", "a", i))
            .append(command("PFADD", "hll" + i % 2, i))
            .append(
                command(
                    "GEOADD", "places", random.nextDouble(5, 15), random.nextDouble(45, 55), i));
      }
      server.send(Pipeline.batch(commands.toString()));
    }
    byte[] large = new byte[LARGE_BYTES];
    random.nextBytes(large);
    server.send(
        Pipeline.batch(
            command("SET", "large", new String(large, ISO_8859_1))
                + command("SET", "medium", "x".repeat(MEDIUM_BYTES))
                + line("XGROUP CREATE queue group 0 MKSTREAM")));
  }

  private void addStrings() {
    add("INCR", DEPTH, () -> line("INCR c:" + below(1_000)));
    add("INCRBYFLOAT", DEPTH, () -> line("INCRBYFLOAT float 0.37"));
    add("SET with a TTL", DEPTH, () -> command("SET", "k:" + below(SIZE), VALUE, "EX", 3_600));
    add(
        "MGET of 20",
        DEPTH,
        () ->
            line(
                random
                    .ints(20, 0, SIZE)
                    .mapToObj(i -> " k:" + i)
                    .collect(Collectors.joining("", "MGET", ""))));
    add("APPEND", DEPTH, () -> command("APPEND", "a:" + below(10), "0123456789"));
    add("GET 16 KiB", 100, () -> line("GET medium"));
    add("SET 16 KiB", 100, () -> command("SET", "m:" + below(500), "x".repeat(MEDIUM_BYTES)));
    add("GET 1 MiB", 16, () -> line("GET large"));
    add("SET 1 MiB", 16, () -> command("SET", "b:" + below(20), "x".repeat(LARGE_BYTES)));
    add(
        "SETBIT in 1 MiB",
        DEPTH,
        () -> command("SETBIT", "large", below(8 * LARGE_BYTES), below(2)));
    add("BITCOUNT of 1 MiB", 50, () -> line("BITCOUNT large"));
    add("BITOP of 1 MiB", 16, () -> line("BITOP XOR bits large large"));
    add("PFADD", DEPTH, () -> command("PFADD", "hll0", random.nextInt()));
    add("PFCOUNT of 2", 50, () -> line("PFCOUNT hll0 hll1"));
  }

  private void addCollections() {
    add("HINCRBY", DEPTH, () -> command("HINCRBY", "hash", "f" + below(SIZE), 1));
    add("HGETALL of 10", DEPTH, () -> line("HGETALL o:" + below(SIZE / 10)));
    add("HGETALL of 100,000", 1, () -> line("HGETALL hash"));
    add("RPUSH and LPOP", DEPTH, () -> line("RPUSH list e") + line("LPOP list"));
    add("LRANGE of 100", 100, () -> line("LRANGE list 0 99"));
    add("LINDEX", DEPTH, () -> line("LINDEX list " + below(SIZE)));
    add("LREM of an absent element", 4, () -> line("LREM list 1 no"));
    add("SISMEMBER", DEPTH, () -> line("SISMEMBER set m" + below(SIZE)));
    add("SINTERCARD", 1, () -> line("SINTERCARD 2 set set2"));
    add("SRANDMEMBER of 10", 100, () -> line("SRANDMEMBER set 10"));
  }

  private void addSortedSetsAndStreams() {
    add("ZINCRBY", DEPTH, () -> line("ZINCRBY scores 1.5 m" + below(SIZE)));
    add("ZRANK", DEPTH, () -> line("ZRANK scores m" + below(SIZE)));
    add(
        "ZRANGE of 100 with scores",
        50,
        () -> line("ZRANGE scores " + below(SIZE / 2) + " +inf BYSCORE LIMIT 0 100 WITHSCORES"));
    add("ZUNIONSTORE", 1, () -> line("ZUNIONSTORE union 2 scores set"));
    add(
        "GEOSEARCH with distances",
        25,
        () -> line("GEOSEARCH places FROMLONLAT 10 50 BYRADIUS 20 km ASC WITHDIST"));
    add(
        "XADD and XREADGROUP",
        DEPTH,
        () ->
            line("XADD queue MAXLEN ~ 1000 * a 1")
                + line("XREADGROUP GROUP group consumer NOACK STREAMS queue >"));
    add("XRANGE of 100", 50, () -> command("XRANGE", "stream", below(SIZE / 2), "+", "COUNT", 100));
  }

  private void addServerCommands() {
    String calls = "for i=1,20 do redis.call('hget',KEYS[1],'f'..i) end";
    String range = "return redis.call('lrange',KEYS[1],0,99)";
    String recode = "local t=cjson.decode(ARGV[1]); t.n=t.n+1; return cjson.encode(t)";
    String json = "{\"n\":1,\"a\":[1,2,3,4,5,6],\"b\":{\"c\":\"text\",\"d\":2.5}}";
    add("SCAN of 1,000", 50, () -> line("SCAN 0 MATCH k:1* COUNT 1000"));
    add("KEYS", 1, () -> line("KEYS k:123*"));
    add(
        "MULTI with 2 commands",
        DEPTH,
        () -> line("MULTI") + line("INCR t") + line("EXPIRE t 60") + line("EXEC"));
    add("PUBLISH", DEPTH, () -> line("PUBLISH channel message"));
    add("EVAL with 20 calls", 100, () -> command("EVAL", calls, 1, "hash"));
    add("EVAL with LRANGE of 100", 100, () -> command("EVAL", range, 1, "list"));
    add("EVAL with cjson", 100, () -> command("EVAL", recode, 0, json));
    add("INFO", 25, () -> line("INFO"));
  }

  private void add(String name, int depth, Supplier<String> request) {
    workloads.add(new Workload(name, depth, request));
  }

  private int below(int bound) {
    return random.nextInt(bound);
  }

  private static String line(String words) {
    return command((Object[]) words.split(" ", -1));
  }
}
