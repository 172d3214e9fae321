package dev.trimaran.raft.kv.txn;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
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
   * @return a {@code RangeResponse}, or a {@link LazyMessage} in its place
   */
  public static Message read(MvccStore store, RangeRequest request, long now, ResultBudget budget) {
    long at = request.getRevision() > 0 ? request.getRevision() : now;
    store.counters().add(Counter.RANGES, 1);
    var found = new RangeCollector(request, budget);
    store.scan(span(request.getKey(), request.getRangeEnd()), at, found);
    var response = RangeResponse.newBuilder().setCount(found.count);
    if (request.getCountOnly() || budget.isExceeded()) {
      return response.build();
    }
    List<Version> versions = sorted(found.versions, request);
    long limit = request.getLimit();
    if (limit > 0 && versions.size() > limit) {
      versions = versions.subList(0, (int) limit);
      response.setMore(true);
    }
    List<KeyValue> kvs = budget.keyValues(versions, !request.getKeysOnly());
    return kvs.size() <= LazyMessage.MAX_EAGER_ITEMS
        ? response.addAllKvs(kvs).build()
        : LazyMessage.with(response.build(), RangeResponse.KVS_FIELD_NUMBER, kvs);
  }

  /** Returns the size of {@link #keyValue} as a field of another message. */
  public static int encodedBytes(Version version, boolean withValue) {
    return fieldBytes(
        fieldBytes(version.key().length)
            + fieldBytes(withValue ? version.valueBytes() : 0)
            + numberBytes(version.modRevision())
            + numberBytes(version.createRevision())
            + numberBytes(version.count())
            + numberBytes(version.lease()));
  }

  private static int fieldBytes(int length) {
    return numberBytes(length) + length;
  }

  private static int numberBytes(long number) {
    return number == 0 ? 0 : 1 + CodedOutputStream.computeInt64SizeNoTag(number);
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

    /** The minimum number of versions beyond the limit that are discarded together. */
    private static final int MIN_SURPLUS = 32;

    private final RangeRequest request;
    private final List<Version> versions = new ArrayList<>();
    private final long atMost;
    private final ResultBudget budget;
    private int chargedVersions;
    private long count;

    RangeCollector(RangeRequest request, ResultBudget budget) {
      this.budget = budget;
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
        collect(version);
      }
      return !budget.isExceeded();
    }

    /** The sort is stable, so discarding the surplus early does not change the result. */
    private void collect(Version version) {
      versions.add(version);
      if (versions.size() > chargedVersions) {
        chargedVersions++;
        budget.addHeap(LazyMessage.REFERENCE_BYTES);
      }
      long limit = request.getLimit();
      if (limit > 0 && (versions.size() - MIN_SURPLUS) / 2 > limit) {
        sorted(versions, request).subList((int) limit + 1, versions.size()).clear();
      }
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
