package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestBatch;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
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
 * A client connection, with its unexecuted requests and unsent replies. All methods must be called
 * on the event loop of the {@link CacheListener} that accepted the connection.
 *
 * <p>Requests are executed in order. The requests from one socket read form a <em>burst</em>, and
 * their replies are sent together. Execution pauses while a reply has to wait (for a blocking
 * command, a sync of the append-only log, or {@code CLIENT PAUSE}). It also pauses while too many
 * replies are unsent. If input accumulates during a pause, the connection also stops reading from
 * the socket.
 */
public final class Connection extends ChannelInboundHandlerAdapter {

  private static final int SEND_THRESHOLD_BYTES = 64 * 1024;

  /** Chunks need no contiguous array, so more of them are collected for one system call. */
  private static final int CHUNKED_THRESHOLD_BYTES = 192 * 1024;

  private static final int MAX_PAUSED_INPUT_BYTES = 64 * 1024;

  /** A client that holds buffers makes progress whenever it transfers this many bytes. */
  private static final int PROGRESS_BYTES = 64 * 1024;

  private final CacheListener listener;
  private final int idleBytes;
  private final RequestParser parser;
  private final Reply reply;
  private @Nullable ChannelHandlerContext context;
  private @Nullable UnsentReplies unsent;
  private final ReceivedRequests received;
  final ReadTimes times = new ReadTimes();
  private @Nullable Object attachment;

  /**
   * The data that was read while the connection was {@linkplain #freeze frozen}, or null if the
   * connection is not frozen.
   */
  private @Nullable List<ByteBuf> frozen;

  private boolean blocked;
  private boolean repliesHeld;
  private boolean running;
  private boolean backToBack;

  /** Whether the next request waits until the recipients of earlier output have read some of it. */
  private boolean delayed;

  /**
   * Whether input is being delivered by a task, which happens when a TLS handshake ends. A
   * long-running request must not start there, because it would re-enter the TLS engine.
   */
  private boolean inputFromTask;

  private boolean inputClosed;
  private boolean discardsInput;
  private boolean closing;
  private boolean resumeScheduled;
  private boolean closeSent;

  /** Whether unsent output was discarded, after which nothing more may be sent. */
  private boolean killed;

  private boolean listening;
  private long readBytes;
  private long progressMark;
  private int checksWithoutProgress;

  Connection(CacheListener listener, int idleBytes) {
    this.idleBytes = idleBytes;
    this.listener = listener;
    parser = new RequestParser(listener.limits().request());
    reply = listener.heap().newReply();
    received = new ReceivedRequests(listener.inputs(), listener.heap(), parser);
  }

  /**
   * Returns the reply buffer. Code that writes to the buffer when it is not executing one of this
   * connection's requests must call {@link #wrote} afterward.
   */
  public Reply reply() {
    return reply;
  }

  /** Returns the object that the request handler has attached to this connection. */
  public @Nullable Object attachment() {
    return attachment;
  }

  public void attach(Object object) {
    attachment = object;
  }

  /**
   * Sets whether the client still has to authenticate. Until it has authenticated, smaller request
   * limits apply.
   */
  public void unauthenticated(boolean value) {
    parser.unauthenticated(value);
  }

  /** Sets whether the client is a Pub/Sub subscriber, to which different limits apply. */
  public void listening(boolean value) {
    listening = value;
    unsent().listening(value);
  }

  public SocketAddress remoteAddress() {
    return channel().remoteAddress();
  }

  public SocketAddress localAddress() {
    return channel().localAddress();
  }

  /** Returns the number of bytes received but not yet executed. */
  public int queryBytes() {
    return received.length();
  }

  /** Returns the size of the buffers that {@link #kill} frees at once. */
  public long bufferedBytes() {
    return unsent().bytes() + (running ? 0 : received.length());
  }

  /** Returns for how many consecutive calls the client has held buffers without making progress. */
  public int checkProgress(long otherBytes) {
    long transferred = readBytes + unsent().writtenBytes();
    checksWithoutProgress++;
    if (transferred - progressMark >= PROGRESS_BYTES
        || delayed
        || repliesHeld
        || unsent().bytes() + queryBytes() + otherBytes <= ReceivedRequests.MIN_BYTES) {
      progressMark = transferred;
      checksWithoutProgress = 0;
    }
    return checksWithoutProgress;
  }

  int awaitedBytes() {
    return received.awaitedBytes();
  }

  void endDelay() {
    delayed = false;
    listener.postpone(this);
  }

  /** Returns the number of reply bytes that have not been sent yet. */
  public long outputBytes() {
    return reply.length() + unsent().bytes();
  }

  /** Returns the number of pending socket writes. */
  public int outputWrites() {
    return unsent().writes();
  }

  /**
   * Signals that data was added to the {@linkplain #reply reply buffer} outside of this
   * connection's own requests, for example a Pub/Sub message. The data is sent when the current
   * burst ends.
   */
  public void wrote() {
    scheduleResume();
  }

  /** Signals that a blocked request has its reply, so that the following requests can run. */
  public void resume() {
    blocked = false;
    scheduleResume();
  }

