package dev.trimaran.operations.importer.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads all keys in order, holding one page in memory.
 *
 * <p>etcd visits every key of a requested range in order to count the keys, whatever the limit. If
 * each page asked for the rest of the key space, a scan would take quadratic time. The scanner
 * therefore ends each range at the end of a prefix. It lengthens the prefix while the range has far
 * more keys than a page, and shortens the prefix when the range is exhausted.
 */
final class KeyScanner {

  static final int MAX_PAGE_KEYS = 2000;

  private static final int FIRST_PAGE_KEYS = 16;
  private static final int GROWTH = 4;

  private final Function<RangeRequest, Optional<RangeResponse>> pages;
  private final long revision;
  private final Deque<KeyValue> page = new ArrayDeque<>();
  private ByteString start = Store.ZERO;
  private ByteString prefix = ByteString.EMPTY;
  private int shortenBy = 1;
  private int limit = FIRST_PAGE_KEYS;
  private boolean isFinished;

  /**
   * Creates a scanner.
   *
   * @param pages reads a page, like {@link Store#page}
   * @param revision the revision to read, or 0 to read each page at the latest revision
   */
  KeyScanner(Function<RangeRequest, Optional<RangeResponse>> pages, long revision) {
    this.pages = pages;
    this.revision = revision;
  }

  /** Returns the next key, or null after the last key. */
  @Nullable KeyValue next() {
    while (page.isEmpty() && !isFinished) {
      var request = RangeRequest.newBuilder().setKey(start).setRangeEnd(end(prefix));
      pages
          .apply(request.setLimit(limit).setRevision(revision).build())
          .ifPresentOrElse(this::advance, () -> limit = Math.max(1, limit / GROWTH));
    }
    return page.poll();
  }

  private void advance(RangeResponse response) {
    page.addAll(response.getKvsList());
    if (!page.isEmpty()) {
      long fitting = Store.MAX_PAGE_BYTES / 2L * page.size() / response.getSerializedSize();
      limit = Math.clamp(fitting, 1, Math.min(MAX_PAGE_KEYS, GROWTH * limit));
      shortenBy = 1;
    }
    if (response.getMore()) {
      ByteString last = page.getLast().getKey();
      start = last.concat(Store.ZERO);
      if (response.getCount() > GROWTH * MAX_PAGE_KEYS) {
        int common = Arrays.mismatch(page.getFirst().getKey().toByteArray(), last.toByteArray());
        prefix = common < 0 ? last : last.substring(0, common);
      }
      return;
    }
    start = end(prefix);
    isFinished = start.equals(Store.ZERO);
    while (!isFinished && end(prefix).equals(start)) {
      prefix = prefix.substring(0, Math.max(0, prefix.size() - shortenBy));
      shortenBy *= 2;
    }
  }

  /** Returns the end of the range of all keys with the prefix. */
  private static ByteString end(ByteString prefix) {
    byte[] bytes = prefix.toByteArray();
    for (int i = bytes.length - 1; i >= 0; i--) {
      if (++bytes[i] != 0) {
        return ByteString.copyFrom(bytes, 0, i + 1);
      }
    }
    return Store.ZERO;
  }
}
