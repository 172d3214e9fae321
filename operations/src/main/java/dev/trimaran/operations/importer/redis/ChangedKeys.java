package dev.trimaran.operations.importer.redis;

import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Collects the keys that change in the source, from the invalidation messages of client-side
 * caching. A message does not say which database the key is in.
 *
 * <p>The messages arrive on a subscribed connection. If the import falls behind, the source's
 * output buffer limit for subscribers closes that connection, and thus protects the source's
 * memory.
 */
final class ChangedKeys implements AutoCloseable {

  /** The maximum heap for changed keys. Beyond it, a pass over all keys replaces them. */
  static final long MAX_BYTES = 32L << 20;

  /** The approximate heap that an element of the set needs in addition to the key. */
  private static final int OVERHEAD_BYTES = 128;

  private final List<Server> subscribers = new ArrayList<>();
  private final long maxBytes;
  private Set<ByteBuffer> keys = new HashSet<>();
  private long bytes;

  /** Whether keys may have changed that are not in {@link #keys}, which is then empty. */
  private boolean needsPass = true;

  ChangedKeys(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  void subscribe(SourceNodes source) {
    source.connectAgain(subscribers::add);
    for (Server subscriber : subscribers) {
      Object id = require(subscriber, "CLIENT", "ID");
      require(subscriber, "CLIENT", "TRACKING", "ON", "REDIRECT", id, "BCAST");
      require(subscriber, "SUBSCRIBE", "__redis__:invalidate");
    }
  }

  private static Object require(Server subscriber, String command, Object... arguments) {
    Object reply = subscriber.attempt(command, arguments);
    if (reply instanceof Server.Rejection rejection) {
      TrimaranException cause = subscriber.error(command + " " + arguments[0], rejection);
      throw Failures.reword(
          cause,
          "--follow needs client tracking with REDIRECT to learn which keys change, but "
              + cause.message(),
          "stop the source's writers and run the same command without --follow"
              + (cause instanceof Denied ? ", or " + cause.hint() : ""));
    }
    return Objects.requireNonNull(reply);
  }

  /**
   * Receives the messages for all writes that the source has acknowledged so far. Redis queues
   * those messages before it acknowledges the writes, so they precede the reply to a later {@code
   * PING}.
   */
  void poll() {
    for (Server subscriber : subscribers) {
      for (List<?> message = (List<?>) subscriber.call("PING");
          !Server.text(message.getFirst()).equals("pong");
          message = (List<?>) Objects.requireNonNull(subscriber.reply("PING"))) {
        if (message.getLast() instanceof List<?> names) {
          names.forEach(key -> add((byte[]) key));
        } else {
          requirePass(); // A message without keys reports FLUSHDB or FLUSHALL.
        }
      }
    }
  }

  private void add(byte[] key) {
    if (!needsPass && keys.add(ByteBuffer.wrap(key))) {
      bytes += key.length + OVERHEAD_BYTES;
      if (bytes > maxBytes) {
        requirePass();
      }
    }
  }

  void requirePass() {
    take();
    needsPass = true;
  }

  boolean needsPass() {
    return needsPass;
  }

  /** Notes the start of a pass over all keys, which covers all earlier changes. */
  void beginPass() {
    needsPass = false;
  }

  /** Returns whether the keys should be copied now, so that the set does not overflow. */
  boolean isFilling() {
    return bytes > maxBytes / 16;
  }

  /** Removes and returns the keys. */
  List<byte[]> take() {
    List<byte[]> taken = keys.stream().map(ByteBuffer::array).toList();
    keys = new HashSet<>();
    bytes = 0;
    return taken;
  }

  @Override
  public void close() {
    subscribers.forEach(Server::close);
  }
}