  /** Sends the replies that were held back, and executes the next requests. */
  public void release() {
    if (repliesHeld) {
      repliesHeld = false;
      if (frozen != null) {
        return;
      }
      send();
      run();
      finishBurst();
    }
  }

  /** Asks the listener to call {@link #catchUp} when no request is running. */
  void scheduleResume() {
    if (!resumeScheduled) {
      resumeScheduled = true;
      listener.scheduleResume(this);
    }
  }

  /** Executes any buffered requests, unless execution is paused, and sends the buffered replies. */
  void catchUp() {
    resumeScheduled = false;
    if (!repliesHeld) {
      boolean hadPostponed = received.postponed() != null;
      run();
      if (hadPostponed && received.postponed() == null) {
        // The other clients' scripts run first, so that all replies are sent together.
        scheduleResume();
      } else {
        sendBurst();
      }
    }
  }

  /**
   * Suspends the connection until {@link #thaw} is called. Its buffers are left untouched, because
   * a long-running request may still be using them.
   */
  public void freeze() {
    frozen = new ArrayList<>();
    channel().config().setAutoRead(false);
  }

  public void thaw() {
    List<ByteBuf> reads = frozen;
    if (reads != null) {
      frozen = null;
      reads.forEach(this::bufferInput);
      throttle();
      listener.postpone(this);
    }
  }

  /** Returns whether a request from this connection is running. */
  public boolean isRunning() {
    return running;
  }

  /** Returns whether the running request has started immediately after the previous one. */
  public boolean isBackToBack() {
    return backToBack;
  }

  /** Closes the connection after all replies have been sent. */
  public void closeAfterReply() {
    closing = true;
    wrote();
  }

  /**
   * Executes and answers the requests that have arrived, and then closes the connection, as after a
   * half-close by the client. A request that waits for a key gets no reply.
   */
  void drain() {
    if (frozen != null) {
      kill();
    } else {
      discardsInput = true;
      inputClosed = true;
      scheduleResume();
    }
  }

  /** Closes the connection immediately. */
  public void kill() {
    closing = true;
    dropBuffers();
    channel().close();
  }

  /** Returns whether the connection has been killed. With TLS, closing takes some time. */
  public boolean isKilled() {
    return killed;
  }

