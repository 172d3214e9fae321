package dev.trimaran.cli;

import static dev.trimaran.raft.client.KvClient.bytes;
import static dev.trimaran.raft.client.KvClient.join;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Writes and reads test data through etcd's API. */
final class KvFixtures {

  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private KvFixtures() {}

  static void delete(KvClient store, String key) {
    join(store.delete(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build()));
  }

  /** Discards the whole history. */
  static void compact(KvClient store) {
    long revision = join(store.get("any")).getHeader().getRevision();
    join(store.compact(CompactionRequest.newBuilder().setRevision(revision).build()));
  }

  static String key(String prefix, int number) {
    return String.format(Locale.ROOT, "%s-%06d", prefix, number);
  }

  static void fill(KvClient store, String prefix, int count) {
    for (int first = 0; first < count; first += 128) {
      var transaction = TxnRequest.newBuilder();
      for (int i = first; i < Math.min(count, first + 128); i++) {
        var put = transaction.addSuccessBuilder().getRequestPutBuilder();
        put.setKey(bytes(key(prefix, i))).setValue(bytes("value-" + i));
      }
      join(store.txn(transaction.build()));
    }
  }

  static void put(KvClient store, ByteString key, ByteString value, long lease) {
    join(store.put(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease).build()));
  }

  static void grant(KvClient store, long lease, long ttl) {
    join(store.leaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(ttl).build()));
  }

  static void revoke(KvClient store, long lease) {
    join(store.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
  }

  static Map<ByteString, List<Object>> contents(KvClient store) {
    return join(store.range(RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build()))
        .getKvsList()
        .stream()
        .collect(
            Collectors.toMap(
                KeyValue::getKey, entry -> List.of(entry.getValue(), entry.getLease())));
  }

  /** Returns the granted TTL of each lease. */
  static Map<Long, Long> leases(KvClient store) {
    return join(store.leases()).getLeasesList().stream()
        .map(lease -> LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).build())
        .map(request -> join(store.leaseTimeToLive(request)))
        .collect(Collectors.toMap(lease -> lease.getID(), lease -> lease.getGrantedTTL()));
  }

  /** Watches a key from the first revision. The watch ends when the client is closed. */
  static CompletableFuture<Event> awaitEvent(KvClient store, String key, Event.EventType type) {
    var seen = new CompletableFuture<Event>();
    join(store.get(key));
    store.watch(
        WatchCreateRequest.newBuilder().setKey(bytes(key)).setStartRevision(1).build(),
        new WatchListener() {
          @Override
          public void response(WatchResponse response) {
            response.getEventsList().stream()
                .filter(event -> event.getType() == type)
                .forEach(seen::complete);
          }

          @Override
          public void ended(KvException reason) {
            seen.completeExceptionally(reason);
          }
        });
    return seen.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
