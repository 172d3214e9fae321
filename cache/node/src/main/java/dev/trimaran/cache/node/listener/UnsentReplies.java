package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.protocol.reply.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;

/**
 * Tracks the replies that a client has not read yet. The server keeps executing the client's
 * requests even if replies are waiting, because a client may send a whole pipeline before it reads
 * anything. The replies are buffered, up to a limit on the total across all clients. Above that
 * limit, a client with many unsent replies is paused until it reads some of them.
 */
final class UnsentReplies {

  /** The total size of the unsent replies of all of a listener's clients. */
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
   * Writes the replies to the channel and clears the buffer. Returns false if there is no memory to
   * buffer them.
   */
  boolean write(ChannelHandlerContext ctx, Reply reply) {
    ByteBuf out;
    try {
      out = ctx.alloc().directBuffer(reply.length());
    } catch (OutOfMemoryError e) { // Direct memory is exhausted. Nothing has been written.
      listener
          .log()
          .warn("closing a client because there is no memory for its reply: {}", e.toString());
      listener.traffic().countOutputLimitDisconnect();
      reply.clear();
      return false;
    }
    out.writeBytes(reply.array(), 0, reply.length());
    listener.traffic().wrote(reply.length());
    // Clear the buffer before writing. The write can trigger a writability event whose handler uses
    // the same buffer.
    reply.clear();
    ctx.writeAndFlush(out, ctx.voidPromise());
    return true;
  }

  /** Returns the number of pending socket writes. */
  int writes() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    return waiting == null ? 0 : waiting.size();
  }

  /** Returns whether another request may be executed. */
  boolean hasRoom() {
    return channel.isWritable() || updateTotal() < listener.limits().waitingBytes();
  }

  /** Updates this client's contribution to the total, and returns the total for all clients. */
  long updateTotal() {
    long now = bytes();
    total.bytes += now - counted;
    counted = now;
    return total.bytes;
  }

  /** Removes a disconnected client from the total. */
  void closed() {
    total.bytes -= counted;
    counted = 0;
  }

  /**
   * Returns whether the client should be disconnected because it has read nothing for too long
   * while its requests are paused. Such a client may be blocked sending requests, while the server
   * is waiting for it to read replies. Without this check, they would wait for each other forever.
   *
   * @param hasRequests whether the client has unexecuted requests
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
      listener.traffic().countOutputLimitDisconnect();
    }
    return stuck;
  }

  /** Sets whether the client is a Pub/Sub subscriber, to which different limits apply. */
  void listening(boolean value) {
    listening = value;
  }

  /**
   * Resets the timer for the soft {@link OutputLimit} if the client's unsent replies are back
   * within that limit. Call this before sending more replies.
   */
  void updateSoftLimit() {
    backlog.update(limit(), bytes());
  }

  /**
   * Returns whether the client's unsent replies exceed the hard {@link OutputLimit}, or have
   * exceeded the soft limit for too long.
   *
   * @param additionalBytes additional bytes that have not been written to the channel yet
   */
  boolean exceeds(int additionalBytes, long nowNanos) {
    return backlog.exceeds(limit(), bytes() + additionalBytes, nowNanos);
  }

  private OutputLimit limit() {
    return listening ? listener.limits().pubsub() : listener.limits().normal();
  }
}