  /** Returns the memory that the connection uses while it is idle. */
  public int idleBytes() {
    return idleBytes;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    context = ctx;
    unsent = listener.unsent(ctx.channel(), this::onWritten);
    times.read(listener.nanoTime());
    if (!listener.admit(this)) {
      closing = true;
      reply.error("ERR max number of clients reached");
      send();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    closing = true;
    dropBuffers();
    reply.close();
    listener.disconnected(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (discardsInput) {
      ((ByteBuf) message).release();
    } else if (frozen != null) {
      frozen.add((ByteBuf) message);
    } else {
      bufferInput((ByteBuf) message);
      inputFromTask = listener.isRunningTask();
      run();
      inputFromTask = false;
    }
  }

  private void bufferInput(ByteBuf read) {
    try {
      if (closing) {
        return;
      }
      times.read(listener.nanoTime());
      int length = read.readableBytes();
      listener.countRead(this, length);
      if ((long) queryBytes() + length > listener.limits().queryBytes()) {
        listener.log().info("closing a client that exceeded its query buffer limit");
        listener.traffic().countQueryLimitDisconnect();
        kill();
        return;
      }
      readBytes += length;
      received.add(read);
    } finally {
      read.release();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    scheduleResume();
    listener.catchUpSoon();
  }

  /**
   * Handles a half-close by the client: sends all remaining replies and then closes the connection.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      inputClosed = true;
      listener.postpone(this);
    }
  }

  /** Called when a socket that was full has accepted more output. */
  private void onWritten() {
    boolean mayContinue = closing ? unsent().isDrained() : unsent().hasRoom();
    if (mayContinue && (closing || inputClosed || !received.isEmpty())) {
      listener.postpone(this);
    }
    listener.endDelaysIfRoom();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    closing = true;
    ctx.close();
    if (!(cause instanceof IOException || cause.getCause() instanceof IOException)) {
      listener.failed(cause);
    }
  }

  /** Executes the requests that have been received completely. */
  private void run() {
    if (running) {
      return;
    }
    running = true;
    backToBack = false;
    Arguments first = received.postponed();
    if (first != null && mayRun() && !inputFromTask && !listener.isReading()) {
      received.removePostponed();
      execute(first);
    }
    Input from = received.input();
    if (from != null) {
      runAll(from);
      times.awaitsRest(mayRun() && received.postponed() == null && !from.isEmpty());
    }
    if (closing) {
      received.clear();
    } else if (from != null || first != null) {
      received.settle();
    }
    if (from != null) {
      throttle();
    }
    running = false;
  }

  private boolean mayRun() {
    return !blocked && !repliesHeld && !delayed && !closing && frozen == null && unsent().hasRoom();
  }

  private void runAll(Input from) {
    RequestBatch batch = listener.inputs().borrowBatch();
    while (received.postponed() == null && mayRun() && !from.isEmpty()) {
      Arguments request = nextRequest(batch, from);
      if (request == null) {
        break;
      }
      if ((inputFromTask || listener.isReading())
          && listener.commands().mayTakeLong(this, request)) {
        received.postpone(request);
        listener.postpone(this);
      } else {
        execute(request);
      }
    }
    listener.inputs().release(batch);
  }

  private @Nullable Arguments nextRequest(RequestBatch batch, Input from) {
    Arguments request = batch.next(parser, from);
    if (request == null) {
      backToBack = false;
      batch.fill(parser, from);
      if (batch.keys().count() + batch.members().count() > 1) {
        listener.commands().prefetch(this, batch.keys(), batch.members());
      }
      request = batch.next(parser, from);
    }
    if (request != null) {
      return request;
    }
    RequestParser.Outcome outcome = parser.next(from);
    if (outcome == RequestParser.Outcome.BROKEN) {
      reply.error(parser.error());
      closing = true;
    }
    return outcome == RequestParser.Outcome.REQUEST ? parser.arguments() : null;
  }

  private void execute(Arguments request) {
    HeapShare heap = listener.heap();
    long chunkBytes = heap.chunkBytes();
    blocked = !listener.commands().request(this, request);
    backToBack = true;
    if (reply.length() >= (reply.isContiguous() ? SEND_THRESHOLD_BYTES : CHUNKED_THRESHOLD_BYTES)
        || reply.hasOverflowed()
        || (reply.length() > Reply.INITIAL_BYTES / 2 && heap.isTight())) {
      backToBack = false;
      sendBurst();
    }
    if (heap.chunkBytes() > chunkBytes && heap.isTight()) {
      delayed = true;
      listener.delay(this);
    }
  }

  /** Applies backpressure: stops reading while the buffered input cannot be executed. */
  private void throttle() {
    boolean stuck = blocked || delayed || repliesHeld || !unsent().hasRoom();
    int maxBytes = listener.heap().isTight() ? ReceivedRequests.MIN_BYTES : MAX_PAUSED_INPUT_BYTES;
    boolean read = frozen == null && (!stuck || queryBytes() < maxBytes);
    // Netty fails if reading is re-enabled on a socket whose input has been shut down.
    if (!inputClosed && channel().config().isAutoRead() != read) {
      channel().config().setAutoRead(read);
    }
  }

  private void finishBurst() {
    if (!repliesHeld) {
      sendBurst();
    }
    listener.catchUp();
  }

  private void sendBurst() {
    if (frozen != null) {
      return;
    }
    repliesHeld = !listener.commands().burstEnds(this);
    if (!repliesHeld) {
      boolean hasMore = running || delayed || received.postponed() != null || !unsent().isDrained();
      closing |= inputClosed && !hasMore && !listener.commands().owesReplies(this);
      send();
    }
  }

  /** Sends the contents of the reply buffer. */
  void send() {
    ChannelHandlerContext ctx = context;
    int length = reply.length();
    if (ctx == null || !ctx.channel().isActive() || killed) {
      reply.clear();
      return;
    }
    if (reply.hasOverflowed()) {
      listener.log().info("closing a client because its reply would use too much memory");
      listener.traffic().countOutputLimitDisconnect();
      reply.clear();
      kill();
      return;
    }
    unsent().updateSoftLimit();
    if (length > 0) {
      unsent().write(reply);
    }
    if (closing && !closeSent && unsent().isDrained()) {
      closeSent = true;
      ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    } else if (!closing && length > 0 && exceedsOutputLimit(listener.nanoTime())) {
      kill();
    }
  }

  /**
   * Returns whether the client should be disconnected because it is idle, is sending a request too
   * slowly, or is reading its replies too slowly.
   */
  boolean isOverdue(long nowNanos) {
    if (frozen != null) {
      return false;
    }
    ClientLimits limits = listener.limits();
    boolean idle = !blocked && !listening && times.isIdle(nowNanos, limits);
    boolean stuck =
        !closing
            && unsent().isStuck(received.input() != null && !blocked && !repliesHeld, nowNanos);
    return idle
        || stuck
        || times.hasPartialRequestTimedOut(nowNanos, limits, queryBytes())
        || exceedsOutputLimit(nowNanos);
  }

  /**
   * Frees reply buffer memory that has been unused since the last call, and resumes pending
   * requests if there is room again.
   */
  void trim() {
    reply.trim();
    if (!received.isEmpty()) {
      scheduleResume(); // Other clients may have drained their replies and freed space.
    }
  }

  private boolean exceedsOutputLimit(long nowNanos) {
    boolean exceeds = unsent().exceeds(reply.length(), nowNanos);
    if (exceeds && !closing) {
      listener.traffic().countOutputLimitDisconnect();
    }
    return exceeds;
  }

  private void dropBuffers() {
    killed = true;
    if (unsent != null) {
      unsent.discard();
    }
    if (!running) {
      received.clear();
    }
  }

  private UnsentReplies unsent() {
    return Objects.requireNonNull(unsent, "the connection is not open yet");
  }

  Channel channel() {
    return Objects.requireNonNull(context, "the connection is not open yet").channel();
  }
}
