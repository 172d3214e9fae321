package dev.trimaran.raft.kv.txn;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest.SortOrder;
import dev.trimaran.raft.client.etcd.RangeRequest.SortTarget;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes range reads, applying their options in the same order as etcd. */
public final class Ranges {

  /** Values are compared in steps, because one buffer for a split value would be a copy. */
  private static final int COMPARED_BYTES = 32 << 10;

  private Ranges() {}

  /** Returns the span for a request's {@code key} and {@code range_end}. */
  public static KeySpan span(ByteString key, ByteString rangeEnd) {
    return KeySpan.of(key.toByteArray(), rangeEnd.toByteArray());
  }

  /**
   * Checks that the revision of a read is available. Returns an error if the revision is compacted
   * or later than the current revision {@code now}, and null otherwise.
   */
  public static @Nullable KvError revisionError(MvccStore store, RangeRequest request, long now) {
    if (request.getRevision() > now) {
      return KvError.FUTURE_REVISION;
    }
    boolean past = request.getRevision() > 0;
    return past && request.getRevision() < store.compactedRevision() ? KvError.COMPACTED : null;
  }

  /**
   * Performs the check of {@link #revisionError} for a range read inside a transaction. The
   * difference is that etcd reports a negative revision as compacted inside a transaction.
   */
  static @Nullable KvError nestedRevisionError(MvccStore store, RangeRequest request, long now) {
    boolean negative = request.getRevision() < 0;
    return negative && request.getRevision() < store.compactedRevision()
        ? KvError.COMPACTED
        : revisionError(store, request, now);
  }

  /**
   * Executes a range read for which {@link #revisionError} returned null.
   *
   * @param now the revision to read at if the request does not specify one
   */
  public static RangeResponse.Builder read(MvccStore store, RangeRequest request, long now) {
    long at = request.getRevision() > 0 ? request.getRevision() : now;
    store.counters().add(Counter.RANGES, 1);
    var found = new RangeCollector(request);
    store.scan(span(request.getKey(), request.getRangeEnd()), at, found);
    var response = RangeResponse.newBuilder().setCount(found.count);
    if (request.getCountOnly()) {
      return response;
    }
    List<Version> versions = sorted(found.versions, request);
    long limit = request.getLimit();
    if (limit > 0 && versions.size() > limit) {
      versions = versions.subList(0, (int) limit);
      response.setMore(true);
    }
    for (Version version : versions) {
      response.addKvs(keyValue(version, !request.getKeysOnly()));
    }
    return response;
  }

  /** Converts a version to the API's {@code KeyValue} message. */
  public static KeyValue keyValue(Version version, boolean withValue) {
    var kv =
        KeyValue.newBuilder()
            .setKey(UnsafeByteOperations.unsafeWrap(version.key()))
            .setModRevision(version.modRevision());
    ByteString value = version.value();
    if (value == null) {
      return kv.build();
    }
    kv.setCreateRevision(version.createRevision())
        .setVersion(version.count())
        .setLease(version.lease());
    if (withValue) {
      kv.setValue(value);
    }
    return kv.build();
  }

  private static List<Version> sorted(List<Version> versions, RangeRequest request) {
    SortTarget target = request.getSortTarget();
    boolean byKey = target == SortTarget.KEY;
    SortOrder order = request.getSortOrder();
    boolean unknown = order == SortOrder.UNRECOGNIZED;
    if (unknown || (byKey && order != SortOrder.DESCEND)) {
      return versions;
    }
    Comparator<Version> comparator = comparator(target);
    versions.sort(order == SortOrder.DESCEND ? comparator.reversed() : comparator);
    return versions;
  }

  private static Comparator<Version> comparator(SortTarget target) {
    return switch (target) {
      case KEY, UNRECOGNIZED -> (a, b) -> Arrays.compareUnsigned(a.key(), b.key());
      case VERSION -> Comparator.comparingLong(Version::count);
      case CREATE -> Comparator.comparingLong(Version::createRevision);
      case MOD -> Comparator.comparingLong(Version::modRevision);
      case VALUE -> (a, b) -> compare(valueOf(a), valueOf(b));
    };
  }

  /** Compares two values as strings of unsigned bytes. */
  static int compare(ByteString a, ByteString b) {
    int common = Math.min(a.size(), b.size());
    for (int from = 0; from < common; from += COMPARED_BYTES) {
      int to = Math.min(common, from + COMPARED_BYTES);
      int at =
          a.substring(from, to)
              .asReadOnlyByteBuffer()
              .mismatch(b.substring(from, to).asReadOnlyByteBuffer());
      if (at >= 0) {
        return Byte.compareUnsigned(a.byteAt(from + at), b.byteAt(from + at));
      }
    }
    return Integer.compare(a.size(), b.size());
  }

  static ByteString valueOf(Version live) {
    return Objects.requireNonNull(live.value(), "a live version must have a value");
  }

  /**
   * Counts all versions, and collects those that pass the filters and the limit. As in etcd, the
   * limit is applied during the scan only if the request has no filters and no sort order.
   */
  private static final class RangeCollector implements MvccStore.Visitor {

    private final RangeRequest request;
    private final List<Version> versions = new ArrayList<>();
    private final long atMost;
    private long count;

    RangeCollector(RangeRequest request) {
      this.request = request;
      boolean all =
          request.getSortOrder() != SortOrder.NONE
              || request.getMinModRevision() != 0
              || request.getMaxModRevision() != 0
              || request.getMinCreateRevision() != 0
              || request.getMaxCreateRevision() != 0;
      long limit = request.getLimit();
      this.atMost = all || limit <= 0 || limit == Long.MAX_VALUE ? Long.MAX_VALUE : limit + 1;
    }

    @Override
    public boolean visit(Version version) {
      count++;
      if (!request.getCountOnly() && versions.size() < atMost && matchesFilters(version)) {
        versions.add(version);
      }
      return true;
    }

    private boolean matchesFilters(Version v) {
      return within(v.modRevision(), request.getMinModRevision(), request.getMaxModRevision())
          && within(
              v.createRevision(), request.getMinCreateRevision(), request.getMaxCreateRevision());
    }

    private static boolean within(long revision, long min, long max) {
      return (min == 0 || revision >= min) && (max == 0 || revision <= max);
    }
  }
}
