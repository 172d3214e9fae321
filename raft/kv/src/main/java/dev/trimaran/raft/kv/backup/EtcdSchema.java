package dev.trimaran.raft.kv.backup;

import com.google.protobuf.UnknownFieldSet;
import dev.trimaran.raft.kv.bolt.MalformedFileException;
import dev.trimaran.raft.kv.lease.LeaseTable.Lease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The names and encodings in etcd's database, which are the same in etcd 3.4 to 3.6. */
final class EtcdSchema {

  static final String KEYS = "key";
  static final String LEASES = "lease";
  static final String META = "meta";
  static final String ALARMS = "alarm";
  static final String AUTH = "auth";
  static final String USERS = "authUsers";
  static final String ROLES = "authRoles";

  /** The buckets that etcd 3.5 creates. Its tools fail if a bucket that they clear is missing. */
  static final List<String> BUCKETS =
      List.of(
          ALARMS, AUTH, ROLES, USERS, "cluster", KEYS, LEASES, "members", "members_removed", META);

  static final String FINISHED_COMPACTION = "finishedCompactRev";
  static final String SCHEDULED_COMPACTION = "scheduledCompactRev";
  static final String STORAGE_VERSION = "storageVersion";

  /** A snapshot ends with a checksum if its length is a multiple of this size plus the checksum. */
  static final int SECTOR_BYTES = 512;

  static final int CHECKSUM_BYTES = 32;

  private static final int LEASE_ID_FIELD = 1;
  private static final int LEASE_TTL_FIELD = 2;
  private static final int LEASE_REMAINING_TTL_FIELD = 3;

  private EtcdSchema() {}

  /** The position of a change: {@code main} is its revision, and {@code sub} its index in it. */
  record Revision(long main, int sub, boolean isDeletion) {

    private static final int BYTES = 17;
    private static final byte SEPARATOR = '_';
    private static final byte DELETION = 't';

    /** The highest accepted revision. It leaves room for raising the revision many times. */
    private static final long MAX = Long.MAX_VALUE / 2;

    byte[] encode() {
      ByteBuffer bytes = ByteBuffer.allocate(isDeletion ? BYTES + 1 : BYTES);
      bytes.putLong(main).put(SEPARATOR).putLong(sub);
      return (isDeletion ? bytes.put(DELETION) : bytes).array();
    }

    static Revision decode(byte[] encoded) throws MalformedFileException {
      boolean isDeletion = encoded.length == BYTES + 1 && encoded[BYTES] == DELETION;
      if ((encoded.length == BYTES || isDeletion) && encoded[Long.BYTES] == SEPARATOR) {
        long main = ByteBuffer.wrap(encoded).getLong();
        long sub = ByteBuffer.wrap(encoded).getLong(Long.BYTES + 1);
        if (main >= 0 && main <= MAX && sub >= 0 && sub <= Integer.MAX_VALUE) {
          return new Revision(main, (int) sub, isDeletion);
        }
      }
      throw new MalformedFileException("it contains an invalid revision");
    }
  }

  static byte[] leaseKey(long id) {
    return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
  }

  static byte[] encode(Lease lease) {
    return UnknownFieldSet.newBuilder()
        .addField(LEASE_ID_FIELD, varint(lease.id()))
        .addField(LEASE_TTL_FIELD, varint(lease.ttlSeconds()))
        .addField(LEASE_REMAINING_TTL_FIELD, varint(lease.remainingSeconds()))
        .build()
        .toByteArray();
  }

  private static UnknownFieldSet.Field varint(long value) {
    return UnknownFieldSet.Field.newBuilder().addVarint(value).build();
  }

  static Lease decodeLease(byte[] encoded) throws IOException {
    UnknownFieldSet fields = UnknownFieldSet.parseFrom(encoded);
    return new Lease(
        varint(fields, LEASE_ID_FIELD),
        varint(fields, LEASE_TTL_FIELD),
        varint(fields, LEASE_REMAINING_TTL_FIELD));
  }

  private static long varint(UnknownFieldSet fields, int number) {
    List<Long> values = fields.getField(number).getVarintList();
    return values.isEmpty() ? 0 : values.getLast();
  }
}
