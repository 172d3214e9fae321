package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.reply.Reply;
import dev.trimaran.cache.core.resp.Input;
import dev.trimaran.cache.core.resp.RequestParser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One client: its requests that have not run yet, and its replies that are not sent yet. All
 * methods belong to the listener's loop.
 *
 * <p>Its requests are executed in order. It stops while the reply of one must wait (a blocking
 * command, a sync of the append log, a pause) and while too many replies are unsent: then no
 * request runs, and soon the connection reads no more.
 */
public final class Connection extends ChannelInboundHandlerAdapter {

  private static final int SEND_BYTES = 64 * 1024;
  private static final int HALTED_BYTES = 64 * 1024;

  private final CacheListener listener;
  private final RequestParser parser;
  private final Reply reply;
  private @Nullable ChannelHandlerContext context;
  private @Nullable UnsentReplies unsent;
  private @Nullable Input input;
  private @Nullable Object attachment;

  /** The next request, which has waited for the loop to end its reads. */
  private @Nullable Arguments postponed;

  /** What was read while it is frozen; null while it is not. */
  private @Nullable List<ByteBuf> frozen;

  private boolean halted;
  private boolean held;
  private boolean running;
  private boolean over;
  private boolean closing;
  private boolean enlisted;
  private boolean closeSent;
  private boolean listening;
  private long lastHeardNanos;
  private long halfwaySinceNanos;

  Connection(CacheListener listener) {
    this.listener = listener;
    parser = new RequestParser(listener.limits().request());
    reply = new Reply(listener.heap().forClient(), listener.heap()::hasRoom);
  }

  /** The buffer for its replies; see {@link #wrote}. */
  public Reply reply() {
    return reply;
  }

  /** An object that the request handler keeps with the connection. */
  public @Nullable Object attachment() {
    return attachment;
  }

  public void attach(Object mine) {
    attachment = mine;
  }

  /** Sets whether the client has yet to log in: smaller limits hold for it until then. */
  public void unauthenticated(boolean is) {
    parser.unauthenticated(is);
  }

  /** Sets whether the client has subscribed to channels: other limits hold for it then. */
  public void listening(boolean is) {
    listening = is;
    unsent().listening(is);
  }

  public SocketAddress remoteAddress() {
    return channel().remoteAddress();
  }

  public SocketAddress localAddress() {
    return channel().localAddress();
  }

  /** Bytes received and not executed. */
  public int queryBytes() {
    return input == null ? 0 : input.length();
  }

  /** Bytes of replies that the client has not taken. */
  public long outputBytes() {
    return reply.length() + unsent().bytes();
  }

  /** The number of writes that wait for the client. */
  public int outputWrites() {
    return unsent().writes();
  }

  /** Something was written to {@link #reply} outside a request: it is sent when the burst ends. */
  public void wrote() {
    enlist();
  }

  /** The reply that the client waited for is written: its next requests run soon. */
  public void resume() {
    halted = false;
    enlist();
  }

  /** The replies that were held back may be sent; the next requests are executed. */
  public void release() {
    if (held) {
      held = false;
      if (frozen != null) {
        return;
      }
      send();
      run();
      finishBurst();
    }
  }

  /** Lets the listener call {@link #catchUp} when no request is running. */
  void enlist() {
    if (!enlisted) {
      enlisted = true;
      listener.enlist(this);
    }
  }

  /** Runs the requests that may run now, and sends the written replies. */
  void catchUp() {
    enlisted = false;
    if (!held) {
      run();
      sendBurst();
    }
  }

  /**
   * Leaves its requests and its replies as they are until {@link #thaw}: a request that has not
   * ended may still use both.
   */
  public void freeze() {
    frozen = new ArrayList<>();
    channel().config().setAutoRead(false);
  }

  public void thaw() {
    List<ByteBuf> reads = frozen;
    if (reads != null) {
      frozen = null;
      reads.forEach(this::take);
      throttle();
      listener.postpone(this);
    }
  }

  /** Whether one of its requests is running. */
  public boolean isRunning() {
    return running;
  }

  /** Closes when all replies are sent. */
  public void closeAfterReply() {
    closing = true;
    wrote();
  }

  /** Closes immediately. */
  public void kill() {
    closing = true;
    channel().close();
  }

