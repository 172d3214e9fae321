package dev.trimaran.operations.connection.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * One version of a key, which identifies the history of a key-value store. A recreated cluster has
 * its old ID and eventually reaches its old revision, but it does not have the same versions.
 *
 * @param revision a revision at which the key had this version
 * @param checksum covers the version's value, revisions and lease
 */
public record KeyWitness(ByteString key, long revision, long checksum) {

  public static KeyWitness of(KeyValue entry, long revision) {
    CRC32C crc = new CRC32C();
    crc.update(entry.toByteArray());
    return new KeyWitness(entry.getKey(), revision, crc.getValue());
  }

  /** Reads the result of {@link #text}. Any other text stands for no witness. */
  public static Optional<KeyWitness> parse(String text) {
    if (!text.matches("\\d{1,18}:\\d{1,10}:(?:\\p{XDigit}{2})++")) {
      return Optional.empty();
    }
    String[] fields = text.split(":", -1);
    return Optional.of(
        new KeyWitness(
            ByteString.fromHex(fields[2]), Long.parseLong(fields[0]), Long.parseLong(fields[1])));
  }

  public String text() {
    return revision + ":" + checksum + ":" + HexFormat.of().formatHex(key.toByteArray());
  }

  /**
   * Returns whether a store that has reached {@link #revision} certainly has another history. After
   * a compaction, a key that has been deleted or rewritten proves nothing.
   *
   * @param store runs a read, and returns empty if the revision has been compacted
   */
  public boolean isContradictedBy(Function<RangeRequest, Optional<RangeResponse>> store) {
    RangeRequest latest = RangeRequest.newBuilder().setKey(key).build();
    return store
        .apply(latest.toBuilder().setRevision(revision).build())
        .map(past -> past.getKvsList().stream().noneMatch(this::matches))
        .orElseGet(() ->
            store.apply(latest).orElseThrow().getKvsList().stream()
                .anyMatch(entry -> entry.getModRevision() <= revision && !matches(entry)));
  }

  private boolean matches(KeyValue entry) {
    return equals(of(entry, revision));
  }
}
