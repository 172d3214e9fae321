package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * The keys and leases of the key-value store. A restore writes only the differences, under these
 * rules:
 *
 * <ol>
 *   <li>An unchanged key is not written, so a leader keeps its place and its fencing token.
 *   <li>A contender's key in a lock or an election is never created again, because no client would
 *       release it.
 *   <li>A key with which a session has replaced a captured key remains. Its client has campaigned
 *       or registered again, and would not do so a third time if the old lease took the key back.
 * </ol>
 *
 * @param leases the granted TTL of each lease, in seconds
 * @param administration the names of the users and roles, and the alarms
 */
record KeyValueData(
    KeyValueServers servers,
    Map<ByteString, KeyValue> keys,
    Map<Long, Long> leases,
    List<?> administration)
    implements Snapshot {

  /** A contender, regardless of its lease. */
  private record Contender(String name, ByteString value) {

    /** In etcd's layout, the last part of a contender's key starts with the ID of its lease. */
    static Optional<Contender> of(KeyValue entry) {
      String key = entry.getKey().toStringUtf8();
      int end = key.lastIndexOf('/') + 1;
      return entry.getLease() != 0
              && key.substring(end).matches(Long.toHexString(entry.getLease()) + "(-\\d+(@.*)?)?")
          ? Optional.of(new Contender(key.substring(0, end), entry.getValue()))
          : Optional.empty();
    }
  }

  @Override
  public void restore(Deadline deadline) {
    servers.restore(deadline, this);
  }

  @Override
  public Snapshot withChanges(Snapshot before, Snapshot after) {
    var earlier = (KeyValueData) before;
    var later = (KeyValueData) after;
    return new KeyValueData(
        servers,
        Snapshot.merge(keys, earlier.keys, later.keys, KeyValueData::put),
        Snapshot.merge(leases, earlier.leases, later.leases, Function.identity()),
        earlier.administration.equals(later.administration)
            ? administration
            : later.administration);
  }

  /** Returns the writes that turn the current keys into the captured keys. */
  List<RequestOp> writesOver(KeyValueData current, LongPredicate isSession) {
    List<RequestOp> puts = new ArrayList<>();
    List<Contender> departed = new ArrayList<>();
    for (KeyValue entry : inCreationOrder()) {
      KeyValue found = current.keys.get(entry.getKey());
      Optional<Contender> contender = Contender.of(entry);
      if (found == null && contender.isPresent()) {
        // Without a value, this is a lock, whose next holder may be the previous test.
        contender.filter(each -> !each.value.isEmpty()).ifPresent(departed::add);
        continue;
      }
      boolean hasMoved =
          found != null
              && isSession.test(entry.getLease())
              && isSession.test(found.getLease())
              && found.getValue().equals(entry.getValue());
      boolean hasLease = entry.getLease() == 0 || leases.containsKey(entry.getLease());
      if (hasLease && !hasMoved && (found == null || !put(found).equals(put(entry)))) {
        puts.add(put(entry));
      }
    }
    List<RequestOp> writes = new ArrayList<>();
    for (KeyValue found : current.inCreationOrder()) {
      if (!keys.containsKey(found.getKey())
          && !(isSession.test(found.getLease())
              && Contender.of(found).filter(departed::remove).isPresent())) {
        var delete = DeleteRangeRequest.newBuilder().setKey(found.getKey());
        writes.add(RequestOp.newBuilder().setRequestDeleteRange(delete).build());
      }
    }
    writes.addAll(puts);
    return writes;
  }

  private List<KeyValue> inCreationOrder() {
    return keys.values().stream()
        .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
        .toList();
  }

  private static RequestOp put(KeyValue entry) {
    var put =
        PutRequest.newBuilder()
            .setKey(entry.getKey())
            .setValue(entry.getValue())
            .setLease(entry.getLease());
    return RequestOp.newBuilder().setRequestPut(put).build();
  }
}
