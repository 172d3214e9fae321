package dev.trimaran.raft.typed;

import dev.trimaran.base.codec.Encoder;
import dev.trimaran.raft.typed.encoding.ComparableSize;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of recent commands by ID, oldest first. This is replicated state, so its constants
 * are part of the log's format.
 *
 * <p>An ID is kept for an hour, or for its retention if that is longer. A full table discards older
 * IDs sooner, but rejects a new command rather than discard an ID within its retention.
 */
final class KnownIds {

  private static final long USUAL_AGE_MS = Duration.ofHours(1).toMillis();

  /** The heap that an ID uses apart from its outcome. */
  private static final int ENTRY_BYTES = 144;

  /**
   * @param retentionMs for how long an ID is certainly known
   * @param maxBytes the size at which the table is full; the newest outcome may exceed it
   */
  record Limits(long retentionMs, long maxBytes) {
    static final Limits DEFAULT = new Limits(Duration.ofMinutes(1).toMillis(), 32L << 20);
  }

  private record Known(long timeMs, long commandHash, byte[] outcome) {}

  private final SequencedMap<UUID, Known> ids = new LinkedHashMap<>();
  private long bytes;

  /** Returns the answer to a command that must not be applied, or null for a new command. */
  @Nullable Outcome admit(LogEntry.Id id, long nowMs) {
    Known known = ids.get(id.digest());
    if (known != null) {
      return known.commandHash() == id.commandHash()
          ? Outcome.decode(known.outcome())
          : Outcome.Rejected.OTHER_COMMAND;
    }
    while (!ids.isEmpty() && mayDiscard(ids.firstEntry().getValue(), id.limits(), nowMs)) {
      bytes -= ENTRY_BYTES + ComparableSize.of(ids.pollFirstEntry().getValue().outcome());
    }
    return bytes < id.limits().maxBytes() ? null : Outcome.Rejected.TOO_MANY_IDS;
  }

  boolean contains(LogEntry.Id id) {
    return ids.containsKey(id.digest());
  }

  private boolean mayDiscard(Known oldest, Limits limits, long nowMs) {
    long ageMs = nowMs - oldest.timeMs();
    return ageMs > limits.retentionMs() && (ageMs > USUAL_AGE_MS || bytes >= limits.maxBytes());
  }

  void add(LogEntry.Id id, long nowMs, Outcome outcome) {
    put(id.digest(), new Known(nowMs, id.commandHash(), outcome.encode()));
  }

  private void put(UUID digest, Known known) {
    ids.put(digest, known);
    bytes += ENTRY_BYTES + ComparableSize.of(known.outcome());
  }

  void write(Encoder out) {
    out.varint(ids.size());
    ids.forEach((digest, known) ->
        out.i64(digest.getMostSignificantBits())
            .i64(digest.getLeastSignificantBits())
            .i64(known.timeMs())
            .i64(known.commandHash())
            .bytes32(known.outcome()));
  }

  static KnownIds read(DataInputStream in) throws IOException {
    long count = 0;
    int next = 0x80;
    for (int shift = 0; next >= 0x80; shift += 7) { // a varint
      next = in.readUnsignedByte();
      count |= (long) (next & 0x7f) << shift;
    }
    var result = new KnownIds();
    for (long i = 0; i < count; i++) {
      var digest = new UUID(in.readLong(), in.readLong());
      result.put(digest, new Known(in.readLong(), in.readLong(), in.readNBytes(in.readInt())));
    }
    return result;
  }
}
