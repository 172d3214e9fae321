package dev.trimaran.server.http;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.server.admission.ClientConnection;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers HTTP/1.1 requests from {@link HttpRoutes}, without blocking. */
final class RouteHandler extends HttpHandler {

  private static final Logger LOG = LoggerFactory.getLogger(RouteHandler.class);

  private final HttpRoutes routes;
  private final ClientConnection connection;
  private @Nullable HttpResponseStream answer;

  RouteHandler(HttpRoutes routes, ClientConnection connection) {
    this.connection = connection;
    this.routes = routes;
  }

  @Override
  void received(ChannelHandlerContext ctx, FullHttpRequest request) {
    String path = RequestTarget.parse(request.uri()).path();
    if (request.method().equals(HttpMethod.POST) && routes.posts().serves(path)) {
      byte[] body = body(request);
      enqueue(ctx, true, () -> startPost(ctx, request, path, body));
    } else {
      enqueue(ctx, false, () -> route(ctx, request));
    }
  }

  private CompletionStage<Void> route(ChannelHandlerContext ctx, HttpRequest request) {
    boolean head = request.method().equals(HttpMethod.HEAD);
    String authorization = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    return answer(routes, request.method().name(), request.uri(), authorization)
        .thenCompose(reply -> {
          var written = new CompletableFuture<Void>();
          Reservation memory = connection.pool(Purpose.SEND_BUFFERS).newReservation();
          HttpReply admitted =
              admit(
                  reply,
                  bytes -> connection.hasReserve() || memory.tryReserveEssential(bytes),
                  connection.pool(Purpose.SEND_BUFFERS));
          write(ctx, admitted, head, HttpUtil.isKeepAlive(request))
              .addListener(_ -> {
                memory.close();
                written.complete(null);
              });
          return written;
        });
  }

  private CompletionStage<Void> startPost(
      ChannelHandlerContext ctx, HttpRequest request, String path, byte[] body) {
    Map<String, String> headers = new HashMap<>();
    for (Map.Entry<String, String> header : request.headers()) {
      headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), header.getValue());
    }
    var response = new HttpResponseStream(ctx, request, backpressure);
    answer = response;
    post(routes.posts(), path, headers, ctx.channel(), body, response);
    return response.done();
  }

  /**
   * Handles a POST request of either HTTP version. Requests that a browser sends on behalf of a web
   * page have an {@code Origin} header and are rejected. Otherwise any page that a user visits
   * could write to a store on that user's machine.
   */
  static void post(
      HttpPostHandler handler,
      String path,
      Map<String, String> headers,
      Channel channel,
      byte[] body,
      HttpPostHandler.ResponseStream response) {
    try {
      if (headers.containsKey("origin")) {
        response.sendWhole(HttpReply.text(403, "requests from web pages are not allowed\n"));
      } else {
        handler.post(path, headers, ConnectionAttributes.of(channel), body, response);
      }
    } catch (RuntimeException e) {
      response.sendWhole(internalErrorReply(e));
    }
  }

  /** The client may be waiting for a lock or for the events of a watch. */
  @Override
  boolean isClientWaiting() {
    return answer != null && !answer.isComplete();
  }

  /** Reserves the memory of a reply, or replaces the reply with an error. */
  static HttpReply admit(HttpReply reply, LongPredicate reserve, MemoryPool pool) {
    return reply.body().length <= ClientConnection.SMALL_REPLY_BYTES
            || reserve.test(reply.body().length)
        ? reply
        : HttpReply.text(429, pool.describeLimit() + "\n");
  }

  /** Routes a request, and converts a failure into an error response. */
  static CompletionStage<HttpReply> answer(
      HttpRoutes routes, String method, String uri, String authorization) {
    return routes
        .handle(method, uri, authorization)
        .exceptionally(RouteHandler::internalErrorReply);
  }

  private static HttpReply internalErrorReply(Throwable cause) {
    LOG.error("an HTTP request failed", cause);
    return HttpReply.text(500, "internal error; see the log of this node\n");
  }
}
