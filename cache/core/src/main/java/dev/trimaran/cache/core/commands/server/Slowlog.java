package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.TableMemory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/** The log of recent slow requests ({@code SLOWLOG}), newest first. */
public final class Slowlog {

  private static final int MAX_ARGUMENTS = 32;
  private static final int MAX_ARGUMENT_BYTES = 128;
  private static final int ENTRY_BYTES = 160;

  private record Entry(
      long id, long atSeconds, long micros, byte[][] arguments, String address, String name) {
    long bytes() {
      long bytes = ENTRY_BYTES + Bytes.padded(name.length());
      for (byte[] argument : arguments) {
        bytes += 2 * Bytes.ARRAY_HEADER + argument.length;
      }
      return bytes;
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final TableMemory memory;
  private long nextId;
  private long thresholdMicros = 10_000;
  private int max = 128;

  public Slowlog(TableMemory memory) {
    this.memory = memory;
  }

  /**
   * Sets the minimum duration of a logged request, in microseconds. A negative value disables the
   * log.
   */
  public void threshold(long micros) {
    thresholdMicros = micros;
  }

  /** Sets the maximum number of entries. */
  public void length(int maxEntries) {
    max = maxEntries;
    trim();
  }

  /** Returns whether a request with this duration should be logged. */
  public boolean shouldLog(long micros) {
    return thresholdMicros >= 0 && micros >= thresholdMicros && max > 0;
  }

  /**
   * Adds a request to the log. The caller must already have redacted any passwords with {@link
   * Secrets}.
   */
  public void add(Session session, Arguments request, long micros) {
    int count = Math.min(request.count(), MAX_ARGUMENTS);
    byte[][] arguments = new byte[count][];
    for (int i = 0; i < count; i++) {
      int length = request.length(i);
      if (i == MAX_ARGUMENTS - 1 && request.count() > MAX_ARGUMENTS) {
        arguments[i] =
            utf8(
                String.format(
                    Locale.ROOT, "... (%d more arguments)", request.count() - MAX_ARGUMENTS + 1));
      } else if (length > MAX_ARGUMENT_BYTES) {
        byte[] suffix =
            utf8(String.format(Locale.ROOT, "... (%d more bytes)", length - MAX_ARGUMENT_BYTES));
        byte[] truncated = new byte[MAX_ARGUMENT_BYTES + suffix.length];
        System.arraycopy(request.array(), request.offset(i), truncated, 0, MAX_ARGUMENT_BYTES);
        System.arraycopy(suffix, 0, truncated, MAX_ARGUMENT_BYTES, suffix.length);
        arguments[i] = truncated;
      } else {
        arguments[i] = request.copy(i);
      }
    }
    String address = session.outbox().remoteAddress();
    entries.addFirst(
        new Entry(
            nextId++, session.lastRequestMs() / 1000, micros, arguments, address, session.name()));
    memory.add(entries.getFirst().bytes());
    trim();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void trim() {
    while (entries.size() > max || memory.shouldEvict(0)) {
      memory.add(-entries.removeLast().bytes());
    }
  }

  int size() {
    return entries.size();
  }

  void clear() {
    entries.clear();
    memory.set(0);
  }

  void write(Reply reply, long limit) {
    reply.array((int) Math.min(limit, entries.size()));
    entries.stream()
        .limit(limit)
        .forEach(entry -> {
          reply.array(6);
          reply.integer(entry.id);
          reply.integer(entry.atSeconds);
          reply.integer(entry.micros);
          reply.array(entry.arguments.length);
          for (byte[] argument : entry.arguments) {
            reply.bulk(argument);
          }
          reply.bulk(entry.address);
          reply.bulk(entry.name);
        });
  }
}
