package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.raft.node.trace.FlightRecorder;
import dev.trimaran.raft.node.trace.TraceLine;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.host.Instruments;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects metrics and new trace lines (records of Raft activity) from all nodes, and streams them
 * to every connected browser. Nodes are polled only while a browser is connected. The collector
 * retains the trace lines and the load history, so they remain available after a node crashes.
 */
final class Collector {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** The heap of a response that copies a trace: one block, and the text of that block. */
  static final int READER_BYTES = 192 << 10;

  private static final long MIN_RESPONSE_BYTES = 128 << 10;

  /** The number of batches sent to a browser for each batch that includes metrics. */
  private static final int BATCHES_PER_METRICS_UPDATE = 3;

  /** A single request can time out on a busy machine, so it takes this many to report an outage. */
  private static final int TIMEOUTS_UNTIL_SILENT = 3;

  /** The first requests take seconds on a busy machine, because both nodes are loading classes. */
  private static final int INITIAL_TIMEOUTS_UNTIL_SILENT = 10;

  /** Reads the local node's {@code /api/node} without a request, which could need a certificate. */
  @FunctionalInterface
  interface LocalNode {
    void write(OutputStream out, Cursor cursor) throws IOException;
  }

  /**
   * The data that a collector has already received from a node.
   *
   * @param offset the position in the trace of the given incarnation
   * @param second the time of the latest sample of the node's {@link LoadHistory}
   */
  record Cursor(String incarnation, long offset, long second) {}

  private final DashboardDialer dialer;
  private final LocalNode local;
  private final @Nullable LocalReports reports;
  private final FlightRecorder lines;
  private final long retainedBytes;
  private final DashboardNodes nodes;
  private final Map<String, Source> byName = new LinkedHashMap<>();
  private final AtomicInteger connectedBrowsers = new AtomicInteger();

  Collector(
      DashboardDialer dialer,
      DashboardNodes nodes,
      LocalNode local,
      @Nullable LocalReports reports,
      long retainedBytes) {
    this.retainedBytes = retainedBytes;
    this.lines = new FlightRecorder(retainedBytes);
    this.reports = reports;
    this.dialer = dialer;
    this.local = local;
    this.nodes = nodes;
  }

  /** Returns a source for each current node, and retires the sources of all other nodes. */
  private synchronized List<Source> sources() {
    Map<String, HostPort> addresses = nodes.addresses();
    byName
        .values()
        .forEach(source -> source.isRetired = !source.address.equals(addresses.get(source.name)));
    byName.values().removeIf(source -> source.isRetired);
    addresses.forEach(
        (name, address) -> byName.computeIfAbsent(name, _ -> new Source(name, address)));
    return List.copyOf(byName.values());
  }

