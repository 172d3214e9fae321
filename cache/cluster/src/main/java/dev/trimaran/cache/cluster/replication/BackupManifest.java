package dev.trimaran.cache.cluster.replication;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.Arguments;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the complete replicas in files that were written by another cluster, the <em>source
 * cluster</em>. Shards are numbered as in the source cluster. The manifest is built from the
 * records at the start of each snapshot, which every release has written.
 */
public final class BackupManifest {

  /** The value of {@link #version} for a shard without a complete replica. */
  public static final long MISSING = 0;

  /** Set in the otherwise unused shard field of a CLUSTER record during a restore. */
  static final int RESTORING = 1;

  private final long clusterId;
  private final long takenMs;
  private final long[] last;
  private final BitSet complete = new BitSet();

  /** Creates a manifest without any replicas. */
  public BackupManifest(long clusterId, int shards, long takenMs) {
    Checks.argument(clusterId != 0 && shards > 0, "a backup must identify its cluster");
    this.clusterId = clusterId;
    this.takenMs = takenMs;
    last = new long[shards];
  }

  /**
   * Returns the manifest that results from reading one more stored record.
   *
   * @param manifest the result for the previous record, which may be modified; null at the start
   * @param timeMs the time at which the record was written
   * @return null as long as no record has identified a cluster
   */
  public static @Nullable BackupManifest after(
      @Nullable BackupManifest manifest, WireReader record, long timeMs) {
    WireReader in = reread(record);
    RecordKind kind = RecordKind.read(in);
    int shard = in.small();
    if (kind == RecordKind.CLUSTER) {
      long id = in.fixed();
      int shards = in.small();
      if (manifest != null && manifest.clusterId == id) {
        return manifest.shards() < shards ? manifest.divided(shards) : manifest;
      }
      return id == 0
          ? manifest
          : new BackupManifest(id, shards, in.hasMore() ? in.fixed() : timeMs);
    }
    if (manifest != null) {
      manifest.track(kind, shard, in);
    }
    return manifest;
  }

  /** Returns the manifest after the source cluster has been sharded. */
  private BackupManifest divided(int shards) {
    BackupManifest next = new BackupManifest(clusterId, shards, takenMs);
    Arrays.fill(next.last, last[0]);
    next.complete.set(0, shards, complete.get(0));
    return next;
  }

  private void track(RecordKind kind, int shard, WireReader in) {
    if (kind == RecordKind.END) {
      complete.set(shard);
    } else if (kind == RecordKind.BEGIN || kind == RecordKind.DROP) {
      complete.clear(shard);
      last[shard] = kind == RecordKind.BEGIN ? in.fixed() : 0;
    } else if (kind == RecordKind.UNIT) {
      in.fixed();
      last[shard] = in.fixed();
    }
  }

  static WireReader reread(WireReader record) {
    return new WireReader(record.array(), record.offset(), record.length());
  }

  /** Returns the shard of a snapshot record that holds data, or -1 for any other record. */
  public static int dataShard(WireReader record) {
    WireReader in = reread(record);
    RecordKind kind = RecordKind.read(in);
    boolean isHeader =
        kind == RecordKind.CLUSTER || kind == RecordKind.BEGIN || kind == RecordKind.END;
    return isHeader ? -1 : in.small();
  }

  /** Returns whether a record shows that its file was written during an unfinished restore. */
  public static boolean marksRestore(WireReader record) {
    WireReader in = reread(record);
    return RecordKind.read(in) == RecordKind.CLUSTER && in.small() == RESTORING;
  }

  /** Returns the stored request that holds a record. */
  public static Arguments request(Wire record) {
    Wire encoded = new Wire();
    StoredRecords.write(record.array(), 0, record.length(), encoded);
    Arguments request = new Arguments();
    new WireReader(encoded.copy()).request(request);
    return request;
  }

  public long clusterId() {
    return clusterId;
  }

  public int shards() {
    return last.length;
  }

  /** Returns when the snapshot was taken, in milliseconds since the epoch. */
  public long takenMs() {
    return takenMs;
  }

  /**
   * Returns the version of the last write in a complete replica, or {@link #MISSING}. Of two
   * replicas, the one with the higher version is newer, and equal versions mean equal data.
   */
  public long version(int shard) {
    return complete.get(shard) ? Math.max(last[shard], ReplicaStore.OWN_DATA) : MISSING;
  }

  /** Returns {@link #version} for each shard. */
  public List<Long> versions() {
    return IntStream.range(0, shards()).mapToObj(this::version).toList();
  }

  /** Returns the shards without a complete replica. */
  public List<Integer> missing() {
    return IntStream.range(0, shards()).filter(shard -> !complete.get(shard)).boxed().toList();
  }

  /** Adds a complete replica. */
  public void add(int shard, long version) {
    complete.set(shard);
    last[shard] = version;
  }

  /** Writes the records from which {@link #after} rebuilds this manifest. */
  public void writeTo(Consumer<Wire> records) {
    Wire out = new Wire();
    records.accept(
        out.number(RecordKind.CLUSTER.code())
            .number(0)
            .fixed(clusterId)
            .number(shards())
            .fixed(takenMs));
    complete.stream()
        .forEach(shard -> {
          records.accept(
              out.clear().number(RecordKind.BEGIN.code()).number(shard).fixed(last[shard]));
          records.accept(out.clear().number(RecordKind.END.code()).number(shard));
        });
  }
}
