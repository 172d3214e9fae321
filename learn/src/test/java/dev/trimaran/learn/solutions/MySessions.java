package dev.trimaran.learn.solutions;

import dev.trimaran.learn.parts.Sessions;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Remembers the latest command of each client, with its result. */
public final class MySessions implements Sessions {

  private record Latest(long sequence, long result) {}

  private final Map<Long, Latest> clients = new TreeMap<>();

  @Override
  public OptionalLong apply(long client, long sequence, LongSupplier command) {
    Latest latest = clients.get(client);
    if (latest == null || sequence > latest.sequence()) {
      latest = new Latest(sequence, command.getAsLong());
      clients.put(client, latest);
    }
    return sequence == latest.sequence() ? OptionalLong.of(latest.result()) : OptionalLong.empty();
  }

  @Override
  public byte[] snapshot() {
    ByteBuffer out = ByteBuffer.allocate(clients.size() * 3 * Long.BYTES);
    clients.forEach((client, latest) ->
        out.putLong(client).putLong(latest.sequence()).putLong(latest.result()));
    return out.array();
  }

  @Override
  public void restore(byte[] snapshot) {
    clients.clear();
    ByteBuffer in = ByteBuffer.wrap(snapshot);
    while (in.hasRemaining()) {
      clients.put(in.getLong(), new Latest(in.getLong(), in.getLong()));
    }
  }
}
