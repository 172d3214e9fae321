package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import java.nio.ByteBuffer;
import java.util.BitSet;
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
    var in = new Decoder(command.duplicate());
    int kind = CommandCodec.kind(in);
    if (kind == CommandCodec.TOMBSTONE) {
      return null;
    }
    long created = in.i64();
    var removed = new BitSet();
    boolean changed = false;
    int number = 0;
    if (kind == CommandCodec.IMPORT) {
      for (StoredEvent event : ImportBytes.read(in, 0, Integer.MAX_VALUE, false)) {
        boolean removeNow =
            !event.scavenged() && rule.shouldRemove(number, event.stream(), event.created());
        changed |= removeNow;
        removed.set(number++, event.scavenged() || removeNow);
      }
    } else {
      for (int writes = in.count(3); writes > 0; writes--) {
        String stream = in.string();
        CommandCodec.expected(in);
        for (int remaining = in.count(EventBytes.MIN_BYTES); remaining > 0; remaining--) {
          boolean alreadyRemoved = EventBytes.skip(in);
          boolean removeNow = !alreadyRemoved && rule.shouldRemove(number, stream, created);
          changed |= removeNow;
          removed.set(number++, alreadyRemoved || removeNow);
        }
      }
    }
    if (!changed) {
      return null;
    }
    int version = CommandCodec.version(command);
    return CommandCodec.encode(CommandCodec.decode(command), version, removed::get);
  }
}
