package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.StreamNames;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a logged command during scavenging. Scavenging reclaims the disk space of deleted and
 * expired events by removing their data and metadata. Everything that later commands depend on is
 * preserved: ids, types, tags, and the retention limits in stream metadata. A node that applies the
 * rewritten command therefore reaches the same state as a node that applied the original.
 */
public final class ScavengedCommand {

  /** Decides which events a scavenge removes. */
  @FunctionalInterface
  public interface ScavengeRule {

    /**
     * Returns whether to remove an event. Called in ascending order of event number.
     *
     * @param number the event's number within its command, starting at 0
     * @param created the creation time, in milliseconds since 1970
     */
    boolean shouldRemove(int number, String stream, long created);
  }

  private ScavengedCommand() {}

  /**
   * Returns a copy of the command without the payloads of the events that {@code rule} selects.
   * Returns null if there is no payload to remove.
   */
  public static byte @Nullable [] of(ByteBuffer command, ScavengeRule rule) throws DecodeException {
    return of(command, rule, byte[]::new);
  }

  /**
   * Like {@link #of(ByteBuffer, ScavengeRule)}, with an array from the caller.
   *
   * @param allocate returns an array of at least the given size, at whose end the command is
   *     written
   */
  public static byte @Nullable [] of(
      ByteBuffer command, ScavengeRule rule, IntFunction<byte[]> allocate) throws DecodeException {
    var removed = new BitSet();
    int size = command.remaining();
    EventCursor<RuntimeException> events = EventCursor.over(command);
    for (int number = 0; !events.isTombstone() && events.next(); number++) {
      if (!events.isScavenged() && rule.shouldRemove(number, events.stream(), events.created())) {
        removed.set(number);
        size += remainingPayload(events).remaining() - (events.end() - events.payloadStart());
      }
    }
    if (removed.isEmpty()) {
      return null;
    }
    byte[] rewritten = allocate.apply(size);
    copy(command.slice(), removed, ByteBuffer.wrap(rewritten, rewritten.length - size, size));
    return rewritten;
  }

  private static void copy(ByteBuffer command, BitSet removed, ByteBuffer out)
      throws DecodeException {
    EventCursor<RuntimeException> events = EventCursor.over(command);
    int copied = 0;
    for (int number = 0; events.next(); number++) {
      if (removed.get(number)) {
        int flags = out.position() + events.start() - copied;
        out.put(command.slice(copied, events.payloadStart() - copied))
            .put(remainingPayload(events));
        out.put(flags, (byte) (out.get(flags) | EventBytes.SCAVENGED));
        copied = events.end();
      }
    }
    out.put(command.slice(copied, command.limit() - copied));
  }

  /** Returns the encoded data and metadata that a removed event keeps. */
  private static ByteBuffer remainingPayload(EventCursor<RuntimeException> event)
      throws DecodeException {
    byte[] data =
        StreamNames.isMetadata(event.stream())
            ? MetadataJson.limits(event.data())
            : EventBytes.EMPTY;
    return new Encoder(16).bytes(ByteBuffer.wrap(data)).varint(0).toBuffer();
  }
}
