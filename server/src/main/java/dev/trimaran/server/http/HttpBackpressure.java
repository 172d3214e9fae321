package dev.trimaran.server.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;

/**
 * Stops reading from a connection while its requests are unanswered, so that a client that sends
 * faster than it is served must buffer its own requests. This handler precedes the codec, which
 * requests more bytes on its own when it has a partial request. It runs on the connection's event
 * loop.
 *
 * <p>Except with epoll, a disconnect is detected only by reading. Reading therefore continues
 * during a request that may last indefinitely (a watch or a lock), until another request arrives.
 */
final class HttpBackpressure extends ChannelDuplexHandler {

  /** The number of requests that have no response yet. */
  private int open;

  private boolean newestMayLast;
  private boolean discarding;

  /**
   * Records the start of a request.
   *
   * @param mayLast whether the request may stay open for as long as its client is connected
   */
  void begun(ChannelHandlerContext ctx, boolean mayLast) {
    open++;
    newestMayLast = mayLast;
    update(ctx);
  }

  void answered(ChannelHandlerContext ctx) {
    open--;
    update(ctx);
  }

  /**
   * Discards further input, because the current response is the connection's last. Reading
   * continues only to detect a disconnect.
   */
  void discardInput(ChannelHandlerContext ctx) {
    discarding = true;
    update(ctx);
  }

  private boolean reading() {
    return discarding || open == 0 || (open == 1 && newestMayLast);
  }

  private void update(ChannelHandlerContext ctx) {
    ctx.channel().config().setAutoRead(reading());
  }

  @Override
  public void read(ChannelHandlerContext ctx) {
    if (reading()) {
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
