package dev.trimaran.server.admission;

import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the open calls, the undecoded input and the unread replies of one connection. This handler
 * sits between TLS and the protocol's handlers, and belongs to the connection's event loop.
 */
public final class ClientConnection extends ChannelDuplexHandler {

  /** A connection with fewer calls may open one even if other connections have too many. */
  static final int FEW_CALLS = 8;

  /** The heap of a queued write: its promise, its listeners and its buffer's object. */
  private static final int WRITE_BYTES = 384;

  /**
   * The backlog is counted in such steps, so that a client that keeps up touches no shared state.
   */
  private static final int STEP_BYTES = 8 << 10;

  /** The cost of its call covers a reply up to this size. */
  public static final int SMALL_REPLY_BYTES = 2 << 10;

  private static final int LARGE_BACKLOG_BYTES = 256 << 10;

  static final int MIN_PROGRESS_BYTES = 4 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

  final Admission admission;
  private final Channel channel;
  private final boolean isProbe;
  private final Reservation calls;
  private final Reservation input;
  private final Reservation output;
  private final Reservation writes;
  private final Holder backlog = new Backlog();
  private final Holder callLoan;
  private final Holder ownLoan;
  private @Nullable ChannelHandlerContext context;
  private volatile int openCalls;
  private volatile long readBytes;
  private volatile long writtenBytes;
  private int unsentReplies;
  private long unsentBytes;

  /** The number of messages that wait for memory, which is not the client's fault. */
  private int waitingMessages;

  /** The part of {@link #unsentBytes} that no service counts. */
  private long smallUnsentBytes;

  private boolean isPaused;

  ClientConnection(Admission admission, Channel channel, boolean isProbe, int ownBytes) {
    this.admission = admission;
    this.channel = channel;
    this.isProbe = isProbe;
    calls = admission.heap.pool.newReservation();
    writes = admission.heap.pool.newReservation();
    input = admission.buffers.pool.newReservation();
    output = admission.memory.pool(Purpose.SEND_BUFFERS).newReservation();
    callLoan = new Loan(calls::bytes);
    ownLoan = new Loan(() -> ownBytes);
  }

  /** Returns the handler of an open channel that has been admitted. */
  public static ClientConnection of(Channel channel) {
    return Objects.requireNonNull(channel.pipeline().get(ClientConnection.class));
  }

  /** Returns whether the connection exceeds the limit, and may send only one GET request. */
  public boolean isProbe() {
    return isProbe;
  }

  /**
   * Returns whether this is one of a bounded number of connections that always get their metrics.
   */
  public boolean hasReserve() {
    return isProbe || admission.hasFewClients();
  }

  public MemoryPool pool(Purpose purpose) {
    return admission.memory.pool(purpose);
  }

  EventExecutor loop() {
    return channel.eventLoop();
  }

  /**
   * Runs a task on the event loop, unless the port has been closed, and this connection with it.
   */
  public void execute(Runnable task) {
    try {
      loop().execute(task);
    } catch (RejectedExecutionException e) {
      // Nothing is left to do.
    }
  }

  public MemoryGuard guard() {
    return admission.guard;
  }

  void countWaiting(int change) {
    waitingMessages += change;
  }

  long unsentBytes() {
    return unsentBytes;
  }

  ByteBufAllocator allocator() {
    return channel.alloc();
  }

  int openCalls() {
    return openCalls;
  }

  /** Returns whether the calls of all connections have used up their share of the heap. */
  public boolean hasNodeTooManyCalls() {
    return admission.hasTooManyCalls();
  }

  /**
   * Returns whether a small request may use the reserve. A transaction may use half of the reserve,
   * because clients release locks and resign with conditional deletions.
   */
  public boolean mayUseReserve(RequestType type) {
    return type.isEssential()
        || (type.isTransaction()
            && admission.heap.pool.availableEssentialBytes() > admission.halfReserveBytes());
  }

  /** Like {@link #tryOpenCall(int, boolean)}, but streams leave some memory to short calls. */
  public boolean tryOpenCall(int bytes, RequestType type) {
    if (!type.method().getType().serverSendsOneMessage()
        && !type.isEssential()
        && admission.hasManyCalls()
        && admission.heap.pool.availableBytes() < bytes) {
      admission.heap.pool.countDenial();
      return false;
    }
    return tryOpenCall(bytes, mayUseReserve(type));
  }

  /** Reserves the heap of a call. Returns false if the call must be rejected. */
  public boolean tryOpenCall(int bytes, boolean isEssential) {
    if ((openCalls >= FEW_CALLS && admission.hasTooManyCalls())
        || (output.bytes() > MemoryPool.SMALL_BYTES && admission.hasExcess())) {
      admission.heap.pool.countDenial();
      return false;
    }
    if (isEssential && openCalls == 0 && bytes <= STEP_BYTES) {
      calls.add(bytes); // The limit on connections bounds these calls.
    } else if (!(isEssential ? calls.tryReserveEssential(bytes) : calls.tryReserve(bytes))) {
      return false;
    }
    openCalls++;
    return true;
  }

  /** Counts more heap for an open call. {@link #closeCall} must include it. */
  void growCall(int bytes) {
    calls.add(bytes);
  }

