package dev.trimaran.benchmarks.cache.throughput;

import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs redis-benchmark, so that every server receives the same load from the same generator. */
final class RedisBenchmark {

  private static final int COLUMN_COUNT = 8;
  private static final int P50_COLUMN = 4;
  private static final int P99_COLUMN = 6;
  private static final double FIRST_GUESS_PER_SECOND = 20_000;

  /** A measurement ends once it has filled this share of its duration. */
  private static final double MIN_SHARE = 0.8;

  private static final int MAX_SMALL_VALUE_BYTES = 16 << 10;

  /** The number of keys with larger values, so that they fit into a small machine. */
  static final int LARGE_VALUES = 1_000;

  private final String binary;
  private final int port;
  private final int clients;
  private final int keys;

  /** The latest throughput of each shape. */
  private final Map<Shape, Double> estimates = new HashMap<>();

  RedisBenchmark(String binary, int port, int clients, int keys) {
    this.binary = binary;
    this.port = port;
    this.clients = clients;
    this.keys = keys;
  }

  static String version(String binary) throws IOException {
    return Executables.version(
        binary,
        "install it (Debian: apt-get install redis-tools), or specify --redis-benchmark PATH");
  }

  /** Parses the output of {@code --csv}, whose last line holds the result. */
  static Reading parse(String csv) throws IOException {
    String last = csv.lines().filter(line -> line.startsWith("\"")).reduce("", (_, b) -> b);
    String[] words = last.replace("\"", "").split(",");
    if (words.length != COLUMN_COUNT || !words[1].matches("[0-9.]+")) {
      throw new IOException("redis-benchmark printed no result; its output was: " + csv.strip());
    }
    return new Reading(
        Double.parseDouble(words[1]),
        Double.parseDouble(words[P50_COLUMN]),
        Double.parseDouble(words[P99_COLUMN]),
        0,
        "");
  }

  /**
   * Measures a shape. redis-benchmark takes a request count rather than a duration, so the count is
   * estimated from the previous run, and further runs fill the rest of the window. The latencies
   * are those of the longest run.
   */
  Reading run(Shape shape, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    List<String> line = commandLine(shape);
    runOnce(line, shape, requests(shape, ramp.toNanos() / 1e9));
    double target = window.toNanos() / 1e9;
    double seconds = 0;
    long total = 0;
    long longest = 0;
    Reading latencies = new Reading(0, Double.NaN, Double.NaN, 0, "");
    probe.opened();
    while (seconds < MIN_SHARE * target) {
      long requests = requests(shape, target - seconds);
      Reading reading = runOnce(line, shape, requests);
      seconds += requests / reading.perSecond();
      total += requests;
      latencies = requests > longest ? reading : latencies;
      longest = Math.max(longest, requests);
    }
    probe.closed();
    return new Reading(total / seconds, latencies.p50Ms(), latencies.p99Ms(), 0, "")
        .withRequests((double) total);
  }

  /**
   * Returns at least enough requests for a run that redis-benchmark's millisecond clock can time.
   */
  private long requests(Shape shape, double seconds) {
    long minimum = Math.max(2_000, 10L * clients(shape) * shape.pipeline());
    return Math.max(
        minimum, (long) (seconds * estimates.getOrDefault(shape, FIRST_GUESS_PER_SECOND)));
  }

  private int clients(Shape shape) {
    return shape.connections() == Shape.Connections.MANY ? Shape.MANY_CONNECTIONS : clients;
  }

  /** Returns how many of the keys a shape uses. */
  static int keys(Shape shape, int keys) {
    return shape.valueBytes() <= MAX_SMALL_VALUE_BYTES ? keys : Math.min(keys, LARGE_VALUES);
  }

  /** The timeout is needed because redis-benchmark retries forever if the server has exited. */
  private Reading runOnce(List<String> line, Shape shape, long requests)
      throws IOException, InterruptedException {
    double expectedSeconds = requests / estimates.getOrDefault(shape, FIRST_GUESS_PER_SECOND);
    long timeoutSeconds = 30 + (long) (10 * expectedSeconds);
    List<String> command = new ArrayList<>(List.of(binary, "-n", Long.toString(requests)));
    command.addAll(line);
    Path out = Files.createTempFile("trimaran-bench-load-", ".csv");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(out.toFile())
              .start();
      try {
        if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
          throw new IOException(
              "redis-benchmark was still busy after " + timeoutSeconds + " s and was stopped");
        }
      } finally {
        process.destroyForcibly().waitFor();
      }
      String text = Files.readString(out);
      if (process.exitValue() != 0 || text.contains("Error from server")) {
        throw new IOException("redis-benchmark failed: " + text.strip());
      }
      Reading reading = parse(text);
      estimates.put(shape, reading.perSecond());
      return reading;
    } finally {
      Files.delete(out);
    }
  }

  /** Returns the arguments except for the request count, and loads the script if one is needed. */
  private List<String> commandLine(Shape shape) throws IOException {
    List<String> line = new ArrayList<>(List.of("-h", "127.0.0.1", "-p", "" + port, "--csv"));
    line.addAll(List.of("-c", "" + clients(shape), "-P", "" + shape.pipeline()));
    line.addAll(List.of("-r", "" + keys(shape, keys)));
    if (shape.valueBytes() > 0) {
      line.addAll(List.of("-d", "" + shape.valueBytes()));
    }
    if (shape.connections() == Shape.Connections.ONE_PER_REQUEST) {
      line.addAll(List.of("-k", "0"));
    }
    String digest = "";
    if (!shape.row().script().isEmpty()) {
      try (var client =
          new RespClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
        digest = client.call("SCRIPT", "LOAD", shape.row().script());
      }
    }
    line.addAll(shape.row().arguments(digest));
    return line;
  }
}
