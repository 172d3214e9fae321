package dev.trimaran.server.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists the objects in pages and watches them, as a controller does, and records what it sees. */
final class Informer {

  private static final int PAGE_SIZE = 20;

  /** The objects as of a resource version, each with its own version. */
  record Listing(long version, Map<String, Long> objects) {}

  /** An object that was written or deleted at a resource version. */
  record Change(String name, long version, boolean isDeletion) {}

  /** A list, and the changes that watches have delivered after it without a gap. */
  record Session(Listing start, List<Change> changes) {
    long version() {
      return changes.isEmpty() ? start.version() : changes.getLast().version();
    }
  }

  final List<Session> sessions = new ArrayList<>();
  int pages;

  private final ApiServer server;
  private volatile long version;
  private volatile boolean stopped;

  Informer(ApiServer server) {
    this.server = server;
  }

  /** Returns the latest resource version that this informer has seen. */
  long version() {
    return version;
  }

  void stop() {
    stopped = true;
  }

  /** Lists again after every few watches, and whenever the history has been compacted. */
  void run() throws InterruptedException {
    while (!stopped) {
      try {
        var session = new Session(list(), new ArrayList<>());
        sessions.add(session);
        version = session.version();
        boolean canContinue = true;
        for (int watches = 0; watches < 3 && canContinue && !stopped; watches++) {
          canContinue = watch(session);
        }
      } catch (IOException | UncheckedIOException e) {
        Await.pause(Duration.ofMillis(100));
      }
    }
  }

  /**
   * Lists all objects.
   *
   * @throws IOException also if the store is unavailable, or was compacted between two pages
   */
  Listing list() throws IOException, InterruptedException {
    Map<String, Long> objects = new TreeMap<>();
    long listVersion = 0;
    String next = "";
    do {
      String query = "?limit=" + PAGE_SIZE + "&continue=" + URLEncoder.encode(next, UTF_8);
      HttpResponse<String> response = server.send("GET", query, "");
      if (response.statusCode() != 200) {
        throw new IOException(response.body());
      }
      JsonNode page = JsonMapper.shared().readTree(response.body());
      assertThat(listVersion).as("the version of the first page").isIn(0L, versionOf(page));
      listVersion = versionOf(page);
      for (JsonNode item : page.path("items")) {
        assertThat(objects.put(nameOf(item), versionOf(item))).as("a duplicate").isNull();
      }
      next = page.path("metadata").path("continue").asString("");
      pages++;
    } while (!next.isEmpty());
    return new Listing(listVersion, objects);
  }

  /** Returns false if the server has rejected the watch, or ended it with an error. */
  private boolean watch(Session session) throws IOException, InterruptedException {
    try (Stream<String> lines = server.watch(session.version())) {
      for (String line : (Iterable<String>) lines::iterator) {
        JsonNode event = JsonMapper.shared().readTree(line);
        String type = event.path("type").asString("ERROR");
        if (type.equals("ERROR")) {
          return false;
        }
        JsonNode object = event.path("object");
        session
            .changes()
            .add(new Change(nameOf(object), versionOf(object), type.equals("DELETED")));
        version = session.version();
      }
    }
    return true;
  }

  private static String nameOf(JsonNode object) {
    return object.path("metadata").path("name").asString();
  }

  static long versionOf(JsonNode object) {
    return Long.parseLong(object.path("metadata").path("resourceVersion").asString());
  }
}