  public void closeCall(int bytes) {
    openCalls--;
    calls.release(bytes);
  }

  /** Returns why {@link #tryOpenCall} has failed. */
  public String describeCallLimit() {
    return "too many requests are open, and " + admission.heap.pool.describeLimit();
  }

  /** Counts a reply until {@link #replySent}. A service counts its large replies itself. */
  public void replyQueued(int bytes) {
    unsentReplies++;
    unsentBytes += bytes;
    smallUnsentBytes += bytes <= SMALL_REPLY_BYTES ? bytes : 0;
    countBacklog();
  }

  public void replySent(int bytes) {
    unsentReplies--;
    unsentBytes -= bytes;
    smallUnsentBytes -= bytes <= SMALL_REPLY_BYTES ? bytes : 0;
    countBacklog();
  }

  public int unsentReplies() {
    return unsentReplies;
  }

  /** Counts a change in the size of the input that a decoder retains. */
  public void inputChanged(int deltaBytes) {
    if (deltaBytes != 0) {
      input.set(input.bytes() + deltaBytes);
      guard().watch(backlog, Policy.Stall.CONNECTION);
    }
  }

  /** Counts the input of the TLS handshake. Call this method after TLS has been installed. */
  public void countHandshake() {
    channel.pipeline().addFirst(new HandshakeInput(admission));
  }

  private void countBacklog() {
    long unreportedBytes = Math.max(0, channel.bytesBeforeWritable() - unsentBytes);
    output.set(roundDown(smallUnsentBytes + unreportedBytes));
    writes.set(
        roundDown(
            (long) unsentReplies * WRITE_BYTES + Math.min(unreportedBytes, LARGE_BACKLOG_BYTES)));
    guard().watch(backlog, Policy.Stall.CONNECTION);
  }

  private static long roundDown(long bytes) {
    return bytes / STEP_BYTES * STEP_BYTES;
  }

  /** Stops or resumes reading. A paused connection also ignores a decoder's requests for input. */
  public void setPaused(boolean pauses) {
    if (isPaused != pauses) {
      isPaused = pauses;
      channel.config().setAutoRead(!pauses);
    }
  }

  /**
   * Returns the number of bytes that the socket has accepted, with an error of one write buffer.
   */
  long sentBytes() {
    return writtenBytes - channel.bytesBeforeWritable();
  }

  long traffic() {
    return readBytes + sentBytes();
  }

  /** Closes the connection without waiting for its calls. Any thread may call this method. */
  public void abort() {
    Objects.requireNonNull(context).close();
  }

  void release() {
    guard().unwatch(backlog);
    guard().removeBorrower(callLoan);
    guard().removeBorrower(ownLoan);
    List.of(calls, input, output, writes).forEach(Reservation::close);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
    if (!isProbe && channel.isOpen()) {
      guard().addBorrower(callLoan, Purpose.REQUESTS);
      guard().addBorrower(ownLoan, Purpose.CONNECTIONS);
    }
  }

  @Override
  public void read(ChannelHandlerContext ctx) {
    if (!isPaused) {
      ctx.read();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (readBytes == 0 && ((ByteBuf) message).isReadable()) {
      endHandshake(ctx.pipeline());
    }
    readBytes += ((ByteBuf) message).readableBytes();
    ctx.fireChannelRead(message);
  }

  private static void endHandshake(ChannelPipeline pipeline) {
    if (pipeline.get(HandshakeInput.class) != null) {
      pipeline.remove(HandshakeInput.class);
    }
    ChannelHandlerContext tls = pipeline.context(SslHandler.class);
    if (tls != null) {
      PartialInput.install(tls);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    ctx.fireChannelReadComplete();
    countBacklog();
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes) {
      writtenBytes += bytes.readableBytes();
    }
    ctx.write(message, promise);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    countBacklog();
    ctx.fireChannelWritabilityChanged();
  }

  /** The memory of this connection or of its calls, which stored data can take back. */
  private final class Loan implements Holder {
    private final LongSupplier bytes;

    Loan(LongSupplier bytes) {
      this.bytes = bytes;
    }

    @Override
    public long heldBytes() {
      return bytes.getAsLong();
    }

    @Override
    public void evict() {
      admission.reportEviction();
      abort();
    }
  }

  private final class Backlog implements Holder {
    private long usefulReadBytes;

    @Override
    public long heldBytes() {
      long bytes = (waitingMessages > 0 ? 0 : input.bytes()) + unsentBytes + writes.bytes();
      return bytes >= STEP_BYTES && channel.isActive() ? bytes : 0;
    }

    /** Sending more requests is no progress for a client that does not read its replies. */
    @Override
    public long progress() {
      if (unsentReplies == 0 && channel.isWritable()) {
        usefulReadBytes = readBytes;
      }
      return sentBytes() + usefulReadBytes;
    }

    /** A trickle of bytes must not keep a large reply for hours. */
    @Override
    public long minProgress() {
      return Math.max(MIN_PROGRESS_BYTES, unsentBytes / 64);
    }

    @Override
    public void evict() {
      LOG.info(
          "closing the connection from {}: memory is short, and the client holds {} KiB but has"
              + " stopped reading or sending",
          channel.remoteAddress(),
          heldBytes() >> 10);
      abort();
    }
  }
}
