package dev.trimaran.chaos.process.verdict;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.verdict.Readback.StoredValue;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys and values stored on one server. They are fetched directly from that server with a
 * linearizable read, which forces the server to catch up with the leader before it responds.
 *
 * @param revision the store revision at which all keys were read
 * @param held the state of each key
 */
public record Replica(String server, long revision, Map<String, StoredValue> held) {

  private static final int PAGE_SIZE = 2_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  public Replica {
    held = Map.copyOf(held);
  }

  /** Reads all keys that start with {@code prefix}. */
  public static Replica read(Node node, String prefix) {
    Map<String, StoredValue> held = new HashMap<>();
    KvClientConfig config =
        KvClientConfig.of(List.of(node.member().endpoint())).withTimeout(TIMEOUT);
    try (KvClient client = node.connector().keyValue(config)) {
      ByteString end = end(prefix);
      ByteString from = KvClient.bytes(prefix);
      long revision = 0;
      boolean more = true;
      while (more) {
        RangeResponse page =
            KvClient.join(
                client.range(
                    RangeRequest.newBuilder()
                        .setKey(from)
                        .setRangeEnd(end)
                        .setLimit(PAGE_SIZE)
                        .setRevision(revision)
                        .build()));
        if (revision == 0) {
          revision = page.getHeader().getRevision();
        }
        for (KeyValue pair : page.getKvsList()) {
          held.put(
              pair.getKey().toStringUtf8(),
              new StoredValue(
                  pair.getValue().toStringUtf8(), pair.getModRevision(), pair.getVersion()));
          from = pair.getKey().concat(ByteString.copyFrom(new byte[1]));
        }
        more = page.getMore();
      }
      return new Replica(node.name(), revision, held);
    }
  }

  /** Returns the first key after all keys that start with {@code prefix}. */
  private static ByteString end(String prefix) {
    byte[] bytes = KvClient.bytes(prefix).toByteArray();
    bytes[bytes.length - 1]++;
    return ByteString.copyFrom(bytes);
  }
}
