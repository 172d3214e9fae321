package dev.trimaran.cache.core.protocol.reply;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.core.model.Loan;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The immutable chunks of all unsent replies of a node. Chunks with equal contents exist once, so a
 * message for many recipients is shared regardless of the command or the node that produced it.
 *
 * <p>Finding an equal chunk costs a pass over its bytes. A reply therefore uses a private array as
 * long as that array and the total of all such arrays are small. A long stored string is not copied
 * at all while the total of such strings is small: its chunk refers to a {@link Loan}.
 */
public final class Chunks {

  /** The memory of one reference in a list that grows by doubling. */
  private static final int REFERENCE_BYTES = 8;

  /** The memory of a chunk's objects and of its entry in {@link #byHash}. */
  private static final int OVERHEAD_BYTES = 120;

  /** Loans may use this many times the memory of private arrays. */
  private static final int LOAN_FACTOR = 2;

  /** A part of one or more replies. Each holder must release it once. */
  public sealed interface Chunk {
    /** Returns the array with the contents. It must not be modified or kept. */
    byte[] array();

    int offset();

    int length();

    void release();
  }

  private final class Borrowed implements Chunk {
    private final Loan loan;
    private final int offset;
    private final int length;

    private Borrowed(Loan loan, int offset, int length) {
      this.loan = loan;
      this.offset = offset;
      this.length = length;
    }

    @Override
    public byte[] array() {
      return loan.array();
    }

    @Override
    public int offset() {
      return offset;
    }

    @Override
    public int length() {
      return length;
    }

    @Override
    public void release() {
      loan.release();
      countBorrowed(-borrowingBytes(loan));
    }
  }

  private final class Copied implements Chunk {
    private final byte[] bytes;
    private final long hash;
    private int holders;

    private Copied(byte[] bytes, long hash) {
      this.bytes = bytes;
      this.hash = hash;
    }

    @Override
    public byte[] array() {
      return bytes;
    }

    @Override
    public int offset() {
      return 0;
    }

    @Override
    public int length() {
      return bytes.length;
    }

    @Override
    public void release() {
      holders--;
      count(-REFERENCE_BYTES);
      if (holders == 0) {
        byHash.remove(hash, this);
        count(-OVERHEAD_BYTES - ClientBudget.arrayBytes(bytes.length));
      }
    }
  }

  private final ClientBudget budget;
  private final long maxPrivateBytes;
  private final Map<Long, Copied> byHash = new HashMap<>();
  private long usedBytes;
  private long privateBytes;
  private long borrowedBytes;

  /**
   * Creates an empty set of chunks.
   *
   * @param maxPrivateBytes the total size of private arrays from which replies use chunks instead
   */
  public Chunks(ClientBudget budget, long maxPrivateBytes) {
    this.budget = budget;
    this.maxPrivateBytes = maxPrivateBytes;
  }

  /** Returns the memory of all chunks. */
  public long usedBytes() {
    return usedBytes;
  }

  ClientBudget budget() {
    return budget;
  }

  boolean allowsPrivateArrays() {
    return privateBytes < maxPrivateBytes;
  }

  void countPrivate(long bytes) {
    privateBytes += bytes;
    budget.add(bytes);
  }

  /** Returns a chunk with the given contents, or null if {@code hasRoom} denies its memory. */
  @Nullable Chunk acquire(byte[] array, int from, int to, LongPredicate hasRoom) {
    long hash = hash(array, from, to);
    Copied chunk = byHash.get(hash);
    if (chunk == null || !Arrays.equals(chunk.bytes, 0, chunk.bytes.length, array, from, to)) {
      if (!hasRoom.test((long) OVERHEAD_BYTES + to - from)) {
        return null;
      }
      chunk = new Copied(Arrays.copyOfRange(array, from, to), hash);
      byHash.put(hash, chunk);
      count(OVERHEAD_BYTES + ClientBudget.arrayBytes(chunk.bytes.length));
    } else if (budget.isTight() && !budget.hasRoomForSmall(REFERENCE_BYTES)) {
      // The test can disconnect the chunk's other holders, so it must not run on a free chunk.
      hold(chunk);
      if (hasRoom.test(REFERENCE_BYTES)) {
        return chunk;
      }
      chunk.release();
      return null;
    }
    hold(chunk);
    return chunk;
  }

  /**
   * Returns whether a reply should refer to a loan. The total is limited because a loan is freed
   * only after its last byte has been sent, and is not shared with the next version of its string.
   */
  boolean mayBorrow(Loan loan, int length) {
    long bytes = borrowingBytes(loan);
    boolean isWorthwhile =
        loan.isHeld()
            || (length >= loan.array().length / 2
                && (borrowedBytes + bytes) / LOAN_FACTOR < maxPrivateBytes
                && !budget.isTight());
    return isWorthwhile && budget.hasRoom(bytes);
  }

  Chunk borrow(Loan loan, int offset, int length) {
    countBorrowed(borrowingBytes(loan));
    loan.hold();
    return new Borrowed(loan, offset, length);
  }

  /** Returns the memory that one more holder of a loan adds. */
  private static long borrowingBytes(Loan loan) {
    return OVERHEAD_BYTES + (loan.isHeld() ? 0 : ClientBudget.arrayBytes(loan.array().length));
  }

  private void countBorrowed(long bytes) {
    borrowedBytes += bytes;
    count(bytes);
  }

  private void hold(Copied chunk) {
    chunk.holders++;
    count(REFERENCE_BYTES);
  }

  private void count(long bytes) {
    usedBytes += bytes;
    budget.add(bytes);
  }

  /** Processors compute this checksum in hardware. A collision only prevents sharing. */
  private static long hash(byte[] array, int from, int to) {
    return ((long) (to - from) << Integer.SIZE)
        + Digests.crc32c(ByteBuffer.wrap(array, from, to - from));
  }
}
