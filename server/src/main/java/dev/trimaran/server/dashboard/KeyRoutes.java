package dev.trimaran.server.dashboard;

import dev.trimaran.raft.kv.api.auth.AuthLayer;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpReply;
import io.grpc.Attributes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import tools.jackson.databind.JsonNode;

/**
 * The dashboard's calls of the key-value store's JSON gateway.
 *
 * @param hasPassword whether the dashboard authenticates its users. If it does, they act as the
 *     store's user {@code root}. Otherwise they are anonymous, so the store rejects their requests
 *     while its authentication is enabled.
 */
record KeyRoutes(HttpPostHandler gateway, boolean hasPassword) {

  private static final String NEEDS_PASSWORD =
      "these keys require authentication; protect the dashboard with --dashboard-password-file to"
          + " view them here";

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
    public CompletionStage<Void> sendChunk(byte[] part) {
      throw new IllegalStateException("the dashboard requests only small responses");
    }

    @Override
    public void end() {}

    @Override
    public void abort() {
      reply.complete(HttpReply.json(500, "{}"));
    }

    @Override
    public Executor executor() {
      return Runnable::run;
    }

    @Override
    public void onDone(Runnable callback) {
      reply.thenRun(callback);
    }
  }
}
