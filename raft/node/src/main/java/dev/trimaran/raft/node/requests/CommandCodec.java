package dev.trimaran.raft.node.requests;

import dev.trimaran.base.InvariantViolation;
import java.nio.ByteBuffer;

/**
 * Encodes a command as the data of a log entry. A header identifies the client session and the
 * command's sequence number, so that retried commands can be detected.
 *
 * <p>The format is big-endian: version u8, session ID u64, sequence number u64, lowest
 * unacknowledged sequence number u64, then the command.
 */
public final class CommandCodec {

  public static final int HEADER_BYTES = 25;
  private static final byte VERSION = 1;

  private CommandCodec() {}

  public static byte[] encode(
      long session, long sequence, long lowestUnacknowledged, byte[] command) {
    return ByteBuffer.allocate(HEADER_BYTES + command.length)
        .put(VERSION)
        .putLong(session)
        .putLong(sequence)
        .putLong(lowestUnacknowledged)
        .put(command)
        .array();
  }

  /**
   * Returns whether {@code data} is a well-formed command. All nodes skip malformed commands.
   *
   * @throws InvariantViolation if the command was written by a newer release. Skipping it would
   *     make this node diverge from the nodes that run the newer release and apply it.
   */
  public static boolean isValid(byte[] data) {
    if (data.length > 0 && data[0] != VERSION) {
      throw new InvariantViolation(
          "the log has a command in format "
              + Byte.toUnsignedInt(data[0])
              + ", but this release reads format "
              + VERSION
              + ": a newer release wrote it; start this node with that release. Its files are"
              + " intact");
    }
    return data.length >= HEADER_BYTES
        && sequence(data) >= lowestUnacknowledged(data)
        && lowestUnacknowledged(data) >= 1;
  }

  public static long session(byte[] data) {
    return ByteBuffer.wrap(data).getLong(1);
  }

  public static long sequence(byte[] data) {
    return ByteBuffer.wrap(data).getLong(9);
  }

  public static long lowestUnacknowledged(byte[] data) {
    return ByteBuffer.wrap(data).getLong(17);
  }
}
