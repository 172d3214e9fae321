package dev.trimaran.raft.node.storageid;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.OtherReleaseException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The big-endian format of the member file.
 *
 * <p>Version 1 consists of the magic number u64, the version u32, a CRC32C u32, the cluster, group
 * and node IDs, the storage ID, the member state and the number of peers (u64 each), and then a
 * node ID and a storage ID for each peer.
 *
 * <p>Version 2 appends the term of the fence u64 (0 without a fence) and four sets: the voters,
 * outgoing voters and learners of the latest configuration, and the nodes that the fence rejects.
 * Each set is a count u64 followed by the node IDs. Version 2 is written only after the members
 * have changed.
 */
final class MemberCodec {

  private static final long MAGIC = 0x5452494d4d425231L; // "TRIMMBR1"
  private static final int FIRST_MEMBERS_VERSION = 1;
  private static final int VERSION = 2;
  private static final int VERSION_OFFSET = 8;
  private static final int CRC_OFFSET = 12;
  private static final int IDENTITY_OFFSET = 16;
  private static final int FIXED_BYTES = 64;
  private static final int MAX_NODES = 1 << 16;

  private MemberCodec() {}

  static ByteBuffer encode(MemberRecord content, StorageIdentity identity) {
    Configuration latest = content.configuration();
    Fence fence = content.fence() == null ? new Fence(0, Set.of()) : content.fence();
    List<Set<NodeId>> sets =
        latest == null
            ? List.of()
            : List.of(latest.voters(), latest.outgoing(), latest.learners(), fence.removed());
    int longs =
        2 * content.peerStorageIds().size()
            + 1
            + sets.stream().mapToInt(set -> 1 + set.size()).sum();
    ByteBuffer bytes =
        ByteBuffer.allocate(FIXED_BYTES + Long.BYTES * longs)
            .putLong(MAGIC)
            .putInt(latest == null ? FIRST_MEMBERS_VERSION : VERSION)
            .putInt(0)
            .putLong(identity.clusterId())
            .putLong(identity.group())
            .putLong(identity.node().value())
            .putLong(content.storageId())
            .putLong(content.state().ordinal())
            .putLong(content.peerStorageIds().size());
    content
        .peerStorageIds()
        .forEach((node, storage) -> bytes.putLong(node.value()).putLong(storage));
    if (latest != null) {
      bytes.putLong(fence.term());
    }
    for (Set<NodeId> set : sets) {
      bytes.putLong(set.size());
      set.forEach(node -> bytes.putLong(node.value()));
    }
    bytes.flip();
    return bytes.putInt(CRC_OFFSET, crc(bytes));
  }

  static MemberRecord decode(ByteBuffer bytes, StorageIdentity identity, String file)
      throws IOException {
    if (bytes.remaining() < FIXED_BYTES || bytes.getLong(0) != MAGIC) {
      throw damaged("it does not have a member file header");
    }
    int storedCrc = bytes.getInt(CRC_OFFSET);
    bytes.putInt(CRC_OFFSET, 0);
    if (crc(bytes) != storedCrc) {
      throw damaged("its checksum does not match");
    }
    int version = bytes.getInt(VERSION_OFFSET);
    if (version != FIRST_MEMBERS_VERSION && version != VERSION) {
      throw new OtherReleaseException(file, version, VERSION);
    }
    try {
      bytes.position(IDENTITY_OFFSET);
      var owner =
          new StorageIdentity(bytes.getLong(), bytes.getLong(), new NodeId(bytes.getLong()));
      MemberRecord content = content(bytes, version);
      if (!owner.equals(identity)) {
        throw new WrongDirectoryException(file, owner, identity);
      }
      return content;
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw inconsistent();
    }
  }

  private static MemberRecord content(ByteBuffer bytes, int version) throws DamagedFileException {
    long storageId = bytes.getLong();
    MemberState state = MemberState.values()[below(MemberState.values().length, bytes)];
    Map<NodeId, Long> peers = new TreeMap<>();
    for (int remaining = below(MAX_NODES, bytes); remaining > 0; remaining--) {
      peers.put(new NodeId(bytes.getLong()), bytes.getLong());
    }
    Configuration latest = null;
    Fence fence = null;
    if (version == VERSION) {
      long term = bytes.getLong();
      latest = new Configuration(nodes(bytes), nodes(bytes), nodes(bytes));
      Set<NodeId> removed = nodes(bytes);
      fence = term == 0 ? null : new Fence(term, removed);
    }
    if (bytes.hasRemaining()) {
      throw inconsistent();
    }
    return new MemberRecord(storageId, state, peers, latest, fence);
  }

  private static Set<NodeId> nodes(ByteBuffer bytes) throws DamagedFileException {
    Set<NodeId> nodes = new TreeSet<>();
    for (int remaining = below(MAX_NODES, bytes); remaining > 0; remaining--) {
      nodes.add(new NodeId(bytes.getLong()));
    }
    return nodes;
  }

  /** Reads a u64 that must be less than {@code limit}. */
  private static int below(int limit, ByteBuffer bytes) throws DamagedFileException {
    long value = bytes.getLong();
    if (value < 0 || value >= limit) {
      throw inconsistent();
    }
    return (int) value;
  }

  private static DamagedFileException inconsistent() {
    return damaged("its fields are inconsistent");
  }

  static DamagedFileException damaged(String description) {
    return new DamagedFileException(MemberFile.PATH, 0, description);
  }

  private static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }
}
