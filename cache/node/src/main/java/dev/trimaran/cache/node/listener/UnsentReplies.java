package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.reply.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;

/**
 * The replies that a client has not taken yet. Its requests still run, because a client may write a
 * whole pipeline before it reads. So the replies are kept, until those of all clients together
 * exceed their limit. From then on the requests of a client with many unsent replies wait until it
 * has taken some.
 */
final class UnsentReplies {

  /** The replies of all clients of a listener. */
  static final class Total {
    private long bytes;
  }

  private final CacheListener listener;
  private final Total total;
  private final Channel channel;
  private final OutputLimitCheck backlog = new OutputLimitCheck();
  private boolean listening;
  private long counted;
  private long stuckBytes;
  private long stuckSinceNanos;

  UnsentReplies(CacheListener listener, Total total, Channel channel) {
    this.listener = listener;
    this.total = total;
    this.channel = channel;
  }

  long bytes() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    return waiting == null ? 0 : waiting.totalPendingWriteBytes();
  }

  /**
   * Sends the written replies and clears them; returns false if the process has no memory to keep
   * them meanwhile.
   */
  boolean write(ChannelHandlerContext ctx, Reply reply) {
    ByteBuf out;
    try {
      out = ctx.alloc().directBuffer(reply.length());
    } catch (OutOfMemoryError e) { // of memory beside the heap: nothing was begun
      listener
          .log()
          .warn("closing a client because there is no memory for its reply: {}", e.toString());
      listener.traffic().closedForOutput();
      reply.clear();
      return false;
    }
    out.writeBytes(reply.array(), 0, reply.length());
    listener.traffic().wrote(reply.length());
    reply.clear(); // before the write: it may make the channel writable again, which sends more
    ctx.writeAndFlush(out, ctx.voidPromise());
    return true;
  }

  /** The number of writes that wait. */
  int writes() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    return waiting == null ? 0 : waiting.size();
  }

  /** Whether another request may be executed. */
  boolean hasRoom() {
    return channel.isWritable() || count() < listener.limits().waitingBytes();
  }

  /** Updates the bytes that wait for this client; returns those of all clients. */
  long count() {
    long now = bytes();
    total.bytes += now - counted;
    counted = now;
    return total.bytes;
  }

  /** The client has disconnected. */
  void closed() {
    total.bytes -= counted;
    counted = 0;
  }

  /**
   * Whether the client has taken nothing for too long while it sent requests that cannot run: both
   * sides would wait for each other without end.
   *
   * @param hasRequests whether there are any
   */
  boolean isStuck(boolean hasRequests, long nowNanos) {
    long now = bytes();
    if (!hasRequests || hasRoom() || now < stuckBytes || stuckSinceNanos == 0) {
      stuckSinceNanos = nowNanos;
    }
    stuckBytes = now;
    boolean stuck = nowNanos - stuckSinceNanos > listener.limits().stuckSeconds() * 1_000_000_000L;
    if (stuck) {
      listener
          .log()
          .info("closing a client that is not reading its replies ({} bytes unsent)", now);
      listener.traffic().closedForOutput();
    }
    return stuck;
  }

  /** Sets whether the client has subscribed to channels: other limits hold for it then. */
  void listening(boolean is) {
    listening = is;
  }

  /**
   * Call this before more is sent: if the client is below its limit again, the time above it starts
   * at 0.
   */
  void waits() {
    backlog.waits(limit(), bytes());
  }

  /**
   * Whether the client exceeds its limit, or has exceeded the soft one for too long.
   *
   * @param more bytes that are not sent yet
   */
  boolean exceeds(int more, long nowNanos) {
    return backlog.exceeds(limit(), bytes() + more, nowNanos);
  }

  private OutputLimit limit() {
    return listening ? listener.limits().pubsub() : listener.limits().normal();
  }
}
