package dev.trimaran.events.toolkit.snapshot;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;

/**
 * The set of commands that have been executed on a stream, which a snapshot stores in order to
 * recognize a resent command. A command is identified by the ids of its events.
 *
 * <p>Only commands that have an id can be resent, so only those commands are tracked. Their event
 * ids are derived from the command id, and can be recognized because they are version 3 UUIDs. Only
 * the low 64 bits of each event id are stored, of which 62 bits vary.
 */
public final class KnownCommands {

  /**
   * The maximum number of ids. This many ids occupy 128 KiB. Beyond the limit, the oldest id is
   * evicted.
   */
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
   * Returns whether the set is complete, that is, no id has been evicted. Only a complete set
   * proves that an id that it does not contain has never been in the stream.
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
