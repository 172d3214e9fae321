package dev.trimaran.server.memory.web;

import static dev.trimaran.server.memory.web.Http.base64;
import static dev.trimaran.server.memory.web.Http.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.gateway.JsonGateway;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recipes for the memory overhead of JSON. etcd's methods themselves have separate recipes. */
public final class GatewayBook implements RecipeBook {

  private static final String RANGE = "/v3/kv/range";
  private static final String PUT = "/v3/kv/put";
  private static final String TXN = "/v3/kv/txn";
  private static final String DELETE = "/v3/kv/deleterange";
  private static final String WATCH = "/v3/watch";
  private static final String KEEP_ALIVE = "/v3/lease/keepalive";
  private static final String SNAPSHOT = "/v3/maintenance/snapshot";
  private static final String ALL = "{" + prefix("fill/") + "}";
  private static final String ONE_LARGE = "{" + prefix("fill/large/") + ",'limit':1}";
  private static final String WATCH_OWN =
      "{'create_request':{" + prefix("web/") + ",'prev_kv':true}}";

  private final Http http;

  public GatewayBook(Target target) {
    http = new Http(target.kv());
  }

  @Override
  public Set<String> operations() {
    return JsonGateway.paths().stream().map("gateway "::concat).collect(Collectors.toSet());
  }

  @Override
  public Map<String, String> bounded() {
    return Map.of();
  }

  @Override
  public List<Recipe> recipes() {
    List<Recipe> recipes = new ArrayList<>();
    JsonGateway.paths().stream()
        .collect(
            Collectors.groupingBy(path -> path.split("/")[2], TreeMap::new, Collectors.toList()))
        .forEach((service, paths) ->
            recipes.add(
                recipe(
                        "largest tree for " + service,
                        client -> largestTree(paths),
                        paths.toArray(String[]::new))
                    .withClients(0)));
    recipes.addAll(
        List.of(
            recipe("growing trees", this::growingTrees, TXN).withClients(Soak.size(0, 8)),
            recipe("long field names", this::longNames, RANGE).withClients(4),
            recipe("largest value", this::largestValue, PUT, DELETE).after(() -> removeKeys(http)),
            recipe(
                    "whole store",
                    client -> http.post(RANGE, ALL).expect(client, 200, "}],'count':"),
                    RANGE)
                .withClients(3),
            recipe(
                    "whole store over HTTP/2",
                    client ->
                        assertThat(http.postOverHttp2(1, 1 << 30, RANGE, ALL))
                            .isGreaterThan(40_000_000),
                    RANGE)
                .withClients(0),
            recipe("transaction of ranges", this::transaction, TXN).withClients(3),
            recipe("snapshots", client -> http.stall(client, 1, SNAPSHOT, ""), SNAPSHOT),
            recipe(
                "stalled connections",
                client ->
                    http.stall(client, 4, RANGE, "{" + prefix("fill/large/") + ",'limit':20}"),
                RANGE),
            recipe(
                    "stalled HTTP/2 streams",
                    client -> http.postOverHttp2(100, 0, RANGE, ONE_LARGE),
                    RANGE)
                .withClients(8),
            recipe("one event for many watchers", client -> fanOut(), WATCH)
                .withClients(0)
                .after(() -> removeKeys(http)),
            recipe(
                    "most watches",
                    client -> http.stall(client, 1, WATCH, WATCH_OWN.repeat(10_000)),
                    WATCH)
                .withClients(8),
            recipe(
                    "most renewals",
                    client ->
                        http.post(KEEP_ALIVE, "{'ID':5}".repeat(10_000))
                            .expect(client, 200, "'ID':'5'"),
                    KEEP_ALIVE)
                .withClients(3)));
    return recipes;
  }

  private static Recipe recipe(String name, Recipe.Request request, String... paths) {
    return Recipe.of(
        name, request, Stream.of(paths).map("gateway "::concat).toArray(String[]::new));
  }

  /** The body is truncated, so no method is executed. */
  private void largestTree(List<String> paths) throws IOException {
    String body = "{'x':[" + "{'':{}},".repeat(300_000);
    for (String path : paths) {
      assertThat(http.post(path, body).status()).isIn(400, 429);
    }
  }

  /** Approaches the largest tree that the node accepts, for each kind of element. */
  private void growingTrees(int client) throws IOException {
    for (String element : List.of("{}", "[[]]", "{'':0}", "1e1", "'a'")) {
      for (int count = 40_000; count * (element.length() + 1) < 2_000_000; count *= 2) {
        String body = "{'compare':[" + (element + ",").repeat(count) + "{}]}";
        assertThat(http.post(TXN, body).status()).isIn(400, 429);
      }
    }
  }

  private void longNames(int client) throws IOException {
    for (int request = 0; request < Soak.size(8, 100); request++) {
      var body = new StringBuilder("{");
      for (int i = 0; i < 20; i++) {
        body.append("'%s-%s-%s%s':0,".formatted(client, request, i, "n".repeat(45_000)));
      }
      http.post(RANGE, body + "'key':'YQ=='}").expect(client, 200, "header");
    }
  }

  private void largestValue(int client) throws IOException {
    http.post(PUT, put("web/value", 1_570_000)).expect(client, 200, "revision");
    http.post(DELETE, "{" + prefix("web/") + ",'prev_kv':true}")
        .expect(client, 200, client == 0 ? "prev_kvs" : "header");
  }

  private void transaction(int client) throws IOException {
    String ranges =
        String.join(",", Collections.nCopies(64, "{'request_range':" + ONE_LARGE + "}"));
    http.post(TXN, "{'success':[" + ranges + "]}").expect(client, 200, "'more':true");
  }

  private void fanOut() throws Exception {
    http.post(PUT, put("web/watched", 500_000)).expect(200, "revision");
    List<HttpURLConnection> watchers = new ArrayList<>();
    try {
      while (watchers.size() < Soak.size(150, 1_000)) {
        watchers.add(http.open(WATCH, WATCH_OWN));
        Http.read(200, watchers.getLast().getInputStream(), true).expect(200, "'created':true");
      }
      http.post(DELETE, "{" + prefix("web/") + "}").expect(200, "'deleted':'1'");
      Concurrently.forEach(
          watchers,
          watcher ->
              assertThat(
                      Http.read(200, watcher.getInputStream(), true).expect(200, "prev_kv").bytes())
                  .isGreaterThan(666_666));
    } finally {
      watchers.forEach(HttpURLConnection::disconnect);
    }
  }

  static String put(String key, int valueBytes) {
    return "{'key':'%s','value':'%s'}".formatted(base64(key), base64("\0".repeat(valueBytes)));
  }

  /**
   * Deletes the keys under {@code web/} with their history, and waits until writes are accepted.
   */
  static void removeKeys(Http gateway) throws IOException {
    String deleted =
        gateway.post(DELETE, "{" + prefix("web/") + "}").expect(200, "revision").text();
    String revision = deleted.replaceAll(".*'revision':'(\\d+)'.*", "$1");
    gateway.post("/v3/kv/compaction", "{'physical':true,'revision':" + revision + "}");
    Await.until("the store accepts writes", () -> gateway.post(PUT, put("web", 1)).status() == 200);
  }

  @Override
  public void checkSmallRequest() throws IOException {
    http.post(RANGE, "{'key':'YQ=='}").expect(200, "revision");
  }
}
