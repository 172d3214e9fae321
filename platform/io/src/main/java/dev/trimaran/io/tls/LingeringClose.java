package dev.trimaran.io.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps a rejected connection open until the other side closes it, and discards its input. In TLS
 * 1.3 a dialer is still writing when its certificate is rejected. An immediate close would reset
 * the connection, and the dialer would report a broken pipe instead of the alert (RFC 9112, section
 * 9.6, describes the same problem).
 */
final class LingeringClose extends ChannelDuplexHandler {

  private static final long MAX_LINGER_MS = 1_000;

  private final BooleanSupplier isRejected;
  private boolean isLingering;

  LingeringClose(BooleanSupplier isRejected) {
    this.isRejected = isRejected;
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    if (!isRejected.getAsBoolean()) {
      context.close(promise);
      return;
    }
    context.channel().closeFuture().addListener(_ -> promise.trySuccess());
    if (!isLingering) {
      isLingering = true;
      Runnable close = context::close;
      Future<?> timer = context.executor().schedule(close, MAX_LINGER_MS, TimeUnit.MILLISECONDS);
      context.channel().closeFuture().addListener(_ -> timer.cancel(false));
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (isLingering) {
      ReferenceCountUtil.release(message);
    } else {
      context.fireChannelRead(message);
    }
  }
}
