package dev.trimaran.events.node.vault;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;

/**
 * A command in the key store's log. It is encoded as the version and kind (u8) and the subject
 * (string). Commands that carry a key add its id (two u64) and its bytes.
 */
sealed interface KeyCommand {

  /**
   * The format version. The high four bits of the first byte of each command and snapshot record
   * hold the version minus one.
   */
  int VERSION = 1;

  /** Assigns a key to a subject, unless the subject already has one. */
  record Assign(String subject, WrappedKey key) implements KeyCommand {}

  /**
   * Adds a key from another cluster. If the subject already has a key, the imported key is used
   * only for decryption.
   */
  record Import(String subject, WrappedKey key) implements KeyCommand {}

  /** Replaces a wrapped key with the same key wrapped by a different master key. */
  record Rewrap(String subject, WrappedKey key) implements KeyCommand {}

  /** Deletes all keys of a subject. */
  record Erase(String subject) implements KeyCommand {}

  /** Fills the current log segment so that earlier entries can be compacted. */
  record Padding(int bytes) implements KeyCommand {}

  default byte[] encode() {
    Encoder out = new Encoder(256);
    switch (this) {
      case Assign(String subject, WrappedKey key) -> key(out.u8(1).string(subject), key);
      case Rewrap(String subject, WrappedKey key) -> key(out.u8(2).string(subject), key);
      case Erase(String subject) -> out.u8(3).string(subject);
      case Padding(int bytes) -> out.u8(4).bytes(ByteBuffer.allocate(bytes));
      case Import(String subject, WrappedKey key) -> key(out.u8(5).string(subject), key);
    }
    byte[] encoded = new byte[out.size()];
    out.toBuffer().get(encoded);
    return encoded;
  }

  static KeyCommand decode(ByteBuffer encoded) throws DecodeException {
    Decoder in = new Decoder(encoded);
    int kind = kind(in);
    return switch (kind) {
      case 1 -> new Assign(in.string(), key(in));
      case 2 -> new Rewrap(in.string(), key(in));
      case 3 -> new Erase(in.string());
      case 4 -> new Padding(in.bytes().remaining());
      case 5 -> new Import(in.string(), key(in));
      default -> throw new DecodeException("unknown kind of command: " + kind, 0);
    };
  }

  /** Checks the version of a command or record, and returns its kind. */
  static int kind(Decoder in) throws DecodeException {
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

  static void key(Encoder out, WrappedKey key) {
    out.i64(key.id().max()).i64(key.id().min()).bytes(ByteBuffer.wrap(key.bytes()));
  }

  static WrappedKey key(Decoder in) throws DecodeException {
    KeyId id = new KeyId(in.i64(), in.i64());
    ByteBuffer bytes = in.bytes();
    byte[] key = new byte[bytes.remaining()];
    bytes.get(key);
    return new WrappedKey(id, key);
  }
}
