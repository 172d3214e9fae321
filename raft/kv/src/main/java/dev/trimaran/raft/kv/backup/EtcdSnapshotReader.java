package dev.trimaran.raft.kv.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.backup.EtcdSchema.Revision;
import dev.trimaran.raft.kv.bolt.BoltReader;
import dev.trimaran.raft.kv.bolt.MalformedFileException;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * Loads an etcd snapshot, or a copy of etcd's database file {@code member/snap/db}. Compacted
 * history is discarded while the file is read, so only the result must fit into memory.
 */
public final class EtcdSnapshotReader {

  /** Thrown when the snapshot's data is larger than the store's quota. */
  public static final class QuotaExceededException extends IOException {

    private static final long serialVersionUID = 1L;

    QuotaExceededException(long quotaBytes) {
      super("its data exceeds the store's quota of " + quotaBytes + " bytes");
    }
  }

  private static final int BUFFER_BYTES = 1 << 18;

  private record Change(Revision at, KeyValue item) {

    long bytes() {
      return (long) item.getKey().size() + item.getValue().size() + Version.OVERHEAD_BYTES;
    }
  }

  private final KvLimits limits;
  private final RevisionBump revisionBump;
  private final MvccStore store = new MvccStore();
  private final LeaseTable leases = new LeaseTable();

  /**
   * The latest change of each live key in the compacted part of the history. The changes move to
   * the store when that part ends.
   */
  private final Map<ByteString, Change> survivors = new HashMap<>();

  private long survivorBytes;
  private long revision = MvccStore.FIRST_REVISION;
  private long compacted = -1;
  private boolean hasCorruptAlarm;

  private EtcdSnapshotReader(KvLimits limits, RevisionBump revisionBump) {
    this.limits = limits;
    this.revisionBump = revisionBump;
  }

  /**
   * Verifies and loads a snapshot.
   *
   * @param revisionBump how to raise the revision. Any bump also discards the history.
   * @param withAuth false to discard the users and roles, which leaves authentication off
   * @throws UnusableAuthException if the users or roles cannot be loaded
   * @throws MalformedFileException if the file is truncated, corrupt or not etcd's database
   * @throws QuotaExceededException if the data does not fit into the store
   */
  public static LoadedSnapshot load(
      SeekableByteChannel file, KvLimits limits, RevisionBump revisionBump, boolean withAuth)
      throws IOException {
    BoltReader database = new BoltReader(file);
    boolean hasChecksum = verifyChecksum(file);
    try {
      return new EtcdSnapshotReader(limits, revisionBump).load(database, hasChecksum, withAuth);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedFileException("it contains a corrupt record: " + e.getMessage());
    }
  }

  /** Verifies the checksum if the file has one, and returns whether it has. */
  private static boolean verifyChecksum(SeekableByteChannel file) throws IOException {
    long excess = file.size() % EtcdSchema.SECTOR_BYTES;
    if (excess == 0) {
      return false;
    }
    if (excess != EtcdSchema.CHECKSUM_BYTES) {
      throw new MalformedFileException("it is truncated: it does not end with a whole checksum");
    }
    MessageDigest digest = Digests.sha256();
    InputStream in = Channels.newInputStream(file.position(0));
    for (long rest = file.size() - excess; rest > 0; rest -= BUFFER_BYTES) {
      digest.update(in.readNBytes((int) Math.min(rest, BUFFER_BYTES)));
    }
    if (!Arrays.equals(digest.digest(), in.readNBytes(EtcdSchema.CHECKSUM_BYTES))) {
      throw new MalformedFileException("it is corrupt: its SHA-256 checksum does not match");
    }
    return true;
  }

