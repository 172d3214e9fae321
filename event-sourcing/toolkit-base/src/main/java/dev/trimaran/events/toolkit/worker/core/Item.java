package dev.trimaran.events.toolkit.worker.core;

/**
 * An input for one key.
 *
 * @param streamKey the key under which the event's whole stream would be stuck
 * @param position the position of the event, or of the step that has set the deadline
 * @param timeUs when the event was recorded, or when the deadline is due
 * @param type the event's type, or the deadline's name
 */
public record Item(
    String key, String streamKey, long position, long timeUs, String type, Payload payload) {

  /** Returns an item that no deadline precedes. */
  public static Item untimed(String key, long position, Payload payload) {
    return new Item(key, key, position, Long.MIN_VALUE, "", payload);
  }
}
