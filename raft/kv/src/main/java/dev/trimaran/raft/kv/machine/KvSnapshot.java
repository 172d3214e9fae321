package dev.trimaran.raft.kv.machine;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.auth.AuthCodec;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Pins;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.node.StateMachine;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A snapshot of the store at one revision, produced as a stream of chunks. The stream starts with a
 * header (format, auth state, revisions, leases, members, alarms). The keys follow, each with its
 * versions from oldest to newest, and an end marker comes last. Changes after the snapshot's
 * revision are left out. While the snapshot is open, it holds a {@link Pins.Pin}, which prevents
 * compaction from freeing the versions that the snapshot needs.
 */
final class KvSnapshot implements StateMachine.Snapshot {

  private static final int FORMAT = 1;

  /** Adds the auth state. Written only once Auth has been used. */
  private static final int FORMAT_WITH_AUTH = 2;

  private static final int CHUNK_BYTES = 256 << 10;
  private static final int END = -1;

  private final long revision;
  private final long compacted;
  private final Pins.Pin pin;
  private final Iterator<Version> keys;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(CHUNK_BYTES + 4096);
  private final DataOutputStream out = new DataOutputStream(bytes);

  /** The unwritten versions of the current key, newest first. They can fill the whole store. */
  private final List<Version> versions = new ArrayList<>();

  private boolean ended;

  KvSnapshot(
      MvccStore store, LeaseTable leases, MembersAndAlarms membersAndAlarms, AuthState auth) {
    this.revision = store.writerRevision();
    this.compacted = store.compactedRevision();
    this.pin = store.pin(Math.max(compacted, 0));
    this.keys = store.newest();
    try {
      writeAuth(auth);
      writeHeader(leases, membersAndAlarms);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to an in-memory buffer failed", e);
    }
  }

  private void writeAuth(AuthState auth) throws IOException {
    out.writeInt(auth.isUsed() ? FORMAT_WITH_AUTH : FORMAT);
    if (auth.isUsed()) {
      AuthCodec.writeState(out, auth);
    }
  }

  private void writeHeader(LeaseTable leases, MembersAndAlarms membersAndAlarms)
      throws IOException {
    out.writeLong(revision);
    out.writeLong(compacted);
    List<LeaseTable.Lease> all = leases.all();
    out.writeInt(all.size());
    for (LeaseTable.Lease lease : all) {
      out.writeLong(lease.id());
      out.writeLong(lease.ttlSeconds());
      out.writeLong(lease.remainingSeconds());
    }
    out.writeInt(membersAndAlarms.members().size());
    for (Member member : membersAndAlarms.members()) {
      writeBytes(member.toByteArray());
    }
    out.writeInt(membersAndAlarms.alarms().size());
    for (Alarm alarm : membersAndAlarms.alarms()) {
      writeBytes(alarm.encode());
    }
  }

  @Override
  public byte[] next() {
    try {
      while (bytes.size() < CHUNK_BYTES && !ended) {
        if (!versions.isEmpty()) {
          writeVersion(versions.removeLast());
        } else if (keys.hasNext()) {
          writeKey(keys.next());
        } else {
          out.writeInt(END);
          ended = true;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to an in-memory buffer failed", e);
    }
    byte[] chunk = bytes.toByteArray();
    bytes.reset();
    return chunk;
  }

  private void writeKey(Version newest) throws IOException {
    newest.forEachRetained(revision, compacted, versions::add);
    if (versions.isEmpty()) {
      return;
    }
    out.writeInt(versions.size());
    writeBytes(newest.key());
  }

  private void writeVersion(Version v) throws IOException {
    out.writeLong(v.modRevision());
    out.writeInt(v.sub());
    out.writeLong(v.createRevision());
    out.writeLong(v.count());
    out.writeLong(v.lease());
    ByteString value = v.value();
    if (value == null) {
      out.writeInt(END);
    } else {
      out.writeInt(value.size());
      value.writeTo(out);
    }
  }

  private void writeBytes(byte[] data) throws IOException {
    out.writeInt(data.length);
    out.write(data);
  }

  @Override
  public void close() {
    pin.close();
  }

  // ---- restoring

  /** Reads the format and the auth state. {@link #restore} reads the rest of the stream. */
  static AuthState readAuth(DataInputStream in) throws IOException {
    int format = in.readInt();
    return switch (format) {
      case FORMAT -> AuthState.UNUSED;
      case FORMAT_WITH_AUTH -> AuthCodec.readState(in);
      default ->
          throw new IOException(
              "the snapshot has format "
                  + format
                  + ", but this release reads only formats up to "
                  + FORMAT_WITH_AUTH);
    };
  }

  static void restore(
      DataInputStream in, MvccStore store, LeaseTable leases, MembersAndAlarms membersAndAlarms)
      throws IOException {
    long revision = in.readLong();
    long compacted = in.readLong();
    store.clear();
    leases.clear();
    for (int remaining = in.readInt(); remaining > 0; remaining--) {
      leases.set(new LeaseTable.Lease(in.readLong(), in.readLong(), in.readLong()));
    }
    List<Member> members = new ArrayList<>();
    for (int remaining = in.readInt(); remaining > 0; remaining--) {
      members.add(Member.parseFrom(readBytes(in, in.readInt())));
    }
    List<Alarm> alarms = new ArrayList<>();
    for (int remaining = in.readInt(); remaining > 0; remaining--) {
      alarms.add(Alarm.decode(readBytes(in, in.readInt())));
    }
    membersAndAlarms.replace(members, alarms);
    for (int versions = in.readInt(); versions != END; versions = in.readInt()) {
      readKey(in, versions, store, leases);
    }
    store.finishRestore(revision, compacted);
  }

  private static void readKey(DataInputStream in, int versions, MvccStore store, LeaseTable leases)
      throws IOException {
    byte[] key = readBytes(in, in.readInt());
    for (int remaining = versions; remaining > 0; remaining--) {
      long main = in.readLong();
      long[] numbers = {main, in.readInt(), in.readLong(), in.readLong(), in.readLong()};
      int length = in.readInt();
      boolean live = length != END;
      store.restore(key, live ? readBytes(in, length) : null, numbers);
      if (remaining == 1 && live && numbers[4] != 0) {
        leases.moveKey(key, 0, numbers[4]);
      }
    }
  }

  private static byte[] readBytes(DataInputStream in, int length) throws IOException {
    byte[] data = in.readNBytes(length);
    if (data.length != length) {
      throw new EOFException("the snapshot ends in the middle of a value");
    }
    return data;
  }
}