  private LoadedSnapshot load(BoltReader database, boolean hasChecksum, boolean withAuth)
      throws IOException {
    if (!database.hasBucket(EtcdSchema.KEYS) || !database.hasBucket(EtcdSchema.META)) {
      throw new MalformedFileException("it is the bbolt database of another program than etcd");
    }
    database.forEach(EtcdSchema.META, this::readMeta);
    AuthState auth = withAuth ? EtcdAuth.read(database) : AuthState.UNUSED;
    database.forEach(
        EtcdSchema.ALARMS,
        (alarm, value) ->
            hasCorruptAlarm |= AlarmMember.parseFrom(alarm).getAlarm() == AlarmType.CORRUPT);
    database.forEach(EtcdSchema.LEASES, this::readLease);
    database.forEach(EtcdSchema.KEYS, this::readChange);
    storeSurvivors();
    store.scanNewest(newest -> {
      leases.moveKey(newest.key(), 0, newest.lease());
      return true;
    });
    revision = Math.max(revision, compacted);
    long raised = revisionBump.raise(revision);
    store.finishRestore(raised, revisionBump.amount() > 0 ? raised : compacted);
    return new LoadedSnapshot(
        new KvMachine(limits, store, leases, auth), revision, hasChecksum, hasCorruptAlarm);
  }

  private void readMeta(byte[] key, byte[] value) throws IOException {
    switch (new String(key, US_ASCII)) {
      // A scheduled compaction has been acknowledged, and etcd resumes it after a restart.
      case EtcdSchema.FINISHED_COMPACTION, EtcdSchema.SCHEDULED_COMPACTION ->
          compacted = Math.max(compacted, Revision.decode(value).main());
      case EtcdSchema.STORAGE_VERSION -> {
        String version = new String(value, US_ASCII);
        if (!version.isEmpty() && !version.startsWith("3.")) {
          throw new MalformedFileException("its storage version is not that of etcd 3");
        }
      }
      default -> {} // The other keys describe the Raft log of the old cluster.
    }
  }

  private void readLease(byte[] key, byte[] value) throws IOException {
    LeaseTable.Lease lease = EtcdSchema.decodeLease(value);
    if (lease.id() == 0
        || lease.ttlSeconds() < 0
        || lease.remainingSeconds() < 0
        || !Arrays.equals(key, EtcdSchema.leaseKey(lease.id()))) {
      throw new MalformedFileException("it contains a corrupt lease");
    }
    leases.set(lease);
  }

  private void readChange(byte[] key, byte[] value) throws IOException {
    Revision at = Revision.decode(key);
    revision = Math.max(revision, at.main());
    if (value.length == 0) {
      return; // An empty item only records that the revision was raised.
    }
    Change change = new Change(at, KeyValue.parseFrom(value));
    if (change.item().getKey().isEmpty()
        || (!at.isDeletion() && change.item().getModRevision() != at.main())) {
      throw new MalformedFileException("the change at revision " + at.main() + " is corrupt");
    }
    if (revisionBump.amount() > 0 || at.main() <= compacted) {
      compact(change);
    } else {
      storeSurvivors();
      store(change);
    }
    if (store.sizeBytes() + survivorBytes > limits.quotaBytes()) {
      throw new QuotaExceededException(limits.quotaBytes());
    }
  }

  private void compact(Change change) {
    Change replaced = survivors.remove(change.item().getKey());
    if (replaced != null) {
      survivorBytes -= replaced.bytes();
    }
    if (!change.at().isDeletion()) {
      survivors.put(change.item().getKey(), change);
      survivorBytes += change.bytes();
    }
  }

  private void storeSurvivors() {
    // Removing each change as it is copied keeps the data from being in memory twice.
    for (Iterator<Change> each = survivors.values().iterator(); each.hasNext(); each.remove()) {
      store(each.next());
    }
    survivorBytes = 0;
  }

  private void store(Change change) {
    KeyValue item = change.item();
    Revision at = change.at();
    byte[] key = item.getKey().toByteArray();
    if (at.isDeletion()) {
      store.restore(key, null, new long[] {at.main(), at.sub(), 0, 0, 0});
    } else {
      long[] numbers = {
        at.main(), at.sub(), item.getCreateRevision(), item.getVersion(), item.getLease()
      };
      store.restore(key, item.getValue().toByteArray(), numbers);
    }
  }
}
