package dev.trimaran.server.identity;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.OtherReleaseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes {@code member/cluster}, which stores a {@link NodeIdentity}. All methods block,
 * and a caller that writes must hold the lock of the data directory.
 *
 * <p>The file has a second copy, because a node that joined later cannot derive its ID from its
 * flags, and a node alone has no peer to ask. Each copy is replaced by an atomic rename. After a
 * crash between the two renames, the copies differ only in their member lists, and an older list is
 * harmless because the node learns the current list from Raft.
 *
 * <p>The format is big-endian: magic u64, version u32, cluster ID u64, node ID u64, then name,
 * token and member list, each with a varint length, and the CRC32C u32 of all preceding bytes.
 */
public final class ClusterFile {

  private static final long MAGIC = 0x5452494d434c5531L; // "TRIMCLU1"
  private static final int VERSION = 1;
  private static final int MIN_BYTES = Long.BYTES + 2 * Integer.BYTES;

  private final Path directory;
  private final List<Path> copies;

  /** Refers to the file in the given data directory. */
  public ClusterFile(Path dataDirectory) {
    directory = dataDirectory.resolve("member");
    copies = List.of(directory.resolve("cluster"), directory.resolve("cluster.copy"));
  }

  /**
   * Returns the content of the first intact copy, or empty if both are missing or damaged.
   *
   * @throws IOException if a later release wrote the file, or if access is denied
   */
  public Optional<NodeIdentity> read() throws IOException {
    for (Path copy : copies) {
      ByteBuffer bytes = intactBytes(copy);
      if (bytes != null) {
        return Optional.of(decode(bytes, copy.toString()));
      }
    }
    return Optional.empty();
  }

  /** Returns whether a copy exists but fails its checksum. */
  boolean isDamaged() throws IOException {
    for (Path copy : copies) {
      if (Files.exists(copy) && intactBytes(copy) == null) {
        return true;
      }
    }
    return false;
  }

  /**
   * Makes both copies hold {@code identity} durably.
   *
   * @return whether a copy had to be written
   */
  public boolean write(NodeIdentity identity) throws IOException {
    ByteBuffer bytes = encode(identity);
    boolean hasWritten = false;
    for (Path copy : copies) {
      if (!bytes.equals(intactBytes(copy))) {
        replace(copy, bytes.duplicate());
        hasWritten = true;
      }
    }

    return hasWritten;
  }

  private void replace(Path copy, ByteBuffer bytes) throws IOException {
    DurableFiles.createDirectories(directory);
    byte[] content = new byte[bytes.remaining()];
    bytes.get(content);
    DurableFiles.replace(copy, out -> out.write(content));
  }

  /** Returns whether this node has learned that it was removed from its cluster. */
  public boolean isRemoved() {
    return Files.exists(removedMarker());
  }

  /**
   * Creates or deletes the empty file {@code member/removed}, which keeps a server from starting.
   */
  public void setRemoved(boolean removed) throws IOException {
    if (removed != isRemoved()) {
      if (removed) {
        DurableFiles.create(removedMarker()).close();
      } else {
        Files.delete(removedMarker());
      }
      DurableFiles.syncDirectory(directory);
    }
  }

  private Path removedMarker() {
    return directory.resolve("removed");
  }

  @Override
  public String toString() {
    return copies.getFirst().toString();
  }

  private static @Nullable ByteBuffer intactBytes(Path copy) throws IOException {
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(Files.readAllBytes(copy));
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      return null; // The copy is missing or lies on an unreadable sector.
    }
    return isIntact(bytes) ? bytes : null;
  }

  private static boolean isIntact(ByteBuffer bytes) {
    int end = bytes.limit() - Integer.BYTES;
    return bytes.limit() >= MIN_BYTES
        && bytes.getLong(0) == MAGIC
        && bytes.getInt(end) == Digests.crc32c(bytes.slice(0, end));
  }

  static ByteBuffer encode(NodeIdentity identity) {
    ByteBuffer content =
        new Encoder(512)
            .i64(MAGIC)
            .i32(VERSION)
            .i64(identity.clusterId())
            .i64(identity.self().value())
            .string(identity.name())
            .string(identity.token())
            .bytes(ByteBuffer.wrap(identity.list().encode()))
            .toBuffer();
    int crc = Digests.crc32c(content);
    return ByteBuffer.allocate(content.remaining() + Integer.BYTES).put(content).putInt(crc).flip();
  }

  /**
   * Decodes the bytes of a file.
   *
   * @param source the file or peer that the bytes came from, for messages
   */
  static NodeIdentity decode(ByteBuffer bytes, String source) throws IOException {
    if (!isIntact(bytes)) {
      throw new IOException(source + " does not match its checksum");
    }
    try {
      Decoder decoder =
          new Decoder(bytes.slice(Long.BYTES, bytes.limit() - Long.BYTES - Integer.BYTES));
      int version = decoder.i32();
      if (version != VERSION) {
        throw new OtherReleaseException(source, version, VERSION);
      }
      long clusterId = decoder.i64();
      NodeId self = new NodeId(decoder.i64());
      String name = decoder.string();
      String token = decoder.string();
      ByteBuffer encodedList = decoder.bytes();
      decoder.end();
      byte[] list = new byte[encodedList.remaining()];
      encodedList.get(list);
      return new NodeIdentity(clusterId, self, name, token, MemberList.decode(list));
    } catch (DecodeException | IllegalArgumentException e) {
      throw new IOException(source + " is malformed: " + e.getMessage(), e);
    }
  }
}
