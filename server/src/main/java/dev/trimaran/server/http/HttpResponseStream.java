package dev.trimaran.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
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

/**
 * The response to one POST request. If the response is streamed in chunks, the connection is closed
 * when the stream ends.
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
  private volatile Runnable ready = () -> {};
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

  /** Called when the connection becomes writable again. */
  void onWritable() {
    ready.run();
  }

  @Override
  public void sendWhole(HttpReply reply) {
    finish(HttpHandler.write(ctx, reply, false, keepAlive));
  }

  @Override
  public void sendChunk(byte[] part) {
    beginOnce();
    ctx.executor()
        .execute(() -> ctx.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(part))));
  }

  private void beginOnce() {
    if (!started) {
      started = true;
      ctx.executor().execute(this::begin);
    }
  }

  private void begin() {
    backpressure.discardInput(ctx);
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    HttpUtil.setTransferEncodingChunked(head, chunked);
    ctx.write(head);
  }

  @Override
  public void end() {
    beginOnce();
    ctx.executor()
        .execute(() ->
            finish(
                ctx.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(unused -> ctx.close())));
  }

  private void finish(ChannelFuture written) {
    complete = true;
    written.addListener(unused -> done.complete(null));
  }

  @Override
  public boolean isReady() {
    return ctx.channel().isWritable();
  }

  @Override
  public void onReady(Runnable next) {
    ready = next;
  }

  @Override
  public void onDone(Runnable callback) {
    ChannelFuture end = ctx.channel().closeFuture();
    ChannelFutureListener ended = unused -> done.complete(null);
    end.addListener(ended);
    var unused =
        done.thenRun(() -> {
          // Remove the listener, because listeners would otherwise accumulate on a long-lived
          // connection.
          end.removeListener(ended);
          callback.run();
        });
  }
}
