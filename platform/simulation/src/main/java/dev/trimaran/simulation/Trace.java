package dev.trimaran.simulation;

import dev.trimaran.base.random.SeededRandomness;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * A running 64-bit hash over all events of a run. Two runs with the same seed must end with the
 * same hash.
 */
public final class Trace {

  /** The kinds of events. */
  public enum Kind {
    START,
    CRASH,
    PAUSE,
    RESUME,
    CLOCK,
    POLL,
    SEND,
    DROP,
    RECEIVE,
    UNREACHABLE,
    WRITE,
    TRUNCATE,
    SYNC,
    RENAME,
    DELETE,
    SYNC_DIRECTORY,
    ROT,
    ACTION
  }

  /** Receives every event, in order. */
  @FunctionalInterface
  public interface Listener {

    /**
     * Receives one event.
     *
     * @param atNanos the virtual time of the event
     * @param node the node's ID, or 0 for the test harness
     * @param payload a hash of the bytes sent or written, or a number that identifies the event
     */
    void happened(long atNanos, long node, Kind kind, long payload);
  }

  private static final Kind[] KINDS = Kind.values();

  private final Scheduler scheduler;
  private final long[] counts = new long[KINDS.length];
  private @Nullable Listener listener;
  private long hash;

  Trace(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Returns the hash of all events so far. */
  public long hash() {
    return hash;
  }

  /** Returns the number of events of the given kind. */
  public long count(Kind kind) {
    return counts[kind.ordinal()];
  }

  /** Sets the listener for subsequent events, replacing any previous listener. */
  public void listen(Listener newListener) {
    listener = newListener;
  }

  void record(long node, Kind kind, long payload) {
    long time = scheduler.now();
    long event = SeededRandomness.mix(node * 31 + kind.ordinal()) ^ payload;
    hash = SeededRandomness.mix(hash ^ time) + event;
    counts[kind.ordinal()]++;
    if (listener != null) {
      listener.happened(time, node, kind, payload);
    }
  }

  /** Returns a hash of the remaining bytes without changing the buffer's position. */
  static long hash(ByteBuffer bytes) {
    ByteBuffer view = bytes.duplicate().order(ByteOrder.BIG_ENDIAN);
    long result = view.remaining();
    while (view.remaining() >= Long.BYTES) {
      result = (result ^ view.getLong()) * 0x9e3779b97f4a7c15L;
      result ^= result >>> 32;
    }
    while (view.hasRemaining()) {
      result = (result ^ view.get()) * 0x9e3779b97f4a7c15L;
    }
    return SeededRandomness.mix(result);
  }
}