  /**
   * Sends server-sent events to a browser until it disconnects. The first event is {@code hello},
   * which is repeated when the set of nodes changes. The retained trace lines follow, and then new
   * lines are sent in batches.
   *
   * <p>Each batch ends with a <em>checkpoint</em>, which is an event that contains the current time
   * and the time of the last contact with each node. The checkpoint lets the browser determine the
   * age of its data even if it reads the events slowly.
   *
   * @param isEncrypted whether the browser has connected with TLS
   */
  void feed(OutputStream out, Map<String, Object> hello, boolean isEncrypted)
      throws IOException, InterruptedException {
    connectedBrowsers.incrementAndGet();
    try {
      List<Source> sources = List.of();
      long offset = 0;
      Map<String, Long> sentSeconds = new HashMap<>();
      String sentReports = "";
      for (int turn = 0; ; turn++) {
        List<Source> current = sources();
        if (!current.equals(sources)) {
          sources = current;
          sources.forEach(Source::start);
          writeEvent(out, hello(hello, sources, isEncrypted));
        }
        // Create the checkpoint before reading the trace lines. Otherwise it could report a contact
        // with a node whose lines are not in this batch.
        String checkpoint = checkpoint(sources);
        List<String> metrics = sources.stream().map(source -> source.metrics).toList();
        offset = writeEvents(out, lines, offset);
        if (turn % BATCHES_PER_METRICS_UPDATE == 0) {
          metrics.forEach(line -> writeEvent(out, line));
          sources.forEach(source -> writeLoad(out, source, sentSeconds));
          sentReports = writeReports(out, sentReports);
        }
        writeEvent(out, checkpoint);
        out.flush();
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      connectedBrowsers.decrementAndGet();
    }
  }

  /** Sends the samples of a node's load that this browser has not received yet. */
  private static void writeLoad(OutputStream out, Source source, Map<String, Long> sentSeconds) {
    List<LoadHistory.Sample> samples = source.load.after(sentSeconds.getOrDefault(source.name, 0L));
    if (!samples.isEmpty()) {
      sentSeconds.put(source.name, samples.getLast().second());
      writeEvent(
          out, Request.JSON.writeValueAsString(Map.of("node", source.name, "load", samples)));
    }
  }

  /** Sends the CLI's reports if they differ from {@code previous}, and returns them. */
  private String writeReports(OutputStream out, String previous) {
    String current = reports == null ? "" : reports.event();
    if (!current.equals(previous)) {
      writeEvent(out, current);
    }
    return current;
  }

  private static String hello(
      Map<String, Object> fields, List<Source> sources, boolean isEncrypted) {
    Map<String, String> urls = new LinkedHashMap<>();
    sources.forEach(source -> urls.put(source.name, WebServer.url(source.address, isEncrypted)));
    Map<String, Object> event = new HashMap<>(fields);
    event.putAll(Map.of("nodes", urls, "now", millis()));
    return Request.JSON.writeValueAsString(event);
  }

  /** Returns the current time of a monotonic clock, in milliseconds. */
  private static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /**
   * Returns a checkpoint (see {@link #feed}) as one line of JSON. The line has no {@code kind}
   * field, unlike the lines of a trace.
   */
  private static String checkpoint(List<Source> sources) {
    Map<String, Contact> contacts = new HashMap<>();
    sources.forEach(source -> contacts.put(source.name, source.contact));
    return Request.JSON.writeValueAsString(Map.of("now", millis(), "contacts", contacts));
  }

  /**
   * The outcome of the latest request to a node.
   *
   * @param asked the time at which that request was sent, as returned by {@link #millis}, or null
   *     before the first request
   * @param answered the time at which the latest successful request was sent, or null if no request
   *     has succeeded
   */
  record Contact(String health, @Nullable Long asked, @Nullable Long answered) {}

  private static long writeEvents(OutputStream out, FlightRecorder from, long offset) {
    FlightRecorder.Part part = from.from(offset);
    for (; part.lines().length > 0; part = from.from(part.next())) {
      new String(part.lines(), UTF_8).lines().forEach(line -> writeEvent(out, line));
    }
    return part.next();
  }

  static void writeEvent(OutputStream out, String line) {
    try {
      ReadMeter.reserve(3L * line.length());
      out.write(("data: " + line + "\n\n").getBytes(UTF_8));
      ReadMeter.release(3L * line.length());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes all retained trace lines to {@code out}. */
  void export(OutputStream out) throws IOException {
    lines.writeTo(out, 0);
  }

  /** One node, and the thread that polls it. */
  private final class Source {
    private final String name;
    private final HostPort address;
    private final ReentrantLock polling = new ReentrantLock();
    private final LoadHistory load = new LoadHistory();
    private volatile String metrics = "{}";
    private volatile Contact contact = new Contact("unknown", null, null);
    private volatile boolean isRetired;
    private String incarnation = "";
    private long offset;
    private long second;

    /** The node's wall clock minus this node's, so that health lines fit into the node's trace. */
    private long clockOffsetMicros;

    private String condition = "";
    private int timeoutsUntilSilent = INITIAL_TIMEOUTS_UNTIL_SILENT;

    Source(String name, HostPort address) {
      this.name = name;
      this.address = address;
    }

    /**
     * Starts a polling thread. If a thread is already polling, the new thread waits for that thread
     * to exit, and then continues polling if a browser is still connected.
     */
    void start() {
      if (!polling.hasQueuedThreads()) {
        Thread.startVirtualThread(this::pollLoop);
      }
    }

    private void pollLoop() {
      polling.lock();
      try {
        condition = ""; // Meanwhile, the page may have received another node's observations.
        while (connectedBrowsers.get() > 0 && !isRetired) {
          poll();
          Thread.sleep(POLL_INTERVAL);
        }
        if (isRetired) {
          recordHealth("removed", "");
        } else if (!condition.equals("alive")) {
          recordHealth("unknown", ""); // Nobody will notice the end of the outage or the fault.
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        polling.unlock();
      }
    }

    private void poll() throws InterruptedException {
      long asked = millis();
      if (nodes.isSelf(name)) {
        processResponse(readLocalNode());
        contact = new Contact("alive", asked, asked);
        return;
      }
      String failure;
      try {
        HttpResponse<List<String>> response =
            dialer.get(
                address,
                "/api/node?run=" + incarnation + "&after=" + offset + "&since=" + second,
                LastLines.handler(responseBytes()));
        if (response.statusCode() == 200) {
          processResponse(response.body());
          timeoutsUntilSilent = TIMEOUTS_UNTIL_SILENT;
          contact = new Contact("alive", asked, asked);
          return;
        }
        failure =
            switch (response.statusCode()) {
              case 503 -> "starting";
              case 429 -> "silent";
              default -> "refuses";
            };
      } catch (TimeoutException e) {
        failure = "silent";
        timeoutsUntilSilent = 0; // The much longer timeout of the response's body has expired.
      } catch (ExecutionException e) {
        failure = healthAfter(e);
      }
      if (failure.equals("silent") && timeoutsUntilSilent > 1) {
        timeoutsUntilSilent--;
        failure = "unknown";
      } else {
        recordHealth(failure, "");
      }
      contact = new Contact(failure, asked, contact.answered());
    }

    /** The nodes are polled at the same time, so they share the size of the retained trace. */
    private long responseBytes() {
      return Math.max(MIN_RESPONSE_BYTES, retainedBytes / Math.max(1, nodes.addresses().size()));
    }

    private List<String> readLocalNode() {
      var out = new LastLines(responseBytes());
      try {
        local.write(out, new Cursor(incarnation, offset, second));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return out.lines();
    }

    /**
     * Returns the health status to show for a node after a failed request. Only a refused
     * connection shows that the node is not running.
     */
    private static String healthAfter(Throwable failure) {
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        if (cause instanceof HttpTimeoutException) {
          return "silent";
        }
        if (cause instanceof NoRouteToHostException
            || cause instanceof UnresolvedAddressException
            || String.valueOf(cause.getMessage()).contains("unreachable")) {
          return "unreachable";
        }
      }
      if (DashboardDialer.isTlsFailure(failure)) {
        return "refuses";
      }
      return failure.getCause() instanceof ConnectException ? "dead" : "silent";
    }

    /** Processes a response, which consists of trace lines followed by one line of metrics. */
    private void processResponse(List<String> response) {
      response.subList(0, response.size() - 1).forEach(lines);
      ObjectNode last = Request.JSON.readTree(response.getLast()).asObject();
      for (JsonNode each : last.path("load")) {
        LoadHistory.Sample sample = Request.JSON.treeToValue(each, LoadHistory.Sample.class);
        load.add(sample);
        second = sample.second();
      }
      incarnation = last.path("run").asString();
      offset = last.path("next").asLong();
      metrics = last.without("load").toString();
      clockOffsetMicros = last.path("t").asLong() - Instruments.micros();
      recordHealth("alive", last.path("links").asString());
    }

    /** Adds a trace line if the node's health or its injected network faults have changed. */
    private void recordHealth(String health, String links) {
      if (!condition.equals(health + links)) {
        condition = health + links;
        TraceLine line = TraceLine.of(Instruments.micros() + clockOffsetMicros, name, "health");
        lines.accept(line.with("health", health).with("links", links).toString());
      }
    }
  }
}
