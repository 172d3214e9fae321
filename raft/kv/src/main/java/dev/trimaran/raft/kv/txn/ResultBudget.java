package dev.trimaran.raft.kv.txn;

import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The memory for the response to one request. When the budget is exceeded, the request's writes
 * still take effect, but its ranges are no longer read, and the caller must discard the response.
 */
public final class ResultBudget {

  /** A response needs no reservation up to this size. */
  public static final int FREE_BYTES = 2 << 10;

  private static final int MAX_STEP_BYTES = 128 << 10;
  private static final int MAX_PROTOBUF_BYTES = Integer.MAX_VALUE / 16 * 15;

  private final LongPredicate reserve;
  private final long maxEncodedBytes;
  private long heapBytes;
  private long grantedBytes = FREE_BYTES;
  private long encodedBytes;
  private long operations;
  private boolean isDenied;

  /** Takes a function that reserves more heap, and returns whether there was enough. */
  public ResultBudget(LongPredicate reserve, long maxEncodedBytes) {
    this.reserve = reserve;
    this.maxEncodedBytes = maxEncodedBytes;
  }

  public static ResultBudget unlimited() {
    return new ResultBudget(bytes -> true, MAX_PROTOBUF_BYTES);
  }

  /** Returns the size of the largest message that a node sends. It can hold the whole store. */
  public static long maxMessageBytes(MemoryPlan plan) {
    return Math.min(
        MAX_PROTOBUF_BYTES, Math.max(plan.directBytes() / 4 * 3, plan.kvBytes() / 8 * 9));
  }

  public boolean isExceeded() {
    return isDenied || isTooLarge();
  }

  /** Returns whether even an idle node could not send the response. */
  public boolean isTooLarge() {
    return encodedBytes > maxEncodedBytes;
  }

  /** Returns the heap of the response, which may be more than has been reserved. */
  public long heapBytes() {
    return heapBytes + operations * LazyMessage.MESSAGE_BYTES;
  }

  /** Returns the encoded size of the response's keys and values. */
  public long encodedBytes() {
    return encodedBytes;
  }

  /** Counts an operation, which is never denied, because the request's admission has covered it. */
  void addOperation() {
    operations++;
  }

  void addHeap(long bytes) {
    heapBytes += bytes;
    if (heapBytes > grantedBytes && !isExceeded()) {
      long step = Math.max(heapBytes - grantedBytes, Math.min(grantedBytes, MAX_STEP_BYTES));
      isDenied = !reserve.test(step);
      grantedBytes += step;
    }
  }

  /** Counts versions, and returns their messages, or nothing if the budget is exceeded. */
  List<KeyValue> keyValues(List<Version> versions, boolean withValues) {
    if (versions.size() <= LazyMessage.MAX_EAGER_ITEMS) {
      addHeap((long) LazyMessage.MESSAGE_BYTES * versions.size());
    }
    for (Version version : versions) {
      encodedBytes += Ranges.encodedBytes(version, withValues);
    }
    if (isExceeded()) {
      return List.of();
    }
    return versions.size() == 1
        ? List.of(Ranges.keyValue(versions.getFirst(), withValues))
        : LazyMessage.list(versions.size(), at -> Ranges.keyValue(versions.get(at), withValues));
  }
}
