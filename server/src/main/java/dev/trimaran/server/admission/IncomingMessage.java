package dev.trimaran.server.admission;

import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import com.google.protobuf.CodedInputStream;
import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.MemoryQueue;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * One request on its way in, and its memory. A transport calls {@link #reserveBuffers}, appends the
 * data, reserves the heap, and passes the request on. If a reservation returns false, the {@link
 * Receiver} either has been rejected, or is resumed later and then repeats the call.
 *
 * <p>The data is copied into chunks, because a slice would pin the whole buffer of its read. This
 * class belongs to the event loop, except that any thread may release a message that was passed on.
 */
public final class IncomingMessage {

  /** The transport's side of a message. */
  public interface Receiver {
    void resume();

    /** Must close the message. */
    void reject(String reason);

    /** Like {@link #reject}, for a message that no retry can help. */
    default void rejectInvalid(String reason) {
      reject(reason);
    }
  }

  public static final int CHUNK_BYTES = 16 << 10;

  /** The cost of its call covers the buffer of a message up to this size. */
  static final int TINY_BYTES = 480;

  /** The objects that carry a message to its service. */
  private static final int MESSAGE_BYTES = 384;

  /** The size up to which gRPC copies a whole message to the heap before it parses the message. */
  private static final int MAX_COPIED_BYTES = 4 << 20;

  private final ClientConnection connection;
  private final int length;
  private final boolean isEssential;
  private final Receiver receiver;
  private final List<ByteBuf> chunks = new ArrayList<>(1);
  private @Nullable Reservation buffers;
  private volatile @Nullable Reservation heap;
  private @Nullable Upload upload;

  /** The place in line for {@link #buffers} or {@link #heap}, while this message waits. */
  private volatile MemoryQueue.@Nullable Waiter waiter;

  private boolean isDenied;
  private volatile int receivedBytes;
  private long parsedBytes;

  /** Takes the length of the message, or its maximum if the length is unknown. */
  public IncomingMessage(
      ClientConnection connection, int length, boolean isEssential, Receiver receiver) {
    this.connection = connection;
    this.length = length;
    this.isEssential = isEssential;
    this.receiver = receiver;
  }

  public int receivedBytes() {
    return receivedBytes;
  }

  public int missingBytes() {
    return length - receivedBytes;
  }

  public boolean reserveBuffers() {
    if (length <= TINY_BYTES) {
      return true;
    }
    if (buffers == null) {
      buffers = claim(connection.admission.buffers, length);
    }
    // Any later wait or denial concerns the heap.
    return heap != null || isGranted(connection.admission.buffers);
  }

  /** Takes as many bytes as the message lacks. */
  public void append(ByteBuf data) {
    while (data.isReadable() && receivedBytes < length) {
      if (chunks.isEmpty() || !chunks.getLast().isWritable()) {
        int size = Math.min(CHUNK_BYTES, missingBytes());
        chunks.add(
            length <= TINY_BYTES
                ? Unpooled.wrappedBuffer(new byte[size]).clear()
                : connection.allocator().directBuffer(size, size));
      }
      int bytes = Math.min(data.readableBytes(), chunks.getLast().writableBytes());
      chunks.getLast().writeBytes(data, bytes);
      receivedBytes = receivedBytes + bytes;
    }
  }

  /** Starts to watch for a stall. Call this method when the message waits for its client. */
  public void awaitData() {
    if (upload == null && buffers != null) {
      upload = new Upload();
      connection.guard().watch(upload, Policy.Stall.UPLOAD);
    }
  }

  /** Returns the data so far. All chunks but the last have {@link #CHUNK_BYTES}. */
  public List<ByteBuf> chunks() {
    return chunks;
  }

  /** Reserves the heap for {@link #toByteArray}. */
  public boolean reserveArray() {
    if (heap == null) {
      parsedBytes = HeapSizes.ofArray(receivedBytes);
      heap = claim(connection.admission.heap, parsedBytes);
    }
    return isGranted(connection.admission.heap);
  }

  /**
   * Most tiny messages are parsed while they are passed on, so a quiet node need not reserve their
   * heap. If this method returns true, pass the message on, and then call {@link #countIfUnparsed}.
   */
  boolean tryDeferHeap() {
    if (heap != null || length > TINY_BYTES || !connection.admission.isQuiet()) {
      return false;
    }
    heap = connection.admission.heap.pool.newReservation();
    return true;
  }

  void countIfUnparsed() {
    Objects.requireNonNull(heap).add(maxParsedBytes(length));
  }

  /** Reserves the heap to parse the protobuf message that starts at the given offset. */
  public boolean reserveParsed(RequestType type, int offset, boolean isCompressed) {
    Admission admission = connection.admission;
    if (heap == null) {
      long copiedBytes;
      boolean hasRoomForWorstCase =
          length <= TINY_BYTES ? admission.isQuiet() : admission.canSpare(maxParsedBytes(length));
      if (hasRoomForWorstCase && !isCompressed) {
        // Assuming the worst is faster, and a quiet node never has to load the descriptors.
        parsedBytes = maxParsedBytes(length);
        copiedBytes = length;
      } else {
        ParsedSize size = measure(type, offset, isCompressed);
        if (size == null) {
          receiver.rejectInvalid(
              "the compressed message is invalid or exceeds maximum size " + type.maxBytes());
          return false;
        }
        parsedBytes = MESSAGE_BYTES + size.bytes();
        copiedBytes = Math.max(size.largestField(), length <= MAX_COPIED_BYTES ? length : 0);
      }
      heap = claim(admission.heap, parsedBytes + HeapSizes.ofArray(copiedBytes));
    }
    return isGranted(admission.heap);
  }

  /** Returns the most heap that a parsed message of this length can need. */
  static long maxParsedBytes(int length) {
    return MESSAGE_BYTES + (long) length * ParsedSize.MAX_EXPANSION;
  }

  private @Nullable ParsedSize measure(RequestType type, int offset, boolean isCompressed) {
    long maxBytes = connection.admission.memory.limitBytes(Purpose.Kind.WORK);
    if (chunks.size() == 1 && chunks.getFirst().hasArray() && !isCompressed) {
      return ParsedSize.of(
          type.descriptor(),
          CodedInputStream.newInstance(chunks.getFirst().array(), offset, length - offset),
          maxBytes);
    }
    ByteBuf[] parts = chunks.stream().map(ByteBuf::retainedDuplicate).toArray(ByteBuf[]::new);
    try (var raw = new ByteBufInputStream(Unpooled.wrappedBuffer(parts).skipBytes(offset), true);
        InputStream plain = isCompressed ? new GZIPInputStream(raw, CHUNK_BYTES) : raw) {
      var counted = new CountingInputStream(ByteStreams.limit(plain, type.maxBytes() + 1L));
      ParsedSize size =
          ParsedSize.of(
              type.descriptor(), CodedInputStream.newInstance(counted, TINY_BYTES), maxBytes);
      return counted.getCount() > type.maxBytes() ? null : size;
    } catch (IOException e) {
      return null;
    }
  }

  private Reservation claim(MessagePool source, long bytes) {
    Reservation reservation = source.newReservation(bytes);
    if (source.mustQueue(bytes) || !source.tryGrant(reservation, bytes, isEssential, false)) {
      source.pool.countDenial();
      isDenied = !source.mayFit(bytes);
      if (!isDenied) {
        var request = new Wait(source, reservation, bytes);
        waiter = connection.guard().await(source.line(bytes), bytes, Policy.REQUEST_WAIT, request);
        connection.countWaiting(1);
      }
    }
    return reservation;
  }

  boolean isWaiting() {
    return waiter != null;
  }

  private void stopWaiting() {
    MemoryQueue.Waiter current = waiter;
    if (current != null) {
      current.cancel();
      waiter = null;
      connection.countWaiting(-1);
    }
  }

  private boolean isGranted(MessagePool source) {
    if (isDenied) {
      receiver.reject(source.pool.describeLimit());
    }
    return !isDenied && !isWaiting();
  }

  /** Moves the data to the heap. */
  public byte[] toByteArray() {
    byte[] bytes = new byte[receivedBytes];
    for (int i = 0; i < chunks.size(); i++) {
      chunks.get(i).getBytes(0, bytes, i * CHUNK_BYTES, chunks.get(i).readableBytes());
    }
    dropChunks();
    releaseBuffers();
    return bytes;
  }

  /** Drops this object's references to the data, which stays counted until {@link #parsed}. */
  public void dropChunks() {
    if (upload != null) {
      connection.guard().unwatch(upload);
      upload = null;
    }
    if (!chunks.isEmpty()) {
      chunks.forEach(ByteBuf::release);
      chunks.clear();
    }
  }

  private void releaseBuffers() {
    if (buffers != null) {
      buffers.close();
    }
  }

  /** Releases all memory except that of the parsed form. */
  public void parsed() {
    releaseBuffers();
    Reservation held = heap;
    if (held != null) {
      held.set(Math.min(held.bytes(), parsedBytes));
    }
  }

  /** Releases all memory. Calling this method again has no effect. */
  public void close() {
    stopWaiting();
    dropChunks();
    releaseBuffers();
    Reservation held = heap;
    if (held != null) {
      held.close();
    }
  }

  private final class Wait implements MemoryQueue.Request {
    private final MessagePool source;
    private final Reservation reservation;
    private final long bytes;

    Wait(MessagePool source, Reservation reservation, long bytes) {
      this.source = source;
      this.reservation = reservation;
      this.bytes = bytes;
    }

    @Override
    public boolean tryGrant(boolean isLastAttempt) {
      return source.tryGrant(reservation, bytes, isEssential, isLastAttempt);
    }

    @Override
    public void decided(boolean isGranted) {
      connection.execute(() -> {
        if (isWaiting()) {
          stopWaiting();
          isDenied = !isGranted;
          receiver.resume();
        }
      });
    }
  }

  private final class Upload implements Holder {
    @Override
    public long heldBytes() {
      return heap == null ? length : 0;
    }

    @Override
    public long progress() {
      return receivedBytes;
    }

    /** A trickle of bytes must not keep a large reservation for hours. */
    @Override
    public long minProgress() {
      return length / 64;
    }

    @Override
    public void evict() {
      connection.execute(() -> {
        if (upload != null && heap == null) {
          receiver.reject(
              "the message arrived too slowly, and "
                  + connection.admission.buffers.pool.describeLimit());
        }
      });
    }
  }
}
