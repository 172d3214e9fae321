package dev.trimaran.events.node.vault;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;

/**
 * A command in the Raft log of the key store. The key store holds the keys that encrypt personal
 * data in events. Each key belongs to a <em>subject</em>, the person whom the data is about. Keys
 * are stored <em>wrapped</em>, that is, encrypted with a master key.
 *
 * <p>An encoded command starts with one byte that holds the format version (high four bits) and the
 * kind of command (low four bits). The remaining fields depend on the kind:
 *
 * <pre>
 *   Assign, Import, Rewrap   subject (string), key id (two u64), wrapped key (bytes)
 *   Erase                    subject (string)
 *   Padding                  filler (bytes)
 * </pre>
 */
sealed interface KeyCommand {

  /**
   * The format version of commands and of snapshot records. It is stored in the high four bits of
   * their first byte as {@code VERSION - 1}, so version 1 is stored as 0.
   */
  int VERSION = 1;

  /** Assigns a key to a subject. Has no effect if the subject already has a key. */
  record Assign(String subject, WrappedKey key) implements KeyCommand {}

  /**
   * Adds a key that was exported from another cluster. If the subject already has a key, new events
   * are still encrypted with the existing key, and the imported key is used only for decryption.
   */
  record Import(String subject, WrappedKey key) implements KeyCommand {}

  /**
   * Replaces the stored form of a key after the master key has changed. The key itself stays the
   * same, but is now wrapped with the new master key.
   */
  record Rewrap(String subject, WrappedKey key) implements KeyCommand {}

  /** Deletes all keys of a subject. */
  record Erase(String subject) implements KeyCommand {}

  /**
   * Filler that does not change the state. Deleted keys remain on disk in old log entries until the
   * log is compacted, and compaction removes only whole segment files. Filler is appended to
   * complete the current segment file, so that the file can be removed.
   */
  record Padding(int bytes) implements KeyCommand {}

  default byte[] encode() {
    Encoder out = new Encoder(256);
    switch (this) {
      case Assign(String subject, WrappedKey key) -> writeKey(out.u8(1).string(subject), key);
      case Rewrap(String subject, WrappedKey key) -> writeKey(out.u8(2).string(subject), key);
      case Erase(String subject) -> out.u8(3).string(subject);
      case Padding(int bytes) -> out.u8(4).bytes(ByteBuffer.allocate(bytes));
      case Import(String subject, WrappedKey key) -> writeKey(out.u8(5).string(subject), key);
    }
    byte[] encoded = new byte[out.size()];
    out.toBuffer().get(encoded);
    return encoded;
  }

  static KeyCommand decode(ByteBuffer encoded) throws DecodeException {
    Decoder in = new Decoder(encoded);
    int kind = readKind(in);
    return switch (kind) {
      case 1 -> new Assign(in.string(), readKey(in));
      case 2 -> new Rewrap(in.string(), readKey(in));
      case 3 -> new Erase(in.string());
      case 4 -> new Padding(in.bytes().remaining());
      case 5 -> new Import(in.string(), readKey(in));
      default -> throw new DecodeException("unknown kind of command: " + kind, 0);
    };
  }

  /**
   * Reads the first byte of a command or snapshot record, checks its version, and returns its kind.
   */
  static int readKind(Decoder in) throws DecodeException {
    int first = in.u8();
    int version = (first >> 4) + 1;
    if (version != VERSION) {
      throw new DecodeException(
          "it has version "
              + version
              + ", but this release reads only version "
              + VERSION
              + ". A newer release wrote it; start this node with that release. The files are not"
              + " corrupt");
    }
    return first & 0xf;
  }

  static void writeKey(Encoder out, WrappedKey key) {
    out.i64(key.id().high()).i64(key.id().low()).bytes(ByteBuffer.wrap(key.bytes()));
  }

  static WrappedKey readKey(Decoder in) throws DecodeException {
    KeyId id = new KeyId(in.i64(), in.i64());
    ByteBuffer bytes = in.bytes();
    byte[] key = new byte[bytes.remaining()];
    bytes.get(key);
    return new WrappedKey(id, key);
  }
}
