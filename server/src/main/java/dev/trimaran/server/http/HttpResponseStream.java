package dev.trimaran.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The response to one POST request. If the response is streamed in chunks, the connection is closed
 * when the stream ends, unless {@link #keepConnection} was called.
 */
final class HttpResponseStream implements HttpPostHandler.ResponseStream {

  private final ChannelHandlerContext ctx;
  private final boolean keepAlive;
  private final HttpBackpressure backpressure;

  /**
   * Whether to use chunked encoding. HTTP/1.0 does not support it, so for HTTP/1.0 the end of the
   * body is marked by closing the connection.
   */
  private final boolean chunked;

  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile boolean keepsConnection;
  private boolean started;
  private volatile boolean complete;

  HttpResponseStream(
      ChannelHandlerContext ctx, HttpRequest request, HttpBackpressure backpressure) {
    this.ctx = ctx;
    this.keepAlive = HttpUtil.isKeepAlive(request);
    this.chunked = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
    this.backpressure = backpressure;
  }

  /**
   * Returns whether the handler has produced the whole response. The client may not have read the
   * response yet.
   */
  boolean isComplete() {
    return complete;
  }

  /**
   * Returns a future that completes when the response is fully written or the client disconnects.
   */
  CompletableFuture<Void> done() {
    return done;
  }

  @Override
  public void sendWhole(HttpReply reply) {
    finish(HttpHandler.write(ctx, reply, false, keepAlive));
  }

  @Override
  public void keepConnection() {
    keepsConnection = keepAlive && chunked;
  }

  @Override
  public CompletionStage<Void> sendChunk(byte[] part) {
    var sent = new CompletableFuture<Void>();
    ChannelPromise promise =
        completing(ctx, sent)
            .addListener(written -> {
              if (!written.isSuccess()) {
                abort();
              }
            });
    ctx.executor()
        .execute(() -> {
          beginOnce();
          ctx.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(part)), promise);
        });
    return sent;
  }

  /** Returns a promise for a write, which completes {@code sent} if the write succeeds. */
  static ChannelPromise completing(ChannelHandlerContext ctx, CompletableFuture<Void> sent) {
    return ctx.newPromise()
        .addListener(written -> {
          if (written.isSuccess()) {
            sent.complete(null);
          }
        });
  }

  private void beginOnce() {
    if (started) {
      return;
    }
    started = true;
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
        .set(
            HttpHeaderNames.CONNECTION,
            keepsConnection ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
    HttpUtil.setTransferEncodingChunked(head, chunked);
    ctx.write(head);
    if (!keepsConnection) {
      backpressure.discardInput(ctx);
    }
  }

  @Override
  public void end() {
    ctx.executor()
        .execute(() -> {
          beginOnce();
          ChannelFuture written = ctx.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
          finish(keepsConnection ? written : written.addListener(_ -> ctx.close()));
        });
  }

  private void finish(ChannelFuture written) {
    complete = true;
    written.addListener(_ -> done.complete(null));
  }

  @Override
  public void abort() {
    ctx.close();
  }

  @Override
  public Executor executor() {
    return ctx.executor();
  }

  @Override
  public void onDone(Runnable callback) {
    ChannelFuture end = ctx.channel().closeFuture();
    ChannelFutureListener ended = _ -> done.complete(null);
    end.addListener(ended);
    var _ =
        done.thenRun(() -> {
          // Remove the listener, because listeners would otherwise accumulate on a long-lived
          // connection.
          end.removeListener(ended);
          callback.run();
        });
  }
}
