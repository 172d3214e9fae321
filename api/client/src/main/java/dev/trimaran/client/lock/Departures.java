package dev.trimaran.client.lock;

import com.google.protobuf.ByteString;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.KeyChange;
import dev.trimaran.client.session.OwnedKey;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.mvcc.Event;
import java.util.HashSet;
import java.util.Set;

/**
 * Follows the deletions in a short queue. If all keys ahead are deleted before the waiter's own,
 * the waiter was first at that revision, and needs no further read. In a long queue, each release
 * would wake everybody.
 */
final class Departures {
  private Departures() {}

  /**
   * Returns when the key has been marked as first, or when the caller must read the queue again.
   */
  static void await(Store store, ByteString prefix, Contenders.View ahead, OwnedKey key, long nanos)
      throws InterruptedException {
    Set<ByteString> remaining = new HashSet<>();
    ahead.contenders().forEach(other -> remaining.add(other.getKey()));
    var deletions =
        KeyChange.after(ahead.revision(), prefix)
            .setRangeEnd(Requests.endOf(prefix))
            .addFilters(WatchCreateRequest.FilterType.NOPUT);
    KeyChange.await(
        store,
        deletions,
        key.disowned(),
        nanos,
        events -> {
          for (Event event : events) {
            if (!remaining.remove(event.getKv().getKey())) {
              return true; // This may be the waiter's own key.
            }
          }
          if (remaining.isEmpty()) {
            key.markFirst();
          }
          return remaining.isEmpty();
        });
  }
}
