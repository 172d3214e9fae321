package dev.trimaran.raft.typed;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.raft.typed.encoding.ValueCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A typed node's entry in the log. An entry without a time or an ID is just the encoded command.
 * FORMATS.md has the layout.
 *
 * @param timeMs the proposer's {@link ClusterClock}, or 0 if the entry is just a command
 * @param firesTimers whether a {@link TimedMachine} wrote the entry
 * @param command the encoded command, or at most its version byte if the entry only advances the
 *     time
 */
record LogEntry(long timeMs, boolean firesTimers, @Nullable Id id, byte[] command) {

  /** The first byte of an entry or a snapshot that has a time. */
  static final int VERSION = 2;

  /**
   * A command's ID. The limits are in the entry, so that all nodes forget the same IDs even if
   * their settings differ.
   *
   * @param digest stands for the ID, whatever its length is
   * @param commandHash detects another command with the same ID
   */
  record Id(UUID digest, long commandHash, KnownIds.Limits limits) {}

  boolean isTick() {
    return command.length == 0 || (command.length == 1 && isCurrent());
  }

  /** Returns whether the proposer knew that all members can read the current version of values. */
  boolean isCurrent() {
    return command.length > 0 && command[0] == ValueCodec.VERSION;
  }

  boolean hasTime() {
    return firesTimers || id != null;
  }

  byte[] encode() {
    if (!hasTime()) {
      return command;
    }
    Encoder out = new Encoder(64 + command.length);
    out.u8(VERSION).i64(timeMs).flag(firesTimers).flag(id != null);
    if (id != null) {
      out.i64(id.digest().getMostSignificantBits()).i64(id.digest().getLeastSignificantBits());
      out.i64(id.commandHash()).varint(id.limits().retentionMs()).varint(id.limits().maxBytes());
    }
    return out.raw(command, 0, command.length).copy();
  }

  /** Decodes an entry, but not its command. */
  static LogEntry decode(byte[] bytes) {
    if (bytes.length == 0 || bytes[0] != VERSION) {
      return new LogEntry(0, false, null, bytes);
    }
    try {
      Decoder in = new Decoder(ByteBuffer.wrap(bytes, 1, bytes.length - 1));
      long timeMs = in.i64();
      boolean firesTimers = in.flag();
      Id id = in.flag() ? id(in) : null;
      byte[] command = Arrays.copyOfRange(bytes, bytes.length - in.remaining(), bytes.length);
      return new LogEntry(timeMs, firesTimers, id, command);
    } catch (DecodeException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static Id id(Decoder in) throws DecodeException {
    var digest = new UUID(in.i64(), in.i64());
    return new Id(digest, in.i64(), new KnownIds.Limits(in.varint(), in.varint()));
  }
}
