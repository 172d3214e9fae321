package dev.trimaran.server.admission;

import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of one call to gRPC as their memory is granted. gRPC parses a message when it
 * has the last byte, so the last chunk is held back until the heap is reserved. Data that is held
 * back does not reopen the stream's flow-control window, which delays the client.
 */
final class GrpcRequest implements IncomingMessage.Receiver, Holder {

  /** A compression flag (u8) and the length (u32). */
  private static final int PREFIX_BYTES = 5;

  /** The number of complete messages that may wait for the service. */
  private static final int MAX_UNPARSED = 256;

  /**
   * gRPC merges and releases a run of buffers below this size when a larger buffer follows, which
   * {@link LastChunk} would take for parsing. The larger buffer therefore waits.
   */
  private static final int MERGED_BYTES = 1 << 10;

  private static final int MIN_WIDE_WINDOW_BYTES = 1 << 20;
  private static final int MAX_RETRY_MS = 250;

  final Http2Stream stream;

  /** The sum of the client's window updates for the response. */
  volatile long grantedBytes;

  /** The heap that {@link #tryForwardTiny} has added to the call. */
  int tinyBytes;

  private final Http2Admission transport;
  private final RequestType type;
  private final HeldInput held;
  private final ByteBuf prefix = Unpooled.wrappedBuffer(new byte[PREFIX_BYTES]).clear();
  private final AtomicInteger unparsed = new AtomicInteger();
  private final AtomicLong unparsedBytes = new AtomicLong();
  private volatile @Nullable IncomingMessage message;
  private int forwardedChunks;

  /** The number of buffers below {@link #MERGED_BYTES} since the last larger one. */
  private int smallChunks;

  private long admittedBytes;
  private long retryMs;

  /** The request of a method that takes only one. Its service may keep it until the call ends. */
  private @Nullable LastChunk onlyRequest;

  /** Whether a call of {@link #resume} is pending. Only then does {@link #held} have data. */
  private boolean isWaiting;

  private boolean hasReceivedEnd;
  private UploadTurns.@Nullable Turn turn;

  /** Whether gRPC gets no more data. */
  private boolean isFinished;

  private volatile boolean isClosed;

  GrpcRequest(Http2Admission transport, Http2Stream stream, RequestType type) {
    this.transport = transport;
    this.stream = stream;
    this.type = type;
    held = new HeldInput(transport.connection());
  }

  /** Watches for a client that sends only headers. A node with few calls saves the watch. */
  void awaitRequest() {
    if (transport.connection().admission.hasManyCalls()) {
      watch();
    }
  }

  private void watch() {
    transport.connection().guard().watch(this, Policy.Stall.CALL);
  }

  void receive(ByteBuf data, boolean end) {
    hasReceivedEnd |= end;
    if (end && tryForwardTiny(data)) {
      return;
    }
    consume(data);
    if (!isFinished && !held.tryAdd(data)) {
      reject(held.describeLimit());
    }
    finishIfComplete();
  }

  /** The usual call has one tiny, uncompressed message in one frame, which needs no queue. */
  private boolean tryForwardTiny(ByteBuf data) {
    int bytes = data.readableBytes();
    boolean isFirstData = admittedBytes == 0 && !prefix.isReadable() && !isFinished;
    boolean isOneTinyMessage =
        bytes >= PREFIX_BYTES
            && bytes <= IncomingMessage.TINY_BYTES
            && data.getByte(data.readerIndex()) == 0
            && data.getInt(data.readerIndex() + 1) == bytes - PREFIX_BYTES;
    if (!isFirstData
        || !isOneTinyMessage
        || type.isBidirectional()
        || !transport.connection().admission.isQuiet()) {
      return false;
    }
    isFinished = true;
    tinyBytes = (int) IncomingMessage.maxParsedBytes(bytes);
    transport.connection().growCall(tinyBytes);
    // A slice would pin the read buffer while the call waits for an executor.
    transport.forward(stream, Unpooled.wrappedBuffer(ByteBufUtil.getBytes(data)), true);
    return true;
  }

