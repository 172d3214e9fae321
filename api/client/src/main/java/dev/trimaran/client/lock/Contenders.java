package dev.trimaran.client.lock;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest.SortOrder;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the keys directly under a lock's prefix. The prefix can also hold any number of nested
 * keys, such as a namespace or the locks of longer names. A read that finds only those scans the
 * prefix, jumps over each large directory, and remembers it. Later reads leave these directories
 * out, which is always correct, because they contain no contenders. An instance uses one fixed set
 * of ranges.
 */
final class Contenders {
  /** Enough to find a neighbor, unless nested keys lie in between. */
  private static final int READ_LIMIT = 8;

  private static final int MIN_SCAN_PAGE = 32;
  private static final int MAX_SCAN_PAGE = 1024;
  private static final int MAX_SKIPPED_DIRECTORIES = 32;
  private static final int MAX_REMEMBERED_LOCKS = 1024;

  /**
   * The first contenders in the requested order, as of a revision.
   *
   * @param isComplete whether these are all contenders, and the read has met no nested key
   */
  record View(List<KeyValue> contenders, long revision, boolean isComplete) {
    View(List<KeyValue> contenders, long revision) {
      this(contenders, revision, false);
    }
  }

  private final Store store;
  private final ByteString prefix;
  private final Map<ByteString, List<ByteString>> largeDirectories;
  private final List<RangeRequest> ranges = new ArrayList<>();

  /**
   * Takes the client's memory of the large directories under each prefix, in the order of their
   * keys.
   */
  Contenders(Store store, ByteString prefix, Map<ByteString, List<ByteString>> largeDirectories) {
    this.store = store;
    this.prefix = prefix;
    this.largeDirectories = largeDirectories;
    ByteString start = prefix;
    for (ByteString directory : largeDirectories.getOrDefault(prefix, List.of())) {
      ranges.add(RangeRequest.newBuilder().setKey(start).setRangeEnd(directory).build());
      start = Requests.endOf(directory);
    }
    ranges.add(RangeRequest.newBuilder().setKey(start).setRangeEnd(Requests.endOf(prefix)).build());
  }

  /** Returns comparisons that hold only if there is no contender. */
  List<Compare> areAbsent() {
    return ranges.stream()
        .map(range ->
            Requests.createdAt(range.getKey(), 0).toBuilder()
                .setRangeEnd(range.getRangeEnd())
                .build())
        .toList();
  }

  /** Returns the first operations of a transaction whose response goes to {@link #newestIn}. */
  List<RequestOp> readNewest() {
    return reads(SortOrder.DESCEND, 0);
  }

  /** Returns the newest contender, if any, or empty if nested keys may hide it. */
  Optional<View> newestIn(TxnResponse reply) {
    return merge(responses(reply), reply.getHeader().getRevision(), SortOrder.DESCEND, 1);
  }

  private List<RequestOp> reads(SortOrder order, long maxToken) {
    List<RequestOp> reads = new ArrayList<>();
    for (RangeRequest range : ranges) {
      var read =
          range.toBuilder()
              .setSortTarget(RangeRequest.SortTarget.CREATE)
              .setSortOrder(order)
              .setMaxCreateRevision(maxToken)
              .setKeysOnly(true)
              .setLimit(READ_LIMIT);
      reads.add(RequestOp.newBuilder().setRequestRange(read).build());
    }
    return reads;
  }

