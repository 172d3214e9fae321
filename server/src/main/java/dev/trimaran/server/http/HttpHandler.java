package dev.trimaran.server.http;

import static io.netty.handler.codec.http.HttpHeaderNames.CONNECTION;

import io.netty.buffer.ByteBufUtil;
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
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the requests of one HTTP/1.1 connection in order. Each request waits for the previous
 * response, so that pipelined responses are never reordered.
 */
abstract class HttpHandler extends SimpleChannelInboundHandler<FullHttpRequest> {

  static final HttpReply TOO_LONG = HttpReply.text(413, "the request is too long\n");

  private static final Logger LOG = LoggerFactory.getLogger(HttpHandler.class);

  final HttpBackpressure backpressure = new HttpBackpressure();

  /** Completes when all requests that have arrived so far are answered. */
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

  /** Passes a valid request to {@link #enqueue}. The body is released when this method returns. */
  abstract void received(ChannelHandlerContext ctx, FullHttpRequest request);

  /** Returns whether the connection must stay open although it is idle. */
  abstract boolean isClientWaiting();

  @Override
  protected final void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
    DecoderResult decoded = request.decoderResult();
    if (!decoded.isFailure()) {
      received(ctx, request);
    } else if (hasUnansweredRequests()) {
      ctx.close(); // The client would take an error for the response to an earlier request.
    } else {
      boolean head = request.method().equals(HttpMethod.HEAD);
      var _ = write(ctx, malformedRequestReply(decoded.cause()), head, false);
    }
  }

  /**
   * Starts a response after the previous one, unless the client has disconnected by then.
   *
   * @param isLongLived whether the request may stay open for as long as its client is connected
   * @param response returns a stage that completes on the event loop once the response is written
   */
  final void enqueue(
      ChannelHandlerContext ctx, boolean isLongLived, Supplier<CompletionStage<Void>> response) {
    RequestAdmission.Ticket memory = ctx.pipeline().get(RequestAdmission.class).take();
    backpressure.requestStarted(ctx, isLongLived);
    last =
        last.thenCompose(
                _ -> {
                  CompletionStage<Void> written =
                      ctx.channel().isActive()
                          ? response.get()
                          : CompletableFuture.completedFuture(null);
                  if (isLongLived) {
                    memory.body.close(); // Its handler has parsed the body.
                  }
                  return written;
                })
            .thenRun(() -> {
              memory.close();
              backpressure.requestFinished(ctx);
            });
  }

  /** Returns the array that {@link RequestAdmission} has counted, instead of a copy. */
  static byte[] body(FullHttpRequest request) {
    return ByteBufUtil.getBytes(request.content(), 0, request.content().readableBytes(), false);
  }

  final boolean hasUnansweredRequests() {
    return !last.isDone();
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
        var _ = last.whenComplete((result, failure) -> ctx.close(promise));
      }
    };
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {

    if (!(event instanceof IdleStateEvent)) {
      super.userEventTriggered(ctx, event);
    } else if (!isClientWaiting()) {
      ctx.close();
    }
  }

  private static HttpReply malformedRequestReply(Throwable cause) {
    return switch (cause) {
      case RequestAdmission.Rejection rejection -> rejection.reply;
      case TooLongHttpLineException _ -> HttpReply.text(414, "the request line is too long\n");
      case TooLongHttpHeaderException _ -> HttpReply.text(431, "the headers are too long\n");
      case TooLongFrameException _ -> TOO_LONG;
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
    return ctx.writeAndFlush(response).addListener(_ -> ctx.close());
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
