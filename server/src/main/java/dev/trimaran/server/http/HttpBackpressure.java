package dev.trimaran.server.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;

/**
 * Stops reading from a connection while it has unanswered requests. A client that sends requests
 * faster than they are served must then buffer them itself. This handler is placed before the HTTP
 * codec, so that it can also block the reads that the codec triggers when it has received a partial
 * request. The handler runs on the connection's event loop.
 *
 * <p>With every transport except epoll, a disconnect can be detected only by reading. During a
 * request that may last indefinitely (a watch or a lock), reading therefore continues until another
 * request arrives.
 */
final class HttpBackpressure extends ChannelDuplexHandler {

  /** The number of requests that have no response yet. */
  private int pendingRequests;

  private boolean newestIsLongLived;
  private boolean discarding;

  /**
   * Records the start of a request.
   *
   * @param isLongLived whether the request may stay open for as long as its client is connected
   */
  void requestStarted(ChannelHandlerContext ctx, boolean isLongLived) {
    pendingRequests++;
    newestIsLongLived = isLongLived;
    update(ctx);
  }

  void requestFinished(ChannelHandlerContext ctx) {
    pendingRequests--;
    update(ctx);
  }

  /**
   * Discards all further input, because the connection will be closed after the current response.
   * Reading continues only to detect a disconnect.
   */
  void discardInput(ChannelHandlerContext ctx) {
    discarding = true;
    update(ctx);
  }

  private boolean shouldRead() {
    return discarding || pendingRequests == 0 || (pendingRequests == 1 && newestIsLongLived);
  }

  private void update(ChannelHandlerContext ctx) {
    ctx.channel().config().setAutoRead(shouldRead());
  }

  @Override
  public void read(ChannelHandlerContext ctx) {
    if (shouldRead()) {
      ctx.read();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    if (discarding) {
      ReferenceCountUtil.release(bytes);
    } else {
      ctx.fireChannelRead(bytes);
    }
  }
}
