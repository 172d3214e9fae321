package dev.trimaran.benchmarks.cache.throughput;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Runs redis-benchmark, so that every server receives the same load from the same generator. */
public final class RedisBenchmark {

  private static final int COLUMN_COUNT = 8;
  private static final int P50_COLUMN = 4;
  private static final int P99_COLUMN = 6;

  private final String binary;
  private final String version;

  /**
   * Locates the program and reads its version.
   *
   * @param binary the path or name of the executable
   */
  public RedisBenchmark(String binary) throws IOException {
    this.binary = binary;
    try {
      this.version = ProgramVersion.firstLine(List.of(binary, "--version"));
    } catch (IOException e) {
      throw new IOException(
          binary
              + " was not found, but is needed to generate the load; install it (Debian: apt-get"
              + " install redis-tools), or specify --redis-benchmark PATH",
          e);
    }
  }

  public String version() {
    return version;
  }

  /**
   * The result reported by redis-benchmark.
   *
   * @param perSecond the throughput in requests per second
   * @param p50Ms the median latency in milliseconds
   * @param p99Ms the 99th percentile latency in milliseconds
   */
  record Result(double perSecond, double p50Ms, double p99Ms) {

    /** Parses the output of {@code --csv}, whose last line holds the result. */
    static Result parse(String csv) throws IOException {
      String last = csv.lines().filter(line -> line.startsWith("\"")).reduce("", (a, b) -> b);
      String[] words = last.replace("\"", "").split(",");
      if (words.length != COLUMN_COUNT || words[1].equals("rps")) {
        throw new IOException("redis-benchmark printed no result; its output was: " + csv.strip());
      }
      return new Result(
          Double.parseDouble(words[1]),
          Double.parseDouble(words[P50_COLUMN]),
          number(words[P99_COLUMN]));
    }

    private static double number(String word) {
      return Double.parseDouble(word);
    }
  }

  /**
   * Runs redis-benchmark once.
   *
   * @param limitSeconds the time after which redis-benchmark is killed. The limit is needed because
   *     redis-benchmark retries forever if the server has exited
   */
  Result run(
      int port, ThroughputCell.Shape shape, ThroughputPlan plan, long requests, long limitSeconds)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile("trimaran-bench-load-", ".csv");
    try {
      Process process =
          new ProcessBuilder(commandLine(port, shape, plan, requests))
              .redirectErrorStream(true)
              .redirectOutput(out.toFile())
              .start();
      try {
        if (!process.waitFor(limitSeconds, TimeUnit.SECONDS)) {
          throw new IOException(
              "redis-benchmark was still busy after " + limitSeconds + " s and was stopped");
        }
      } finally {
        process.destroyForcibly().waitFor();
      }
      String text = Files.readString(out);
      if (process.exitValue() != 0 || text.contains("Error from server")) {
        throw new IOException("redis-benchmark failed: " + text.strip());
      }
      return Result.parse(text);
    } finally {
      Files.delete(out);
    }
  }

  private List<String> commandLine(
      int port, ThroughputCell.Shape shape, ThroughputPlan plan, long requests) {
    List<String> line = new ArrayList<>(List.of(binary, "-h", "127.0.0.1"));
    line.addAll(List.of("-p", Integer.toString(port)));
    line.addAll(List.of("-c", Integer.toString(plan.connections())));
    line.addAll(List.of("-P", Integer.toString(shape.pipeline())));
    line.addAll(List.of("-r", Integer.toString(plan.keys())));
    line.addAll(List.of("-n", Long.toString(requests), "--csv"));
    if (shape.valueBytes() > 0) {
      line.addAll(List.of("-d", Integer.toString(shape.valueBytes())));
    }
    if (shape.row() == ThroughputRow.SCRIPT) {
      line.addAll(
          List.of("evalsha", sha1(ThroughputRow.LIMITER), "1", "limit:__rand_int__", "100", "10"));
    } else {
      line.addAll(List.of("-t", shape.row().name().toLowerCase(Locale.ROOT)));
    }
    return line;
  }

  private static String sha1(String script) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-1").digest(script.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK does not support SHA-1", e);
    }
  }
}
