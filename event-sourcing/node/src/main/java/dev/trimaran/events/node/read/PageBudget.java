package dev.trimaran.events.node.read;

import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The room that is left in a page. An event is decoded only if it fits. */
final class PageBudget {

  private static final int MIN_OVERHEAD_BYTES = 128 << 10;

  /** The maximum number of items that a backward read fetches at a time. */
  private static final int MAX_BACKWARD_BATCH = 512;

  /** The room for data and metadata. */
  private long payloadBytes;

  /** The room for names, tags and objects. */
  private long overheadBytes;

  /** Whether the next event fits whatever its size, because the page must not be empty. */
  private boolean needsEvent = true;

  /**
   * Fetches the items with the indexes {@code from} to {@code to}, exclusive, until one does not
   * fit.
   */
  interface Batches<T extends @Nullable Object> {
    List<T> fetch(int from, int to, PageBudget budget) throws IOException;
  }

  PageBudget(int maxBytes) {
    payloadBytes = maxBytes;
    overheadBytes = Math.max(maxBytes, MIN_OVERHEAD_BYTES);
  }

  long payloadBytes() {
    return payloadBytes;
  }

  boolean fits(long payload, long overhead) {
    return needsEvent || (payload <= payloadBytes && overhead <= overheadBytes);
  }

  void take(long payload, long overhead) {
    needsEvent = false;
    payloadBytes -= payload;
    overheadBytes -= overhead;
  }

  /**
   * Fetches as many of {@code count} items as fit, last item first. The log can only be read
   * forwards, so a batch that does not fit is discarded, and its second half is tried instead. To
   * make that rare, the average size of the items so far decides the size of the next batch.
   */
  <T extends @Nullable Object> List<T> backwards(int count, Batches<T> batches) throws IOException {
    List<T> found = new ArrayList<>();
    long initialBytes = payloadBytes;
    int step = MAX_BACKWARD_BATCH;
    while (found.size() < count && step > 0) {
      int to = count - found.size();
      long likelyToFit = payloadBytes * found.size() / Math.max(1, initialBytes - payloadBytes);
      int size = Math.clamp(likelyToFit, 1, Math.min(to, step));
      long payloadBefore = payloadBytes;
      long overheadBefore = overheadBytes;
      long meterBefore = ReadMeter.usedBytes();
      needsEvent = found.isEmpty();
      List<T> batch = batches.fetch(to - size, to, this);
      if (batch.size() == size) {
        found.addAll(batch.reversed());
      } else {
        payloadBytes = payloadBefore;
        overheadBytes = overheadBefore;
        ReadMeter.release(ReadMeter.usedBytes() - meterBefore);
        step = size / 2;
      }
    }
    return found;
  }
}
