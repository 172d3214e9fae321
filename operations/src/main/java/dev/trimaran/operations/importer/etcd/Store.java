package dev.trimaran.operations.importer.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.operations.connection.kv.KvConnection;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseStatus;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A connection to the source or the target, which retries requests and explains failures. */
final class Store implements AutoCloseable {

  /** The lowest key. As the end of a range, it means that the range has no upper limit. */
  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** The maximum size of a page with more than one key. */
  static final int MAX_PAGE_BYTES = 4 << 20;

  /** The maximum size of any other response, such as the events that a watch sends at once. */
  static final int MAX_RESPONSE_BYTES = 32 << 20;

  private final KvClient client;
  private final KvClient pageClient;
  private final Function<KvException, TrimaranException> errors;
  private final ImportJob job;

  /** The IDs of the clusters that have responded. Each connection fails over independently. */
  private final Set<Long> clusters = ConcurrentHashMap.newKeySet();

  private Store(
      ServiceConfig config, ImportJob job, Function<KvException, TrimaranException> errors) {
    client = connect(config, MAX_RESPONSE_BYTES);
    pageClient = connect(config, MAX_PAGE_BYTES);
    this.errors = errors;
    this.job = job;
  }

  private static KvClient connect(ServiceConfig config, int maxBytes) {
    List<String> nodes = config.addresses();
    Duration attempt = config.timeout().dividedBy(nodes.size());
    return ClientConfigs.kvClient(
        new KvClientConfig(
            nodes, KvClientConfig.Choice.STICKY, config.timeout(), attempt, maxBytes, false),
        config.credentials());
  }

  static Store source(ImportJob job) {
    var source = new KvConnection(job.source().config());
    return new Store(source.config(), job, e -> job.source().explain(source.error(e), e));
  }

  static Store target(ImportJob job) {
    var target = new KvConnection(job.target().config().get());
    return new Store(target.config(), job, e -> targetError(target, e));
  }

  private static TrimaranException targetError(KvConnection target, KvException failure) {
    if (EtcdError.NO_SPACE.matches(failure)) {
      return TrimaranException.failed(
          "TARGET_FULL",
          "the target is full: " + failure.text(),
          "raise the target's --quota-bytes or its heap, or free disk space; then run"
              + " 'etcdctl alarm disarm' for the target, and run the same command again");
    }
    TrimaranException error = target.error(failure);
    error = error.withMessage("the target: " + error.message());
    return EtcdError.TOO_MANY_REQUESTS.matches(failure) ? error.asTransient() : error;
  }

  /** Runs requests without retrying them. */
  <T> T once(Function<KvClient, T> work) {
    try {
      return work.apply(client);
    } catch (KvException e) {
      throw errors.apply(e);
    }
  }

  /** Runs idempotent requests, and repeats them after a transient failure. */
  <T> T retrying(Function<KvClient, T> work) {
    return job.retrying(() -> once(work));
  }

  /** Returns the header of a linearizable read, which has the cluster's ID and latest revision. */
  ResponseHeader header(KvClient client) {
    var request = RangeRequest.newBuilder().setKey(ZERO).setCountOnly(true);
    ResponseHeader header = KvClient.join(client.range(request.build())).getHeader();
    noteCluster(header);
    return header;
  }

  void noteCluster(ResponseHeader header) {
    clusters.add(header.getClusterId());
  }

  boolean hasSeveralClusters() {
    return clusters.size() > 1;
  }

  long revision() {
    return retrying(this::header).getRevision();
  }

  long keyCount() {
    var request =
        RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setCountOnly(true).build();
    return retrying(kv -> KvClient.join(kv.range(request))).getCount();
  }

  /** Reads a page, or returns empty if it has several keys and exceeds {@link #MAX_PAGE_BYTES}. */
  Optional<RangeResponse> page(RangeRequest request) {
    return retrying(kv -> {
      try {
        RangeResponse page =
            KvClient.join((request.getLimit() == 1 ? kv : pageClient).range(request));
        noteCluster(page.getHeader());
        return Optional.of(page);
      } catch (KvException e) {
        if (EtcdError.TOO_LARGE.matches(e) && request.getLimit() > 1) {
          return Optional.empty();
        }
        throw unlessCompacted(e);
      }
    });
  }

  /** Reads one key, or returns empty if the request's revision has been compacted. */
  Optional<RangeResponse> readUnlessCompacted(RangeRequest request) {
    try {
      return page(request.toBuilder().setLimit(1).build());
    } catch (OutOfSyncException _) {
      return Optional.empty();
    }
  }

  /** Reads the keys that exist, in as few requests as the limits on their size allow. */
  void read(List<ByteString> keys, Consumer<KeyValue> found) {
    var request = TxnRequest.newBuilder();
    keys.forEach(key -> request.addSuccessBuilder().getRequestRangeBuilder().setKey(key));
    boolean fits =
        retrying(kv -> {
          try {
            KvClient.join((keys.size() == 1 ? kv : pageClient).txn(request.build()))
                .getResponsesList()
                .forEach(response -> response.getResponseRange().getKvsList().forEach(found));
            return true;
          } catch (KvException e) {
            if (EtcdError.TOO_LARGE.matches(e) || EtcdError.TOO_MANY_OPERATIONS.matches(e)) {
              return false;
            }
            throw e;
          }
        });
    // A key that is too large for a read is also too large for a write.
    if (!fits && keys.size() > 1) {
      read(keys.subList(0, keys.size() / 2), found);
      read(keys.subList(keys.size() / 2, keys.size()), found);
    }
  }

  /** Returns the failure, or an {@link OutOfSyncException} if the failure is a compaction. */
  static RuntimeException unlessCompacted(KvException failure) {
    return EtcdError.COMPACTED.matches(failure)
        ? new OutOfSyncException("the source has compacted a revision that the import needs")
        : failure;
  }

  Set<Long> leases() {
    return retrying(kv -> KvClient.join(kv.leases())).getLeasesList().stream()
        .map(LeaseStatus::getID)
        .collect(Collectors.toSet());
  }

  /** Returns the TTL with which a lease was granted, in seconds, or 0 if it does not exist. */
  long grantedTtl(long lease) {
    var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
    return retrying(kv -> KvClient.join(kv.leaseTimeToLive(request))).getGrantedTTL();
  }

  /** Grants a lease, and returns false if the lease already exists. */
  boolean grant(long lease, long ttlSeconds) {
    var request = LeaseGrantRequest.newBuilder().setID(lease).setTTL(ttlSeconds).build();
    return succeeds(kv -> kv.leaseGrant(request), EtcdError.LEASE_EXISTS);
  }

  /** Revokes a lease if it exists. */
  void revoke(long lease) {
    var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
    succeeds(kv -> kv.leaseRevoke(request), EtcdError.LEASE_NOT_FOUND);
  }

  /** Sends a request, and returns false if it fails with the expected error. */
  private boolean succeeds(Function<KvClient, CompletableFuture<?>> request, EtcdError expected) {
    return retrying(kv -> {
      try {
        KvClient.join(request.apply(kv));
        return true;
      } catch (KvException e) {
        if (expected.matches(e)) {
          return false;
        }
        throw e;
      }
    });
  }

  @Override
  public void close() {
    client.close();
    pageClient.close();
  }
}
