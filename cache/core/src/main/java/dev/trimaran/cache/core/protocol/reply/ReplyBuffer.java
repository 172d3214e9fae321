package dev.trimaran.cache.core.protocol.reply;

import dev.trimaran.cache.core.model.Loan;
import dev.trimaran.cache.core.protocol.reply.Chunks.Chunk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a {@link Reply}. A client's buffer is a list of {@link Chunks} followed by a private
 * array, the <i>tail</i>, and counts against the {@link ClientBudget} until it is closed. An
 * internal buffer has only the tail.
 *
 * <p>A command that has modified data must not fail while writing its reply, so the buffer does not
 * throw an exception when output does not fit. Instead, the buffer <i>overflows</i>, and discards
 * all further output. The engine then {@linkplain #recover replaces} the reply with an error. If a
 * push message was lost, the buffer stays overflowed and the client is disconnected.
 */
public abstract sealed class ReplyBuffer permits Reply {

  static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

  /** The size of a new tail, which its owner must count. An error message always fits. */
  public static final int INITIAL_BYTES = 512;

  private static final int MAX_TAIL_BYTES = 256 << 10;

  /** Leaves room for the objects of a chunk, so that chunks fill the regions of G1 evenly. */
  private static final int CHUNK_BYTES = (32 << 10) - 128;

  /** A tail may always grow to this fraction of its reply, so that long replies have few chunks. */
  private static final int TAIL_DIVISOR = 256;

  /** The room for the line break and the short elements that follow a large string. */
  private static final int SLACK_BYTES = 64;

  private static final LongPredicate ALWAYS = _ -> true;

  /** Receives the bytes of a buffer in order. */
  public interface Sink {
    void accept(byte[] array, int offset, int length);
  }

  private final int maxBytes;
  private final LongPredicate hasRoom;

  /** Null for an internal buffer. */
  private final @Nullable Chunks store;

  private final ArrayList<Chunk> chunks = new ArrayList<>(0);

  /** The total length of {@link #chunks}. */
  private int chunkedLength;

  byte[] tail = new byte[INITIAL_BYTES];
  int tailLength;
  private int peakLength;
  private boolean overflowed;
  private boolean rejectable;
  private boolean promised;
  private boolean closed;

  ReplyBuffer(long maxBytes, LongPredicate hasRoom, @Nullable Chunks store) {
    this.maxBytes = (int) Math.min(maxBytes, MAX_ARRAY_BYTES);
    this.hasRoom = hasRoom;
    this.store = store;
  }

  public final ClientBudget budget() {
    return store == null ? ClientBudget.UNLIMITED : store.budget();
  }

  /** Returns whether the first {@link #length} bytes of {@link #array} are the whole output. */
  public final boolean isContiguous() {
    return chunkedLength == 0;
  }

  /** Returns the tail. See {@link #isContiguous}, which is always true for an internal buffer. */
  public final byte[] array() {
    return tail;
  }

  public final int length() {
    return chunkedLength + tailLength;
  }

  public final boolean hasOverflowed() {
    return overflowed;
  }

  /** Returns whether this many more bytes would fit now. */
  public final boolean hasRoom(long bytes) {
    return bytes <= maxBytes - length()
        && (bytes <= ClientBudget.SMALL_BYTES || hasRoom.test(bytes));
  }

  /**
   * Like {@link #hasRoom}, but if the bytes fit, the output fits until the next call of {@link
   * #rejectable}. Other threads of the node may take the free memory in the meantime.
   */
  public final boolean promiseRoom(long bytes) {
    boolean fits = hasRoom(bytes);
    promised |= fits;
    return fits;
  }

  /**
   * Sets whether an error can replace the following output without loss. If so, no other client is
   * disconnected to make room for that output.
   */
  public final void rejectable(boolean value) {
    rejectable = value;
    promised = false;
  }

  /** Removes all output. */
  public final void clear() {
    peakLength = Math.max(peakLength, length());
    if (chunkedLength > 0) {
      takeChunks(Chunk::release);
    }
    tailLength = 0;
    overflowed = closed;
    if (tail.length > MAX_TAIL_BYTES || (store != null && !store.allowsPrivateArrays())) {
      shrink();
    }
  }

  /** Releases all memory, and discards all further output. */
  public final void close() {
    closed = true;
    clear();
    shrink();
  }

  /** Shrinks the tail if most of it has been unused since the previous call to this method. */
  public final void trim() {
    if (Math.max(peakLength, length()) < tail.length / 8) {
      shrink();
    }
    peakLength = 0;
  }

  /** Frees the unused part of the tail. */
  public final void shrink() {
    int size = Math.max(INITIAL_BYTES, tailLength);
    if (size < tail.length) {
      resize(size);
    }
  }

  /** Discards everything after {@code mark}, an earlier result of {@link #length}. */
  public final void rewind(int mark) {
    if (overflowed) {
      return;
    }
    if (mark < chunkedLength) {
      int kept = splitAt(mark);
      while (chunks.size() > kept) {
        chunks.removeLast().release();
      }
      chunks.trimToSize();
      chunkedLength = mark;
    }
    tailLength = mark - chunkedLength;
  }

  /**
   * Undoes an overflow that happened after {@code mark}, and leaves room for an error message.
   * Returns false for an internal or closed buffer, which has already discarded its contents.
   */
  public final boolean recover(int mark) {
    if (store == null || closed) {
      return false;
    }
    overflowed = false;
    rewind(mark);
    if (tail.length - tailLength < INITIAL_BYTES && length() <= MAX_TAIL_BYTES) {
      sealTail(ALWAYS);
    }
    return true;
  }

  /** Moves the few bytes that were written since {@code headAt} to the position {@code mark}. */
  public final void moveHead(int mark, int headAt) {
    if (overflowed || mark == headAt || headAt == length()) {
      return;
    }
    byte[] head = copy(headAt, length());
    if (mark >= chunkedLength) {
      int at = mark - chunkedLength;
      System.arraycopy(tail, at, tail, at + head.length, headAt - mark);
      System.arraycopy(head, 0, tail, at, head.length);
    } else {
      rewind(headAt);
      chunks.add(splitAt(mark), chunk(head, 0, head.length));
      chunkedLength += head.length;
    }
  }

  /** Returns a copy of a range of the output. */
  public final byte[] copy(int from, int to) {
    byte[] copy = new byte[to - from];
    int end = length();
    for (int i = chunks.size(); end > from; i--) {
      boolean isTail = i == chunks.size();
      byte[] part = isTail ? tail : chunks.get(i).array();
      int offset = isTail ? 0 : chunks.get(i).offset();
      int start = end - (isTail ? tailLength : chunks.get(i).length());
      int first = Math.max(from, start);
      if (first < to) {
        System.arraycopy(
            part, offset + first - start, copy, first - from, Math.min(to, end) - first);
      }
      end = start;
    }
    return copy;
  }

  public final void writeTo(Sink sink) {
    for (int i = 0; i < chunks.size(); i++) {
      Chunk chunk = chunks.get(i);
      sink.accept(chunk.array(), chunk.offset(), chunk.length());
    }
    sink.accept(tail, 0, tailLength);
  }

  /** Empties a client's buffer. The receiver must release the chunks. */
  public final void drainTo(Consumer<Chunk> receiver) {
    peakLength = Math.max(peakLength, length());
    sealTail(ALWAYS);
    takeChunks(receiver);
    clear();
  }

  /**
   * Moves the output, or an overflow, to the end of another client buffer. The bytes are already
   * counted, so the budget cannot reject them.
   */
  public final void moveTo(ReplyBuffer target) {
    if (overflowed || target.overflowed || length() > MAX_ARRAY_BYTES - target.length()) {
      target.overflow();
    } else if (isContiguous() && target.growTail(tailLength)) {
      target.put(tail, 0, tailLength);
    } else {
      target.sealTail(ALWAYS);
      drainTo(target::addChunk);
    }
    clear();
  }

  /** Like {@link #moveTo}, for a short reply that has waited in an array. */
  public final void rawCounted(byte[] bytes) {
    if (overflowed || bytes.length > MAX_ARRAY_BYTES - length()) {
      overflow();
    } else if (growTail(bytes.length)) {
      put(bytes, 0, bytes.length);
    } else {
      sealTail(ALWAYS);
      addChunk(chunk(bytes, 0, bytes.length));
    }
  }

  /** Appends a copy of another buffer. If that buffer has overflowed, this one overflows too. */
  public final void append(ReplyBuffer other) {
    if (other.overflowed) {
      overflow();
    }
    other.writeTo(this::raw);
  }

  /** Writes bytes that are already encoded as RESP. */
  public final void raw(byte[] bytes) {
    raw(bytes, 0, bytes.length);
  }

  public final void raw(byte[] bytes, int offset, int size) {
    if (isWithinLimit(size) && growTail(size)) {
      put(bytes, offset, size);
    } else if (startChunk(size)) {
      spill(bytes, offset, size);
    }
  }

  final void raw(Loan loan, int offset, int size) {
    if (store == null || !store.mayBorrow(loan, size)) {
      raw(loan.array(), offset, size);
    } else if (startChunk(size)) {
      addChunk(store.borrow(loan, offset, size));
    }
  }

  /** Returns whether this many bytes may be written to the tail as it is. */
  final boolean fitsInTail(long size) {
    return size <= tail.length - tailLength && isWithinLimit((int) size);
  }

  /** Makes room for a few bytes in the tail. Returns false if the buffer has overflowed. */
  final boolean reserve(int size) {
    return (isWithinLimit(size) && growTail(size)) || startChunk(size);
  }

  private boolean isWithinLimit(int size) {
    return !overflowed && size <= maxBytes - length();
  }

  private void put(byte[] bytes, int offset, int size) {
    System.arraycopy(bytes, offset, tail, tailLength, size);
    tailLength += size;
  }

  /** A long string gets chunks of its own, which are equal for all of its recipients. */
  private void spill(byte[] bytes, int offset, int size) {
    if (size <= tail.length / 2) {
      put(bytes, offset, size);
      return;
    }
    for (int at = offset, end = offset + size; at < end && !overflowed; ) {
      int next = at + Math.min(CHUNK_BYTES, end - at);
      if (!addChunk(bytes, at, next, this::admits)) {
        overflow();
      }
      at = next;
    }
  }

  /**
   * Empties the tail for {@code size} more bytes. Returns false if the buffer overflows instead.
   */
  private boolean startChunk(int size) {
    if (store == null || !isWithinLimit(size) || !sealTail(this::admits)) {
      overflow();
    }
    return !overflowed;
  }

  /** Returns whether the tail has room for {@code size} more bytes, after growing it if it may. */
  private boolean growTail(int size) {
    return size <= tail.length - tailLength || growTailTo((long) tailLength + size);
  }

  private boolean growTailTo(long needed) {
    long size = Math.max(2L * tail.length, needed + SLACK_BYTES);
    boolean mayGrow;
    if (store == null) {
      size = Math.min(size, maxBytes);
      mayGrow = size <= MAX_TAIL_BYTES || promised || hasRoom.test(size);
    } else {
      mayGrow =
          size <= MAX_TAIL_BYTES
              && (store.allowsPrivateArrays()
                  || (size <= length() / TAIL_DIVISOR && !budget().isTight()))
              && hasRoom.test(size);
    }
    if (mayGrow) {
      resize((int) size);
    }
    return mayGrow;
  }

  private void resize(int size) {
    if (store != null) {
      store.countPrivate((long) size - tail.length);
    }
    tail = Arrays.copyOf(tail, size);
  }

  private boolean admits(long bytes) {
    ClientBudget budget = budget();
    boolean isSmall = chunkedLength + bytes <= ClientBudget.SMALL_BYTES;
    return promised
        || (isSmall ? budget.hasRoomForSmall(bytes) : budget.hasRoom(bytes))
        || (!rejectable && budget.reclaim(bytes, length()));
  }

  private boolean sealTail(LongPredicate admission) {
    if (tailLength > 0 && !addChunk(tail, 0, tailLength, admission)) {
      return false;
    }
    tailLength = 0;
    return true;
  }

  private boolean addChunk(byte[] array, int from, int to, LongPredicate admission) {
    Chunk chunk = Objects.requireNonNull(store).acquire(array, from, to, admission);
    if (chunk != null) {
      addChunk(chunk);
    }
    return chunk != null;
  }

  private void addChunk(Chunk chunk) {
    chunks.add(chunk);
    chunkedLength += chunk.length();
  }

  private Chunk chunk(byte[] array, int from, int to) {
    return Objects.requireNonNull(Objects.requireNonNull(store).acquire(array, from, to, ALWAYS));
  }

  private void takeChunks(Consumer<Chunk> receiver) {
    chunks.forEach(receiver);
    chunks.clear();
    chunks.trimToSize();
    chunkedLength = 0;
  }

  /** Makes a chunk start at a position before the tail, and returns the index of that chunk. */
  private int splitAt(int position) {
    int index = chunks.size();
    int start = chunkedLength;
    while (start > position) {
      index--;
      start -= chunks.get(index).length();
    }
    if (start == position) {
      return index;
    }
    Chunk whole = chunks.get(index);
    int middle = whole.offset() + position - start;
    chunks.set(index, chunk(whole.array(), whole.offset(), middle));
    chunks.add(index + 1, chunk(whole.array(), middle, whole.offset() + whole.length()));
    whole.release();
    return index + 1;
  }

  private void overflow() {
    overflowed = true;
    if (store == null) {
      tailLength = 0;
      shrink();
    }
  }
}