  @Override
  public void resume() {
    isWaiting = false;
    consume(Unpooled.EMPTY_BUFFER);
    held.drainTo(this::consume);
    finishIfComplete();
  }

  private void finishIfComplete() {
    if (hasReceivedEnd && !isWaiting && !isFinished) {
      if (prefix.isReadable()) {
        transport.reject(
            stream, Status.INTERNAL.withDescription("Encountered end-of-stream mid-frame"), false);
      } else {
        isFinished = true;
        transport.forward(stream, Unpooled.EMPTY_BUFFER, true);
      }
    }
    watch();
  }

  private void consume(ByteBuf data) {
    while (!isWaiting && !isFinished) {
      IncomingMessage current = message;
      if (current == null) {
        if (data.isReadable()) {
          prefix.writeBytes(data, Math.min(data.readableBytes(), prefix.writableBytes()));
        }
        if (prefix.isWritable()) {
          return;
        }
        startMessage();
      } else if (!current.reserveBuffers()) {
        isWaiting = true;
      } else {
        append(current, data);
        if (isFinished) {
          return;
        }
        if (current.missingBytes() > 0) {
          current.awaitData();
          return;
        }
        deliver(current);
      }
    }
  }

  private void startMessage() {
    int length = prefix.getInt(1);
    if (length > type.maxBytes() && type.maxBytes() == RequestType.MAX_NAMES_BYTES) {
      transport.reject(stream, RequestType.tooLarge(type.maxBytes(), length), false);
    } else if (length < 0 || length > type.maxBytes()) {
      isFinished = true;
      transport.forward(stream, prefix.retainedDuplicate(), false); // gRPC reports its own limit.
    } else if (unparsed.get() >= MAX_UNPARSED
        || (PREFIX_BYTES + length >= MERGED_BYTES && Math.min(smallChunks, unparsed.get()) > 1)
        || (type.isBidirectional() && !transport.tryStartExchange(stream))) {
      isWaiting = true;
      var _ = transport.connection().loop().schedule(this::resume, retryMs, TimeUnit.MILLISECONDS);
      retryMs = Math.min(MAX_RETRY_MS, retryMs + retryMs / 2 + 1);
    } else if (!type.isBidirectional() && !tryTakeTurn()) {
      isWaiting = true;
    } else {
      retryMs = 0;
      forwardedChunks = 0;
      message =
          new IncomingMessage(
              transport.connection(),
              PREFIX_BYTES + length,
              transport.connection().mayUseReserve(type),
              this);
    }
  }

  /** A call needs a turn for further messages once it has sent half a window. */
  private boolean tryTakeTurn() {
    if (turn != null || admittedBytes <= Http2Admission.STREAM_WINDOW_BYTES / 2 || hasReceivedEnd) {
      return true;
    }
    ClientConnection connection = transport.connection();
    turn =
        connection.admission.turns
        .new Turn(type.maxBytes(), () -> connection.execute(this::resume));
    return turn.tryTake();
  }

  private void append(IncomingMessage current, ByteBuf data) {
    if (current.receivedBytes() == 0) {
      admittedBytes += current.missingBytes();
      if (admittedBytes > Http2Admission.STREAM_WINDOW_BYTES && !hasReceivedEnd) {
        transport.widenWindow(
            stream,
            Math.clamp(
                current.missingBytes() / 4,
                MIN_WIDE_WINDOW_BYTES,
                Http2Admission.MAX_WINDOW_BYTES));
      }
      if (isFinished) {
        return; // The window update has found the connection closed.
      }
      current.append(prefix.duplicate());
    }
    current.append(data);
    while (forwardedChunks < current.chunks().size() - 1) {
      ByteBuf chunk = current.chunks().get(forwardedChunks);
      forwardedChunks++;
      transport.forward(stream, chunk.retainedDuplicate(), false);
    }
  }