  /** Whether it is about to be closed; with TLS that takes a moment. */
  public boolean isClosing() {
    return closing;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    context = ctx;
    unsent = listener.unsent(ctx.channel());
    lastHeardNanos = listener.nanoTime();
    if (!listener.admit(this)) {
      closing = true;
      reply.error("ERR max number of clients reached");
      send();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    closing = true;
    if (!running) {
      dropInput();
    }
    unsent().closed();
    listener.gone(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (frozen != null) {
      frozen.add((ByteBuf) message);
    } else {
      take((ByteBuf) message);
      run();
    }
  }

  private void take(ByteBuf read) {
    try {
      if (closing) {
        return;
      }
      lastHeardNanos = listener.nanoTime();
      int length = read.readableBytes();
      listener.traffic().read(length);
      if ((long) queryBytes() + length > listener.limits().queryBytes()) {
        giveUp("closing a client that exceeded its query buffer limit");
        return;
      }
      Input into = input == null ? listener.inputs().borrow() : input;
      input = into;
      if (!listener.inputs().reserve(into, length, parser.expected())) {
        giveUp("closing a client because there is no memory for its request");
        return;
      }
      read.readBytes(into.array(), into.end(), length);
      into.added(length);
    } finally {
      read.release();
    }
  }

  private void giveUp(String why) {
    listener.log().info(why);
    listener.traffic().closedForQuery();
    kill();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    enlist();
    listener.catchUpSoon();
  }

  /** The client has closed its side: it gets all its replies, and is closed. */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      over = true;
      finishBurst();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    unsent().count();
    if (ctx.channel().isWritable() && !closing) {
      run();
      finishBurst();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    closing = true;
    ctx.close();
    if (!(cause instanceof IOException || cause.getCause() instanceof IOException)) {
      listener.failed(cause);
    }
  }

  /** Executes the requests that are complete. */
  private void run() {
    if (running) {
      return;
    }
    running = true;
    Arguments first = postponed;
    if (first != null && mayRun() && !listener.isReading()) {
      postponed = null;
      execute(first);
    }
    Input from = input;
    if (from != null) {
      runAll(from);
      noteHalfway(from);
      if (from.isEmpty() || closing) {
        dropInput();
      }
      throttle();
    }
    running = false;
  }

  private boolean mayRun() {
    return !halted && !held && !closing && frozen == null && unsent().hasRoom();
  }

  private void runAll(Input from) {
    int ahead = 0;
    while (postponed == null && mayRun()) {
      if (ahead-- == 0) {
        ahead = listener.lookAhead(this, from) - 1;
      }
      RequestParser.Outcome outcome = parser.next(from);
      if (outcome == RequestParser.Outcome.INCOMPLETE) {
        break;
      }
      if (outcome == RequestParser.Outcome.BROKEN) {
        reply.error(parser.error());
        closing = true;
        break;
      }
      Arguments request = parser.arguments();
      if (listener.isReading() && listener.commands().mayTakeLong(this, request)) {
        postponed = request.detached();
        listener.postpone(this);
      } else {
        execute(request);
      }
    }
  }

  private void execute(Arguments request) {
    halted = !listener.commands().request(this, request);
    if (reply.length() >= SEND_BYTES || reply.isSpilled()) {
      sendBurst();
    }
  }

  private void noteHalfway(Input from) {
    if (!mayRun() || postponed != null || from.isEmpty()) {
      halfwaySinceNanos = 0;
    } else if (halfwaySinceNanos == 0) {
      halfwaySinceNanos = lastHeardNanos;
    }
  }

  /** Stops reading while what was read cannot be executed. */
  private void throttle() {
    boolean stuck = halted || held || !unsent().hasRoom();
    boolean read = frozen == null && (!stuck || queryBytes() < HALTED_BYTES);
    // Netty fails where it is to read again from a socket whose input has ended.
    if (!over && channel().config().isAutoRead() != read) {
      channel().config().setAutoRead(read);
    }
  }

  private void finishBurst() {
    if (!held) {
      sendBurst();
    }
    listener.catchUp();
  }

  private void sendBurst() {
    if (frozen != null) {
      return;
    }
    held = !listener.commands().burstEnds(this);
    if (!held) {
      boolean hasMore = running || postponed != null || !unsent().hasRoom();
      closing |= over && !hasMore && !listener.commands().owesReplies(this);
      send();
    }
  }

  /** Sends the written replies. */
  void send() {
    ChannelHandlerContext ctx = context;
    int length = reply.length();
    if (ctx == null || !ctx.channel().isActive()) {
      reply.clear();
      return;
    }
    if (reply.isSpilled()) {
      listener.log().info("closing a client because its reply would use too much memory");
      listener.traffic().closedForOutput();
      reply.clear();
      kill();
      return;
    }
    unsent().waits();
    if (length > 0 && !unsent().write(ctx, reply)) {
      kill();
      return;
    }
    if (closing && !closeSent) {
      closeSent = true;
      ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    } else if (!closing && length > 0 && isSlow(listener.nanoTime())) {
      kill();
    }
  }

  /**
   * Whether to disconnect the client because it is idle, sends a request too slowly, or takes its
   * replies too slowly.
   */
  boolean isOverdue(long nowNanos) {
    if (frozen != null) {
      return false;
    }
    ClientLimits limits = listener.limits();
    boolean silent =
        limits.idleSeconds() > 0
            && !halted
            && !listening
            && nowNanos - lastHeardNanos > limits.idleSeconds() * 1_000_000_000L;
    boolean stuck = !closing && unsent().isStuck(input != null && !halted && !held, nowNanos);
    return silent || stuck || isTrickling(nowNanos, limits) || isSlow(nowNanos);
  }

  /**
   * Frees memory that the replies have not needed since the last call, and runs requests if there
   * is room again.
   */
  void trim() {
    reply.trim();
    if (input != null || postponed != null) {
      enlist(); // Others may have taken their replies, and left room for those to come.
    }
  }

  /**
   * Whether an incomplete request takes too long: more than the limit and a second for each KiB.
   */
  private boolean isTrickling(long nowNanos, ClientLimits limits) {
    if (halfwaySinceNanos == 0 || limits.frameSeconds() == 0) {
      return false;
    }
    long allowed = limits.frameSeconds() + queryBytes() / 1024L;
    return nowNanos - halfwaySinceNanos > allowed * 1_000_000_000L;
  }

  private boolean isSlow(long nowNanos) {
    boolean exceeds = unsent().exceeds(reply.length(), nowNanos);
    if (exceeds && !closing) {
      listener.traffic().closedForOutput();
    }
    return exceeds;
  }

  private void dropInput() {
    Input mine = input;
    if (mine != null) {
      input = null;
      listener.inputs().giveBack(mine);
    }
  }

  private UnsentReplies unsent() {
    return Objects.requireNonNull(unsent, "the connection is not open yet");
  }

  private Channel channel() {
    return Objects.requireNonNull(context, "the connection is not open yet").channel();
  }
}
