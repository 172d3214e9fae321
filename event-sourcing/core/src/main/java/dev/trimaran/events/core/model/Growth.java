package dev.trimaran.events.core.model;

/**
 * The memory that a command would add to the event store's tables, in bytes.
 *
 * @param ordinary for new streams, types, tags and encryption keys
 * @param system for new system streams, such as the checkpoints of a persistent subscription
 * @param deletion for the tombstones and the metadata of existing streams
 * @param terms for names and tags in the open index segment, which are freed when it is sealed
 */
public record Growth(long ordinary, long system, long deletion, long terms) {

  public static final Growth NONE = new Growth(0, 0, 0, 0);

  public long total() {
    return ordinary + system + deletion + terms;
  }
}
