package dev.trimaran.server.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;

/**
 * A Netty handler that stops reading from a connection while the connection has unanswered
 * requests. This slows down a client that sends requests faster than they are served. The handler
 * is placed before the HTTP codec, because the codec asks for more input when it has a partial
 * request, and those reads must be suppressed too. The handler runs on the connection's event loop.
 *
 * <p>There is one exception. Unless the epoll transport is used, a disconnect can be detected only
 * by reading. During a request that may last indefinitely (a watch or a lock), reading therefore
 * continues until another request arrives.
 */
final class HttpBackpressure extends ChannelDuplexHandler {

  /** The number of requests that have no response yet. */
  private int pendingRequests;

  private boolean newestIsLongLived;
  private boolean discarding;
  private boolean isWaitingForMemory;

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

  void setWaitingForMemory(ChannelHandlerContext ctx, boolean isWaiting) {
    isWaitingForMemory = isWaiting;
    update(ctx);
  }

  private boolean shouldRead() {
    boolean acceptsRequest = pendingRequests == 0 || (pendingRequests == 1 && newestIsLongLived);
    return discarding || (acceptsRequest && !isWaitingForMemory);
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
