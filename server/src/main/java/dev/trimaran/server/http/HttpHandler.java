package dev.trimaran.server.http;

import static io.netty.handler.codec.http.HttpHeaderNames.CONNECTION;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the requests of one HTTP/1.1 connection in order. Each request waits for the previous
 * response, so that pipelined responses are never reordered.
 */
final class HttpHandler extends SimpleChannelInboundHandler<FullHttpRequest> {

  static final HttpReply TOO_LONG = HttpReply.text(413, "the request is too long\n");

  private static final Logger LOG = LoggerFactory.getLogger(HttpHandler.class);

  private final HttpRoutes routes;
  private final HttpBackpressure backpressure;
  private CompletionStage<?> last = CompletableFuture.completedFuture(null);
  private @Nullable HttpResponseStream answer;

  HttpHandler(HttpRoutes routes, HttpBackpressure backpressure) {
    this.routes = routes;
    this.backpressure = backpressure;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
    boolean head = request.method().equals(HttpMethod.HEAD);
    DecoderResult decoded = request.decoderResult();
    if (decoded.isFailure()) {
      var unused = write(ctx, malformedRequestReply(decoded.cause()), head, false);
      return;
    }
    boolean keepAlive = HttpUtil.isKeepAlive(request);
    String method = request.method().name();
    String uri = request.uri();
    String authorization = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    String path = RequestTarget.parse(uri).path();
    boolean post = request.method().equals(HttpMethod.POST) && routes.posts().serves(path);
    backpressure.requestStarted(ctx, post);
    if (post) {
      post(ctx, request, path);
      return;
    }
    last =
        last.thenCompose(unused -> answer(routes, method, uri, authorization))
            .thenCompose(reply -> {
              var written = new CompletableFuture<Void>();
              write(ctx, reply, head, keepAlive)
                  .addListener(unused -> {
                    backpressure.requestFinished(ctx);
                    written.complete(null);
                  });
              return written;
            });
  }

  private void post(ChannelHandlerContext ctx, FullHttpRequest request, String path) {
    byte[] body = ByteBufUtil.getBytes(request.content());
    Map<String, String> headers = new HashMap<>();
    for (Map.Entry<String, String> header : request.headers()) {
      headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), header.getValue());
    }
    var next = new HttpResponseStream(ctx, request, backpressure);
    last =
        last.thenCompose(
                unused -> {
                  answer = next;
                  if (!ctx.channel().isActive()) {
                    return CompletableFuture.completedFuture(null); // The client is gone.
                  }
                  post(routes.posts(), path, headers, ctx.channel(), body, next);
                  return next.done();
                })
            .thenRun(() -> backpressure.requestFinished(ctx));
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

  /**
   * Returns a handler for the end of the pipeline. The handler delays {@code Channel.close()} until
   * all requests received so far are answered, which matters because the gRPC server closes its
   * connections this way during shutdown. {@link SharedPort#close} and this class bypass the
   * handler and close connections immediately.
   */
  ChannelHandler gracefulClose() {
    return new ChannelOutboundHandlerAdapter() {
      @Override
      public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        last.whenComplete((result, failure) -> ctx.close(promise));
      }
    };
  }

  /**
   * Closes an idle connection, unless its client is still waiting for a lock or for the events of a
   * watch.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    HttpResponseStream current = answer;
    if (!(event instanceof IdleStateEvent)) {
      super.userEventTriggered(ctx, event);
    } else if (current == null || current.isComplete()) {
      ctx.close();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
    HttpResponseStream current = answer;
    if (current != null && ctx.channel().isWritable()) {
      current.onWritable();
    }
    super.channelWritabilityChanged(ctx);
  }

  /** Routes a request, and converts a failure into an error response. */
  static CompletionStage<HttpReply> answer(
      HttpRoutes routes, String method, String uri, String authorization) {
    return routes.handle(method, uri, authorization).exceptionally(HttpHandler::internalErrorReply);
  }

  private static HttpReply internalErrorReply(Throwable cause) {
    LOG.error("an HTTP request failed", cause);
    return HttpReply.text(500, "internal error; see the log of this node\n");
  }

  static HttpReply malformedRequestReply(Throwable cause) {
    return switch (cause) {
      case TooLongHttpLineException ignored ->
          HttpReply.text(414, "the request line is too long\n");
      case TooLongHttpHeaderException ignored -> HttpReply.text(431, "the headers are too long\n");
      case TooLongFrameException ignored -> TOO_LONG;
      default -> HttpReply.text(400, "malformed HTTP/1.1 request\n");
    };
  }

  /** Converts a reply into a Netty response, which is used for both HTTP/1.1 and HTTP/2. */
  static FullHttpResponse response(HttpReply reply, boolean head) {
    FullHttpResponse response = reply.response(head);
    if (reply.status() == HttpRoutes.MOVED_PERMANENTLY) {
      String location = new String(reply.body(), StandardCharsets.UTF_8);
      response.headers().set(HttpHeaderNames.LOCATION, location);
    }
    return response;
  }

  static ChannelFuture write(
      ChannelHandlerContext ctx, HttpReply reply, boolean head, boolean keepAlive) {
    FullHttpResponse response = response(reply, head);
    if (keepAlive) {
      // HTTP/1.0 needs this header.
      response.headers().set(CONNECTION, HttpHeaderValues.KEEP_ALIVE);
      return ctx.writeAndFlush(response);
    }
    response.headers().set(CONNECTION, HttpHeaderValues.CLOSE);
    return ctx.writeAndFlush(response).addListener(unused -> ctx.close());
  }

  /**
   * Closes the connection after an error. The error is logged only at debug level, because it is
   * usually a connection reset by the client.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.debug("an HTTP connection failed: {}", cause.toString());
    ctx.close();
  }
}
