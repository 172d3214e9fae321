package dev.trimaran.events.node.memory;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.raft.node.RaftException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/**
 * Reserves the temporary memory of a write, which its steps count with {@link ReadMeter#reserve}.
 */
public final class WriteMemory {

  /** The bytes that a write may use without touching the account. */
  private static final int FREE_BYTES = 16 << 10;

  /** The memory of a JSON value in a tree, with its name and map entry. */
  private static final int JSON_NODE_BYTES = 160;

  /** A parser holds a string as characters, in a builder and as the result. */
  private static final int JSON_COPIES = 4;

  /** Work that counts its allocations. */
  public interface Step<T, X extends Exception> {
    T run() throws X;
  }

  private WriteMemory() {}

  /**
   * Starts a write and holds its memory until it completes. It fails as overloaded if the memory is
   * not free.
   */
  public static <T, X extends Exception> CompletableFuture<T> hold(
      MemoryPool pool, Step<CompletableFuture<T>, X> start) throws X {
    Reservation reservation = pool.newReservation();
    CompletableFuture<T> result = null;
    try {
      result = metered(pool, reservation::tryReserve, start);
      return result;
    } catch (RaftException e) {
      return CompletableFuture.failedFuture(e);
    } finally {
      if (result == null) {
        reservation.close();
      } else if (reservation.bytes() > 0) {
        result.whenComplete((value, failure) -> reservation.close());
      }
    }
  }

  /**
   * Runs a blocking step of a deletion, which may use the pool's reserve.
   *
   * @throws RaftException if the memory is not free
   */
  public static <T, X extends Exception> T essential(MemoryPool pool, Step<T, X> step) throws X {
    try (Reservation reservation = pool.newReservation()) {
      return metered(pool, reservation::tryReserveEssential, step);
    }
  }

  private static <T, X extends Exception> T metered(
      MemoryPool pool, LongPredicate reserve, Step<T, X> step) throws X {
    try {
      return ReadMeter.scope(FREE_BYTES, reserve).call(step::run);
    } catch (ReadMeter.Exhausted e) {
      throw new RaftException(
          RaftException.Reason.OVERLOADED,
          "the write needs " + e.bytes() + " more bytes, but " + pool.describeLimit());
    }
  }

  /**
   * Makes room for the short-lived tree of a JSON document, which can be 50 times as large as the
   * text.
   */
  public static void reserveJsonTree(byte[] json) {
    long bytes = (long) JSON_COPIES * json.length;
    for (byte character : json) {
      if (character == ',' || character == '{' || character == '[') {
        bytes += JSON_NODE_BYTES;
      }
    }
    // The meter keeps its peak until it is closed, so the next tree can use the same bytes.
    ReadMeter.reserve(bytes);
    ReadMeter.release(bytes);
  }
}