  private void deliver(IncomingMessage current) {
    boolean isCompressed = prefix.getByte(0) == 1;
    boolean isKept = onlyRequest == null && type.method().getType().clientSendsOneMessage();
    boolean isDeferred = !isCompressed && !isKept && current.tryDeferHeap();
    if (!isDeferred && !current.reserveParsed(type, PREFIX_BYTES, isCompressed)) {
      isWaiting = true;
      return;
    }
    var last = new LastChunk(current, isKept);
    if (isKept) {
      onlyRequest = last;
    }
    smallChunks = current.receivedBytes() < MERGED_BYTES ? smallChunks : 0;
    smallChunks += last.readableBytes() < MERGED_BYTES ? 1 : 0;
    current.dropChunks();
    message = null;
    prefix.clear();
    unparsed.incrementAndGet();
    unparsedBytes.addAndGet(current.receivedBytes());
    transport.forward(stream, last, false);
    if (isDeferred) {
      current.countIfUnparsed();
    }
  }

  @Override
  public void reject(String reason) {
    transport.reject(stream, type.rejection(reason), type.reportsNothingWritten());
  }

  @Override
  public void rejectInvalid(String reason) {
    transport.reject(stream, Status.RESOURCE_EXHAUSTED.withDescription(reason), false);
  }

  /** Returns whether a message has begun, and has not been passed to gRPC. */
  boolean isUploading() {
    return prefix.isReadable();
  }

  void close() {
    isFinished = true;
    isClosed = true;
    transport.connection().guard().unwatch(this);
    held.clear();
    if (turn != null) {
      turn.close();
    }
    IncomingMessage current = message;
    if (current != null) {
      current.close();
    }
    if (onlyRequest != null && onlyRequest.isParsed) {
      onlyRequest.owner.close();
    }
  }

  /** A call with one response is never rejected after its end, because it may be executing. */
  @Override
  public long heldBytes() {
    IncomingMessage current = message;
    if (isClosed
        || (isFinished && !type.isBidirectional())
        || (current != null && current.isWaiting())) {
      return 0;
    }
    // A larger message is watched separately.
    boolean awaitsRequest =
        type.method().getType().clientSendsOneMessage()
            && admittedBytes <= IncomingMessage.TINY_BYTES;
    long bytes = held.bytes() + unparsedBytes.get() + (onlyRequest == null ? 0 : admittedBytes);
    return awaitsRequest || bytes > 0 ? Http2Admission.CALL_BYTES + bytes : 0;
  }

  @Override
  public long progress() {
    IncomingMessage current = message;
    return admittedBytes
        - (current == null || current.receivedBytes() == 0 ? 0 : current.missingBytes());
  }

  @Override
  public void evict() {
    transport
        .connection()
        .execute(() -> {
          if (heldBytes() > 0) {
            reject(
                "the call made no progress, and "
                    + transport.connection().pool(Purpose.REQUESTS).describeLimit());
          }
        });
  }

  /**
   * gRPC releases this buffer when it has read or discarded the message. A message therefore stays
   * counted while it waits in an executor's queue, even if its call has been canceled.
   */
  private final class LastChunk extends UnpooledHeapByteBuf {
    private final IncomingMessage owner;
    private final boolean isKept;
    private volatile boolean isParsed;

    LastChunk(IncomingMessage owner, boolean isKept) {
      super(
          UnpooledByteBufAllocator.DEFAULT,
          ByteBufUtil.getBytes(owner.chunks().getLast()),
          IncomingMessage.CHUNK_BYTES);
      this.owner = owner;
      this.isKept = isKept;
    }

    @Override
    protected void deallocate() {
      super.deallocate();
      unparsed.decrementAndGet();
      unparsedBytes.addAndGet(-owner.receivedBytes());
      isParsed = true;
      if (isKept && !isClosed) {
        owner.parsed();
      } else {
        owner.close();
      }
    }
  }
}
