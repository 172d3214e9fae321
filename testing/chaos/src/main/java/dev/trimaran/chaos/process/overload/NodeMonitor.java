package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.ReportLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Probes one node on its metrics port, and records its peak memory. This class is thread-safe. */
final class NodeMonitor {

  private static final Pattern USED =
      Pattern.compile("trimaran_memory_used_bytes\\{kind=\"(\\w+)\",purpose=\"(\\w+)\"} (\\S+)");
  private static final Pattern RESIDENT = Pattern.compile("(VmHWM|RssAnon):\\s+(\\d+) kB");

  /** These purposes retain recent writes, also without clients. */
  private static final Set<String> RETAINED = Set.of("raft", "cache_replication");

  /** The groups keep about 5 MiB for their unacknowledged messages. */
  private static final long MAX_IDLE_BYTES = 8 << 20;

  private final Node node;
  private final int port;
  private final Tally failures = new Tally();
  private final Burst clients;
  private final Map<String, Long> peakBytes = new ConcurrentSkipListMap<>();
  private final Map<String, Long> peakResidentKib = new ConcurrentHashMap<>();
  private final AtomicLong answers = new AtomicLong();
  private final AtomicLong unreadyAnswers = new AtomicLong();
  private final AtomicLong slowestLivenessNanos = new AtomicLong();

  NodeMonitor(Node node, int port) {
    this.node = node;
    this.port = port;
    this.clients = new Burst(node, failures, new SplittableRandom(0));
  }

  void start() {
    every(100, random -> sampleResidentMemory());
    every(
        500,
        random -> {
          long start = System.nanoTime();
          require("/livez");
          slowestLivenessNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
        });
    every(
        1_000,
        random -> {
          if (get("/readyz").status() != 200) {
            unreadyAnswers.incrementAndGet();
          }
        });
    every(
        1_000,
        random ->
            usage().forEach(used -> peakBytes.merge(used.purpose(), used.bytes(), Math::max)));
  }

  private void every(int millis, Burst.Action action) {
    clients.repeat(
        1,
        random -> {
          action.run(random);
          Thread.sleep(millis);
        });
  }

  void stop() throws InterruptedException {
    clients.stop();
  }

  private void sampleResidentMemory() {
    try {
      RESIDENT
          .matcher(Files.readString(Path.of("/proc/" + node.process().pid() + "/status")))
          .results()
          .forEach(line ->
              peakResidentKib.merge(line.group(1), Long.parseLong(line.group(2)), Math::max));
    } catch (IOException e) {
      // The node has exited, or the system is not Linux.
    }
  }

  private record Usage(String kind, String purpose, long bytes) {}

  private List<Usage> usage() throws IOException {
    return USED.matcher(require("/metrics"))
        .results()
        .map(used ->
            new Usage(used.group(1), used.group(2), (long) Double.parseDouble(used.group(3))))
        .toList();
  }

  /** Throws unless the node is ready, and has released the memory of its clients. */
  void requireRecovered() throws IOException {
    require("/readyz");
    for (Usage used : usage()) {
      boolean isForClients =
          Set.of("work", "direct").contains(used.kind()) && !RETAINED.contains(used.purpose());
      if (isForClients && used.bytes() > MAX_IDLE_BYTES) {
        throw new IOException(used.purpose() + " still uses " + used.bytes() + " bytes");
      }
    }
  }

  private record Response(int status, String body) {}

  private String require(String path) throws IOException {
    Response response = get(path);
    if (response.status() != 200) {
      throw new IOException(
          path + " returned " + response.status() + ": " + response.body().strip());
    }
    return response.body();
  }

  /** Each probe has a new connection, as in Kubernetes, and is not retried. */
  private Response get(String path) throws IOException {
    try (var wire = new Wire(port)) {
      wire.send(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      int status = wire.httpStatus();
      var rest = new ByteArrayOutputStream();
      wire.drainTo(rest);
      answers.incrementAndGet();
      String text = rest.toString(StandardCharsets.UTF_8);
      return new Response(status, text.substring(text.indexOf("\r\n\r\n") + 1));
    } catch (IOException e) {
      throw new IOException(path + ": " + e.getMessage(), e);
    }
  }

  /** A node that runs out of direct memory does not exit, so its log is checked as well. */
  List<String> violations() throws IOException {
    List<String> violations = new ArrayList<>();
    node.process().log().stream()
        .filter(line -> line.contains("MemoryError"))
        .findFirst()
        .ifPresent(line -> violations.add(node + " ran out of memory: " + line));
    if (node.process().isAlive()) {
      failures.errors().forEach(error -> violations.add(node + " failed probes: " + error));
    } else {
      violations.add(node + " exited:\n" + node.process().tail());
    }
    return violations;
  }

  void report(ReportLines report) {
    report.add(
        node.name(),
        "%d probes answered (%d not ready), slowest liveness probe %d ms",
        answers.get(),
        unreadyAnswers.get(),
        slowestLivenessNanos.get() / 1_000_000);
    if (!peakResidentKib.isEmpty()) {
      report.add(
          "",
          "peak resident memory %d MiB, anonymous %d MiB",
          peakResidentKib.getOrDefault("VmHWM", 0L) >> 10,
          peakResidentKib.getOrDefault("RssAnon", 0L) >> 10);
    }
  }

  /** Returns the largest sample for each purpose of the node's memory account. */
  Map<String, Long> peakBytes() {
    return peakBytes;
  }
}
