package dev.trimaran.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.kubernetes.Informer.Change;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates, updates and deletes ConfigMaps through all API servers. Every write is conditional and
 * is repeated until it has taken effect, so the writer knows the exact history of each object.
 */
final class ObjectWriter {

  private static final int OBJECTS = 100;
  private static final int NOT_FOUND = 404;

  private static final String OBJECT =
      """
      {"metadata": {"name": "%s", "resourceVersion": "%s"}, "data": {"write": "%s"}}\
      """;

  /** The writes in their order. The API does not return the version of a deletion, so that is 0. */
  final List<Change> history = new ArrayList<>();

  private final List<ApiServer> servers;
  private final Map<String, Long> versions = new HashMap<>();
  private final Random random = new Random(1);
  private volatile int writes;
  private volatile boolean stopped;

  ObjectWriter(List<ApiServer> servers) {
    this.servers = servers;
  }

  int writes() {
    return writes;
  }

  void stop() {
    stopped = true;
  }

  /** Ends with a write that is not a deletion, so that the last version is known. */
  void run() {
    while (!stopped || history.getLast().isDeletion()) {
      String name = "object-" + random.nextInt(OBJECTS);
      boolean deletes = versions.containsKey(name) && random.nextInt(4) == 0;
      long version = Await.value("a write of " + name, () -> attempt(name, deletes));
      versions.compute(name, (key, before) -> deletes ? null : version);
      history.add(new Change(name, version, deletes));
      writes = history.size();
      Await.pause(Duration.ofMillis(10));
    }
  }

  /** Returns the new version, or 0 for a deletion, or nothing if the attempt must be repeated. */
  private Optional<Long> attempt(String name, boolean deletes) throws InterruptedException {
    ApiServer server = servers.get(random.nextInt(servers.size()));
    Long known = versions.get(name);
    String json = OBJECT.formatted(name, known == null ? "" : known, history.size());
    try {
      if (deletes) {
        String condition = "{\"preconditions\": {\"resourceVersion\": \"" + known + "\"}}";
        int status = server.send("DELETE", "/" + name, condition).statusCode();
        return Optional.of(0L).filter(_ -> status == 200 || status == NOT_FOUND);
      }
      HttpResponse<String> response =
          known == null ? server.send("POST", "", json) : server.send("PUT", "/" + name, json);
      assertThat(response.statusCode()).as("%s is not lost", name).isNotEqualTo(NOT_FOUND);
      if (response.statusCode() / 100 != 2) {
        response =
            server.send("GET", "/" + name, ""); // This or an earlier attempt may have succeeded.
      }
      var object = JsonMapper.shared().readTree(response.body());
      return object.path("data").path("write").asString("").equals("" + history.size())
          ? Optional.of(Informer.versionOf(object))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
