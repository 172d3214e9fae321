package dev.trimaran.raft.node;

import dev.trimaran.base.InvariantViolation;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A command with its session, as the data of an entry. Big-endian: version u8, session u64,
 * sequence u64, lowest unacknowledged sequence u64, then the command.
 */
final class CommandCodec {

  static final int HEADER_BYTES = 25;
  private static final byte VERSION = 1;

  private CommandCodec() {}

  static byte[] encode(long session, long sequence, long lowestUnacknowledged, byte[] command) {
    return ByteBuffer.allocate(HEADER_BYTES + command.length)
        .put(VERSION)
        .putLong(session)
        .putLong(sequence)
        .putLong(lowestUnacknowledged)
        .put(command)
        .array();
  }

  /**
   * Whether {@code data} is a command. Anything else has no effect on any node.
   *
   * @throws InvariantViolation when a newer release wrote it: the other nodes apply it, so this one
   *     must stop
   */
  static boolean isSound(byte[] data) {
    if (data.length > 0 && data[0] != VERSION) {
      throw new InvariantViolation(
          "the log has a command in format "
              + Byte.toUnsignedInt(data[0])
              + ", and this release reads format "
              + VERSION
              + ": a newer release wrote it; start this node with that release. Its files are"
              + " intact");
    }
    return data.length >= HEADER_BYTES
        && sequence(data) >= lowestUnacknowledged(data)
        && lowestUnacknowledged(data) >= 1;
  }

  static long session(byte[] data) {
    return ByteBuffer.wrap(data).getLong(1);
  }

  static long sequence(byte[] data) {
    return ByteBuffer.wrap(data).getLong(9);
  }

  static long lowestUnacknowledged(byte[] data) {
    return ByteBuffer.wrap(data).getLong(17);
  }

  static byte[] command(byte[] data) {
    return Arrays.copyOfRange(data, HEADER_BYTES, data.length);
  }
}
