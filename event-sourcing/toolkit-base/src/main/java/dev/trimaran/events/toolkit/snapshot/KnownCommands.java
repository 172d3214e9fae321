package dev.trimaran.events.toolkit.snapshot;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;

/**
 * The commands that have been executed on a stream, identified by the ids of their events. Only
 * commands that can be resent are tracked. Their event ids are derived from the command id and are
 * recognizable as version 3 UUIDs.
 *
 * <p>Only the low 62 bits of each id are significant.
 */
public final class KnownCommands {

  /** The maximum number of ids, which occupy 128 KiB. The oldest id is evicted first. */
  public static final int MAX_IDS = 16_384;

  private final Set<Long> ids = new LinkedHashSet<>();
  private boolean complete = true;

  /** Creates an empty set. */
  public KnownCommands() {}

  KnownCommands(byte[] saved, boolean complete) {
    ByteBuffer buffer = ByteBuffer.wrap(saved);
    while (buffer.hasRemaining()) {
      ids.add(buffer.getLong());
    }
    this.complete = complete;
  }

  /** Adds an event id. Ids that are not version 3 UUIDs are ignored. */
  public void add(UUID event) {
    if (event.version() != 3 || !ids.add(event.getLeastSignificantBits())) {
      return;
    }
    if (ids.size() > MAX_IDS) {
      Iterator<Long> oldest = ids.iterator();
      oldest.next();
      oldest.remove();
      complete = false;
    }
  }

  public boolean contains(UUID event) {
    return ids.contains(event.getLeastSignificantBits());
  }

  /**
   * Returns whether no id has been evicted, in which case an absent id has never been in the
   * stream.
   */
  public boolean isComplete() {
    return complete;
  }

  byte[] save() {
    ByteBuffer buffer = ByteBuffer.allocate(ids.size() * Long.BYTES);
    ids.forEach(buffer::putLong);
    return buffer.array();
  }
}
