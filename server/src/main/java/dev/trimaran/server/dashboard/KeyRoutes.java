package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.raft.kv.api.AuthLayer;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpReply;
import io.grpc.Attributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/**
 * The dashboard's HTTP handlers for reading and writing keys of the key-value store. They call the
 * store's JSON gateway.
 *
 * @param hasPassword whether the dashboard authenticates its users. If it does, they act as the
 *     store's user {@code root}. Otherwise they are anonymous, so the store rejects their requests
 *     while its authentication is enabled.
 */
record KeyRoutes(HttpPostHandler gateway, boolean hasPassword) {

  private static final int MAX_DISPLAYED_KEYS = 50;
  private static final String NEEDS_PASSWORD =
      "these keys require authentication; protect the dashboard with --dashboard-password-file to"
          + " view them here";

  /** Returns up to {@link #MAX_DISPLAYED_KEYS} keys that start with the requested prefix. */
  Object list(Request request) throws RejectedRequestException, InterruptedException {
    byte[] prefix = request.text("prefix").getBytes(UTF_8);
    byte[] first = prefix.length == 0 ? new byte[1] : prefix;
    byte[] end = first.clone(); // A range end of a single zero byte selects all keys.
    if (prefix.length > 0) {
      end[end.length - 1]++; // UTF-8 has no byte 0xff, so this cannot overflow.
    }
    JsonNode found =
        call("kv/range", Map.of("key", first, "range_end", end, "limit", MAX_DISPLAYED_KEYS));
    List<Object> keys = new ArrayList<>();
    for (JsonNode each : found.path("kvs")) {
      keys.add(
          Map.of(
              "key", text(each.path("key")),
              "value", text(each.path("value")),
              "revision", each.path("mod_revision").asString("")));
    }
    return Map.of("keys", keys, "count", found.path("count").asLong(0));
  }

  Object put(Request request) throws RejectedRequestException, InterruptedException {
    byte[] key = request.text("key").getBytes(UTF_8);
    JsonNode result =
        call("kv/put", Map.of("key", key, "value", request.text("value").getBytes(UTF_8)));
    return Map.of(
        "said", "written at revision " + result.path("header").path("revision").asLong(0));
  }

  private static String text(JsonNode base64) {
    return Request.toDisplayText(Base64.getDecoder().decode(base64.asString("")));
  }

  /** Calls a unary method of the gateway, such as {@code kv/range}, and waits for its response. */
  JsonNode call(String method, Map<String, Object> fields)
      throws RejectedRequestException, InterruptedException {
    return body(Request.await(send(method, fields)));
  }

  CompletableFuture<HttpReply> send(String method, Map<String, Object> fields) {
    var response = new UnaryResponse(new CompletableFuture<>());
    gateway.post(
        "/v3/" + method,
        Map.of(),
        hasPassword ? AuthLayer.rootConnection() : Attributes.EMPTY,
        Request.JSON.writeValueAsBytes(fields),
        response);
    return response.reply();
  }

  /** Returns the body of a successful response, or throws the store's error. */
  static JsonNode body(HttpReply reply) throws RejectedRequestException {
    JsonNode body = Request.JSON.readTree(reply.body());
    if (reply.status() != 200) {
      String message = body.path("message").asString("refused");
      throw message.equals(KvError.USER_EMPTY.text())
          ? new RejectedRequestException(403, NEEDS_PASSWORD)
          : new RejectedRequestException(reply.status(), message);
    }
    return body;
  }

  /** Receives the response of a unary call. */
  private record UnaryResponse(CompletableFuture<HttpReply> reply)
      implements HttpPostHandler.ResponseStream {

    @Override
    public void sendWhole(HttpReply fullReply) {
      reply.complete(fullReply);
    }

    @Override
    public void sendChunk(byte[] part) {
      throw new IllegalStateException("the dashboard makes no streaming calls");
    }

    @Override
    public void end() {}

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void onReady(Runnable ready) {}

    @Override
    public void onDone(Runnable callback) {
      reply.thenRun(callback);
    }
  }
}
