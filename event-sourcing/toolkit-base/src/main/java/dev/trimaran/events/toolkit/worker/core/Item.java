package dev.trimaran.events.toolkit.worker.core;

import java.util.List;

/**
 * An input for one key.
 *
 * @param streamKey the key under which the event's whole stream would be set aside
 * @param position the position of the event, or of the step that has set the deadline
 * @param timeUs when the event was recorded, or when the deadline is due
 * @param type the event's type, or the deadline's name
 * @param payload what the adapter needs for the call, or a {@link Peer}
 */
public record Item(
    String key, String streamKey, long position, long timeUs, String type, Object payload) {

  /** Returns an item that no deadline precedes. */
  public static Item untimed(String key, long position, Object payload) {
    return new Item(key, key, position, Long.MIN_VALUE, "", payload);
  }

  /**
   * Another instance's announcement, which the lease holder reads in order with the events.
   *
   * @param isRecent whether the announcement was made after this instance had started
   */
  public record Peer(String id, List<String> types, boolean isRecent) {}
}
