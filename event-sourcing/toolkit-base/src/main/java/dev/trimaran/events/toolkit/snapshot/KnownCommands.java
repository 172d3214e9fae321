package dev.trimaran.events.toolkit.snapshot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The most recent commands that have been executed on a stream. Each snapshot stores this set, and
 * refers to an index of older commands, so that a resent command is recognized without reading the
 * events that precede the snapshot. A command is identified by the ids of the events that it
 * produced.
 *
 * <p>Only commands that have an id can be resent, so only those commands are tracked. Their event
 * ids are derived from the command id and are version 3 UUIDs, unlike the random ids of other
 * events. To save space, only the low 64 bits of each event id are stored. Two of those bits are
 * the same in every id.
 */
final class KnownCommands {

  /**
   * The maximum number of ids. This many ids occupy 128 KiB. Beyond the limit, the oldest id is
   * evicted.
   */
  static final int MAX_IDS = 16_384;

  private final Set<Long> ids = new LinkedHashSet<>();
  private boolean complete = true;

  /** Adds an event id. Ids that are not version 3 UUIDs are ignored. */
  void add(UUID event) {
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

  /** Returns whether the set is complete, that is, no id has been evicted. */
  boolean isComplete() {
    return complete;
  }

  byte[] save() {
    return encode(ids);
  }

  static List<Long> decode(byte[] saved) {
    List<Long> ids = new ArrayList<>(saved.length / Long.BYTES);
    ByteBuffer buffer = ByteBuffer.wrap(saved);
    while (buffer.hasRemaining()) {
      ids.add(buffer.getLong());
    }
    return ids;
  }

  static byte[] encode(Collection<Long> ids) {
    ByteBuffer buffer = ByteBuffer.allocate(ids.size() * Long.BYTES);
    ids.forEach(buffer::putLong);
    return buffer.array();
  }
}
