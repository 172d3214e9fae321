package dev.trimaran.server.dashboard;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.time.Duration;
import dev.trimaran.raft.node.trace.FlightRecorder;
import dev.trimaran.server.config.HostPort;
import java.io.IOException;
import dev.trimaran.server.node.Instruments;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import java.io.OutputStream;
import java.util.concurrent.locks.ReentrantLock;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.raft.node.trace.TraceLine;
import java.net.URI;
import java.io.UncheckedIOException;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.http.HttpTimeoutException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import tools.jackson.databind.JsonNode;

/**
 * Asks all nodes for their figures and the new lines of their traces, while a page is open, and
 * gives them to every page. It keeps the lines, so those of a node outlive that node.
 */
final class Collector {

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMillis(700);
  private static final long KEPT_BYTES = 16 << 20;

  /** A page gets the figures with every so many lines of its feed, and when a node comes or goes. */
  private static final int FIGURES_EVERY = 3;

  private final ServerConfig.Dashboard config;
  private final FlightRecorder lines = new FlightRecorder(KEPT_BYTES);
  private final List<Source> sources = new ArrayList<>();
  private final AtomicInteger pages = new AtomicInteger();
  private @Nullable HttpClient client;

  Collector(ServerConfig.Dashboard config) {
    this.config = config;
    config.nodes().forEach((name, address) -> sources.add(new Source(name, address)));
  }

  /**
   * Writes server-sent events until the page has gone: first {@code hello} and all lines that are
   * kept, then what is new.
   */
  void feed(OutputStream out, Map<String, Object> hello) throws IOException, InterruptedException {
    pages.incrementAndGet();
    try {
      sources.forEach(source -> source.start(client()));
      event(out, Request.JSON.writeValueAsString(hello));
      long offset = 0;
      for (int turn = 0; ; turn++) {
        if (turn % FIGURES_EVERY == 0) {
          sources.stream().map(source -> source.figures).forEach(line -> event(out, line));
        }
        offset = events(out, lines, offset);
        out.flush();
        Thread.sleep(PAUSE);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      pages.decrementAndGet();
    }
  }

  private synchronized HttpClient client() {
    if (client == null) {
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY)
              .build();
    }
    return client;
  }

  private static long events(OutputStream out, FlightRecorder from, long offset) {
    FlightRecorder.Part part = from.from(offset);
    for (; part.lines().length > 0; part = from.from(part.next())) {
      new String(part.lines(), UTF_8).lines().forEach(line -> event(out, line));
    }
    return part.next();
  }

  static void event(OutputStream out, String line) {
    try {
      out.write(("data: " + line + "\n\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes all lines that are kept. */
  void export(OutputStream out) throws IOException {
    lines.writeTo(out, 0);
  }

  /** One node, and the thread that asks it. */
  private final class Source {
    private final String name;
    private final HostPort address;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile String figures = "{}";
    private String run = "";
    private long offset;
    private long heardMicros;
    private String condition = "";

    Source(String name, HostPort address) {
      this.name = name;
      this.address = address;
    }

    /** A second thread waits for the first, and finds no page any more, or goes on for it. */
    void start(HttpClient http) {
      if (!asking.hasQueuedThreads()) {
        Thread.startVirtualThread(() -> askOn(http));
      }
    }

    private void askOn(HttpClient http) {
      asking.lock();
      try {
        heardMicros = Instruments.micros();
        while (pages.get() > 0) {
          ask(http);
          Thread.sleep(PAUSE);
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        asking.unlock();
      }
    }

    private void ask(HttpClient http) throws InterruptedException {
      URI uri = URI.create(address.url() + "/api/node?run=" + run + "&after=" + offset);
      HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(PATIENCE);
      config.password().ifPresent(own -> request.header("Authorization", WebServer.login(own)));
      try {
        HttpResponse<String> answer =
            http.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
        if (answer.statusCode() == 200) {
          take(answer.body().lines().toList());
        } else {
          is("refuses", "");
        }
      } catch (HttpTimeoutException _) {
        is("silent", "");
      } catch (IOException _) {
        is("dead", "");
      }
    }

    /** The last line has the figures. */
    private void take(List<String> answer) {
      answer.subList(0, answer.size() - 1).forEach(lines);
      JsonNode last = Request.JSON.readTree(answer.getLast());
      run = last.path("run").asString();
      offset = last.path("next").asLong();
      figures = answer.getLast();
      heardMicros = last.path("t").asLong();
      is("alive", last.path("links").asString());
    }

    /** A node that is missed has gone right after its last answer: before what the others then did. */
    private void is(String health, String links) {
      if (!condition.equals(health + links)) {
        condition = health + links;
        TraceLine line = TraceLine.of(++heardMicros, name, "health");
        lines.accept(line.with("health", health).with("links", links).toString());
      }
    }
  }
}
