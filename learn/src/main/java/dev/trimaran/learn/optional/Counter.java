package dev.trimaran.learn.optional;

import dev.trimaran.learn.parts.Sessions;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A replicated counter. Each command adds one and returns the new value. */
final class Counter implements StateMachine {

  /** A result, or an empty value for a command that the sessions ignored. */
  record Reply(OptionalLong value) implements Result {
    @Override
    public byte[] encode() {
      return value.isEmpty() ? new byte[0] : bytes(value.getAsLong());
    }
  }

  private final @Nullable Sessions sessions;
  private long value;
  private int restores;

  Counter(@Nullable Sessions sessions) {
    this.sessions = sessions;
  }

  static byte[] bytes(long... values) {
    ByteBuffer out = ByteBuffer.allocate(values.length * Long.BYTES);
    out.asLongBuffer().put(values);
    return out.array();
  }

  long value() {
    return value;
  }

  boolean wasRestored() {
    return restores > 0;
  }

  @Override
  public Result apply(long index, long term, byte[] command) {
    ByteBuffer in = ByteBuffer.wrap(command);
    return new Reply(
        sessions == null
            ? OptionalLong.of(++value)
            : sessions.apply(in.getLong(), in.getLong(), () -> ++value));
  }

  @Override
  public Result decodeResult(byte[] encoded) {
    return new Reply(
        encoded.length == 0
            ? OptionalLong.empty()
            : OptionalLong.of(ByteBuffer.wrap(encoded).getLong()));
  }

  @Override
  public Snapshot snapshot() {
    byte[] table = sessions == null ? new byte[0] : sessions.snapshot();
    byte[] state = ByteBuffer.allocate(Long.BYTES + table.length).putLong(value).put(table).array();
    var chunks = new ArrayDeque<>(List.of(state, new byte[0]));
    return new Snapshot() {
      @Override
      public byte[] next() {
        return chunks.remove();
      }

      @Override
      public void close() {
        chunks.clear();
      }
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    value = ByteBuffer.wrap(snapshot.readNBytes(Long.BYTES)).getLong();
    byte[] table = snapshot.readAllBytes();
    if (sessions != null) {
      sessions.restore(table);
    }
    restores++;
  }
}
