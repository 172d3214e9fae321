package dev.trimaran.simulation;

import java.util.Arrays;

/**
 * A record of the first events of a simulation run. Each event is stored as four longs: time, node,
 * kind and payload.
 */
final class Recording implements Trace.Listener {

  private static final int LONGS_PER_EVENT = 4;
  private static final Trace.Kind[] KINDS = Trace.Kind.values();

  private final int limit;
  private long[] fields = new long[1024 * LONGS_PER_EVENT];
  private int count;

  /**
   * Creates an empty recording.
   *
   * @param limit the maximum number of events to keep
   */
  Recording(int limit) {
    this.limit = limit;
  }

  @Override
  public void happened(long atNanos, long node, Trace.Kind kind, long payload) {
    if (count == limit) {
      return;
    }
    int at = count++ * LONGS_PER_EVENT;
    if (at == fields.length) {
      fields = Arrays.copyOf(fields, fields.length * 2);
    }
    fields[at] = atNanos;
    fields[at + 1] = node;
    fields[at + 2] = kind.ordinal();
    fields[at + 3] = payload;
  }

  /** Returns the index of the first event that differs between this recording and {@code other}. */
  int firstDifference(Recording other) {
    int length = Math.min(count, other.count) * LONGS_PER_EVENT;
    int at = Arrays.mismatch(fields, 0, length, other.fields, 0, length);
    return at < 0 ? length / LONGS_PER_EVENT : at / LONGS_PER_EVENT;
  }

  String describe(int event) {
    if (event >= count) {
      return count == limit ? "beyond the recording limit" : "missing";
    }
    int at = event * LONGS_PER_EVENT;
    return KINDS[(int) fields[at + 2]]
        + " of node "
        + Long.toHexString(fields[at + 1])
        + " at "
        + fields[at]
        + " ns (payload "
        + Long.toHexString(fields[at + 3])
        + ")";
  }
}