  private List<RangeResponse> responses(TxnResponse reply) {
    List<RangeResponse> responses = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i++) {
      responses.add(reply.getResponses(i).getResponseRange());
    }
    return responses;
  }

  /**
   * Reads the keys of at least the first {@code count} contenders. A {@code maxToken} of 0 means no
   * limit.
   */
  View read(SortOrder order, long maxToken, int count) {
    List<RequestOp> reads = reads(order, maxToken);
    Optional<View> quick;
    if (reads.size() == 1) {
      RangeResponse reply = store.range(reads.getFirst().getRequestRange());
      quick = merge(List.of(reply), reply.getHeader().getRevision(), order, count);
    } else {
      TxnResponse reply =
          store.read(client -> client.txn(TxnRequest.newBuilder().addAllSuccess(reads).build()));
      quick = merge(responses(reply), reply.getHeader().getRevision(), order, count);
    }
    if (quick.isPresent()) {
      return quick.get();
    }
    try {
      View all = scan();
      return new View(
          first(
              all.contenders.stream()
                  .filter(key -> maxToken == 0 || key.getCreateRevision() <= maxToken),
              order,
              count),
          all.revision);
    } catch (TrimaranException e) {
      if (!Store.is(e, EtcdError.COMPACTED)) {
        throw e;
      }
      return read(order, maxToken, count);
    }
  }

  private Optional<View> merge(
      List<RangeResponse> replies, long revision, SortOrder order, int count) {
    RangeResponse only = replies.getFirst();
    boolean isComplete = replies.size() == 1 && !only.getMore();
    for (KeyValue key : only.getKvsList()) {
      isComplete &= directoryOf(key).isEmpty();
    }
    if (isComplete) {
      return Optional.of(new View(only.getKvsList(), revision, true));
    }
    return replies.stream().anyMatch(reply -> reply.getMore() && direct(reply).count() < count)
        ? Optional.empty()
        : Optional.of(
            new View(first(replies.stream().flatMap(this::direct), order, count), revision));
  }

  private static List<KeyValue> first(Stream<KeyValue> keys, SortOrder order, int count) {
    Comparator<KeyValue> oldestFirst = Comparator.comparingLong(KeyValue::getCreateRevision);
    return keys.sorted(order == SortOrder.ASCEND ? oldestFirst : oldestFirst.reversed())
        .limit(count)
        .toList();
  }

  private View scan() {
    List<KeyValue> found = new ArrayList<>();
    Set<ByteString> seen = new LinkedHashSet<>();
    Set<ByteString> large = new LinkedHashSet<>();
    var request =
        RangeRequest.newBuilder()
            .setKey(prefix)
            .setRangeEnd(Requests.endOf(prefix))
            .setKeysOnly(true)
            .setLimit(MIN_SCAN_PAGE);
    while (true) {
      RangeResponse page = store.range(request.build());
      if (request.getRevision() == 0) {
        request.setRevision(page.getHeader().getRevision());
      }
      direct(page).forEach(found::add);
      page.getKvsList().forEach(key -> directoryOf(key).ifPresent(seen::add));
      if (!page.getMore()) {
        break;
      }
      KeyValue last = page.getKvsList().getLast();
      Optional<ByteString> directory = directoryOf(last);
      directory.ifPresent(large::add);
      boolean isDeep =
          directory.isPresent()
              && directory.equals(directoryOf(page.getKvs(page.getKvsCount() / 2)));
      request
          .setKey(
              directory
                  .map(Requests::endOf)
                  .orElse(last.getKey().concat(ByteString.copyFrom(new byte[1]))))
          .setLimit(isDeep ? MIN_SCAN_PAGE : Math.min(MAX_SCAN_PAGE, 2 * request.getLimit()));
    }
    if (largeDirectories.size() >= MAX_REMEMBERED_LOCKS) {
      largeDirectories.clear();
    }
    largeDirectories.put(
        prefix,
        (seen.size() <= MAX_SKIPPED_DIRECTORIES ? seen : large)
            .stream().limit(MAX_SKIPPED_DIRECTORIES).toList());
    return new View(found, request.getRevision());
  }

  private Stream<KeyValue> direct(RangeResponse reply) {
    return reply.getKvsList().stream().filter(key -> directoryOf(key).isEmpty());
  }

  /** Returns {@code a/b/} for the key {@code a/b/c} under the prefix {@code a/}. */
  private Optional<ByteString> directoryOf(KeyValue entry) {
    ByteString key = entry.getKey();
    for (int i = prefix.size(); i < key.size(); i++) {
      if (key.byteAt(i) == '/') {
        return Optional.of(key.substring(0, i + 1));
      }
    }
    return Optional.empty();
  }
}
