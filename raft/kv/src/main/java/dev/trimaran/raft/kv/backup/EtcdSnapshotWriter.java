package dev.trimaran.raft.kv.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.backup.EtcdSchema.Revision;
import dev.trimaran.raft.kv.bolt.BoltWriter;
import dev.trimaran.raft.kv.bolt.BoltWriter.Item;
import dev.trimaran.raft.kv.lease.LeaseTable.Lease;
import dev.trimaran.raft.kv.machine.StoreCapture;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/** Writes a capture of the store as an etcd snapshot. */
public final class EtcdSnapshotWriter {

  private final BoltWriter database;

  public EtcdSnapshotWriter(StoreCapture capture) {
    Map<String, List<Item>> buckets = new HashMap<>();
    EtcdSchema.BUCKETS.forEach(name -> buckets.put(name, List.of()));
    buckets.put(EtcdSchema.KEYS, new Changes(capture));
    buckets.put(EtcdSchema.LEASES, leases(capture.leases()));
    buckets.put(EtcdSchema.META, meta(capture.compactedRevision()));
    buckets.putAll(EtcdAuth.buckets(capture.auth()));
    database = new BoltWriter(buckets);
  }

  /** Returns the length of the database, without the checksum that follows it. */
  public long databaseBytes() {
    return database.sizeBytes();
  }

  /** Writes the database, and returns the checksum that must follow it in a snapshot file. */
  public byte[] writeDatabase(OutputStream out) throws IOException {
    var hashing = new DigestOutputStream(out, Digests.sha256());
    database.writeTo(hashing);
    return hashing.getMessageDigest().digest();
  }

  private static List<Item> leases(List<Lease> leases) {
    return leases.stream()
        .sorted(Comparator.comparing(Lease::id, Long::compareUnsigned))
        .map(lease -> Item.of(EtcdSchema.leaseKey(lease.id()), EtcdSchema.encode(lease)))
        .toList();
  }

  private static List<Item> meta(long compacted) {
    if (compacted < 0) {
      return List.of();
    }
    byte[] revision = new Revision(compacted, 0, false).encode();
    return List.of(
        Item.of(EtcdSchema.FINISHED_COMPACTION.getBytes(US_ASCII), revision),
        Item.of(EtcdSchema.SCHEDULED_COMPACTION.getBytes(US_ASCII), revision));
  }

  /**
   * The {@code key} bucket, whose items are encoded on demand.
   *
   * <p>etcd's tools take a snapshot's revision from the last item. If compaction has removed the
   * last change, the bucket therefore ends with an empty item at the current revision. {@code
   * etcdutl snapshot restore --bump-revision} adds the same kind of item.
   */
  private static final class Changes extends AbstractList<Item> implements RandomAccess {

    private final List<Version> versions;
    private final long revision;
    private final int size;

    Changes(StoreCapture capture) {
      versions = capture.versions();
      revision = capture.revision();
      long last = versions.isEmpty() ? MvccStore.FIRST_REVISION : versions.getLast().modRevision();
      size = versions.size() + (last < revision ? 1 : 0);
    }

    @Override
    public Item get(int index) {
      return index < versions.size()
          ? new Change(versions.get(index))
          : Item.of(new Revision(revision, 0, false).encode(), new byte[0]);
    }

    @Override
    public int size() {
      return size;
    }
  }

  private record Change(Version version) implements Item {

    @Override
    public byte[] key() {
      return new Revision(version.modRevision(), version.sub(), version.isTombstone()).encode();
    }

    @Override
    public byte[] value() {
      return message().toByteArray();
    }

    @Override
    public int valueBytes() {
      return message().getSerializedSize();
    }

    private KeyValue message() {
      var message = KeyValue.newBuilder().setKey(UnsafeByteOperations.unsafeWrap(version.key()));
      ByteString value = version.value();
      if (value != null) {
        message
            .setCreateRevision(version.createRevision())
            .setModRevision(version.modRevision())
            .setVersion(version.count())
            .setValue(value)
            .setLease(version.lease());
      }
      return message.build();
    }
  }
}
