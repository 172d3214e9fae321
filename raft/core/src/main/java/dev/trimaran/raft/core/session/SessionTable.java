package dev.trimaran.raft.core.session;

import dev.trimaran.base.Checks;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects duplicate commands (dissertation, section 6.3). A client whose request times out cannot
 * know whether its command was committed, so it proposes the command again with the same session ID
 * and sequence number. This table ensures that the state machine applies the command only once. The
 * table is part of the replicated state, so all nodes make the same decision.
 *
 * <p>The client chooses a 64-bit ID for its session, and the first command with that ID opens the
 * session. Commands of a session may arrive in any order. Each command carries the session's
 * low-water mark, which is the lowest sequence number for which the client is still waiting.
 * Results below the low-water mark are discarded.
 *
 * <p>When the table is full, the least recently used session is evicted. If the client of an
 * evicted session sends another command, a new empty session is opened, and a retried command may
 * be applied twice. The session limit should therefore be far above the number of clients.
 *
 * @param <R> the type of a command's result
 */
public final class SessionTable<R> {

  private static final byte VERSION = 1;
  private static final int SESSION_BYTES = 3 * Long.BYTES + Integer.BYTES;
  private static final int RESULT_BYTES = Long.BYTES + Integer.BYTES;

  private final SessionLimits limits;

  /** The sessions in eviction order, least recently used first. */
  private final LinkedHashMap<Long, Session<R>> sessions = new LinkedHashMap<>(64, 0.75f, true);

  private final Lookup<R> fresh = new Lookup.Fresh<>();
  private final Lookup<R> stale = new Lookup.Stale<>();
  private final Lookup<R> full = new Lookup.Full<>();

  public SessionTable(SessionLimits limits) {
    this.limits = limits;
  }

  /**
   * Decides whether a command should be applied. Must be called for every command, in log order.
   *
   * @param index the log index of the command
   * @param lowestUnacknowledged the lowest sequence number for which the client is still waiting
   */
  public Lookup<R> lookup(long session, long seq, long lowestUnacknowledged, long index) {
    Checks.argument(
        seq >= 1 && lowestUnacknowledged >= 1 && lowestUnacknowledged <= seq,
        "lowestUnacknowledged must be between 1 and seq");
    Session<R> existing = sessions.get(session);
    if (existing == null) {
      existing = open(session, lowestUnacknowledged);
    }
    existing.touch(index);
    existing.acknowledgeBelow(lowestUnacknowledged);
    if (seq < existing.lowest()) {
      return stale;
    }
    R previous = existing.result(seq);
    if (previous != null) {
      return new Lookup.Previous<>(previous);
    }
    return seq - existing.lowest() >= limits.maxWindow() ? full : fresh;
  }

  /** Stores the result of a command for which {@link #lookup} has just returned {@code Fresh}. */
  public void record(long session, long seq, R result) {
    Session<R> existing = sessions.get(session);
    Checks.that(existing != null, "lookup() must be called before record()");
    if (existing != null) {
      existing.record(seq, result);
    }
  }

  /** Returns the number of open sessions. */
  public int size() {
    return sessions.size();
  }

  /**
   * Returns the log index of a session's most recent command, or null if the session is not open.
   */
  public @Nullable Long lastApplied(long session) {
    for (Map.Entry<Long, Session<R>> entry : sessions.entrySet()) {
      if (entry.getKey() == session) {
        return entry.getValue().lastApplied();
      }
    }
    return null;
  }

  private Session<R> open(long session, long lowest) {
    if (sessions.size() == limits.maxSessions()) {
      sessions.pollFirstEntry();
    }
    var opened = new Session<R>(lowest);
    sessions.put(session, opened);
    return opened;
  }

  /**
   * Serializes the table. The format is big-endian, with sizes in bits:
   *
   * <pre>
   *   table:    version (8), session count (32), sessions in eviction order
   *   session:  ID (64), last applied index (64), low-water mark (64), result count (32), results
   *   result:   sequence number (64), length (32), bytes
   * </pre>
   */
  public byte[] encode(ResultCodec<R> codec) {
    var out = ByteBuffer.allocate(1024).put(VERSION).putInt(sessions.size());
    for (Map.Entry<Long, Session<R>> entry : sessions.entrySet()) {
      Session<R> session = entry.getValue();
      out = withRoom(out, SESSION_BYTES);
      out.putLong(entry.getKey()).putLong(session.lastApplied()).putLong(session.lowest());
      out.putInt(session.count());
      for (long seq = session.lowest(); seq <= session.highest(); seq++) {
        R result = session.result(seq);
        if (result != null) {
          byte[] data = codec.encode(result);
          out = withRoom(out, RESULT_BYTES + data.length);
          out.putLong(seq).putInt(data.length).put(data);
        }
      }
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  /**
   * Deserializes a table written by {@link #encode}. Throws an unchecked exception if the input is
   * malformed.
   */
  public static <R> SessionTable<R> decode(
      byte[] encoded, SessionLimits limits, ResultCodec<R> codec) {
    var in = ByteBuffer.wrap(encoded);
    Checks.that(in.get() == VERSION, "a session table must have a known version");
    var table = new SessionTable<R>(limits);
    for (int remaining = in.getInt(); remaining > 0; remaining--) {
      long id = in.getLong();
      long lastApplied = in.getLong();
      Session<R> session = table.open(id, in.getLong());
      session.touch(lastApplied);
      for (int results = in.getInt(); results > 0; results--) {
        long seq = in.getLong();
        var data = new byte[in.getInt()];
        in.get(data);
        session.record(seq, codec.decode(data));
      }
    }
    Checks.that(!in.hasRemaining(), "a session table must not have trailing bytes");
    return table;
  }

  private static ByteBuffer withRoom(ByteBuffer buffer, int bytes) {
    if (buffer.remaining() >= bytes) {
      return buffer;
    }
    int capacity = Math.max(buffer.capacity() * 2, buffer.position() + bytes);
    return ByteBuffer.allocate(capacity).put(buffer.flip());
  }
}
