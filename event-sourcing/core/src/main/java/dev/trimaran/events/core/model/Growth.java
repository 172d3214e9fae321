package dev.trimaran.events.core.model;

/**
 * The memory that a command would add, in bytes. Encryption keys need memory on every member.
 * Streams, types and tags need it only on a member that runs release 0.6.0.
 *
 * @param ordinary for new streams, types, tags and encryption keys
 * @param system for new system streams, such as the checkpoints of a persistent subscription
 * @param deletion for the tombstones and the metadata of existing streams
 */
public record Growth(long ordinary, long system, long deletion) {

  public static final Growth NONE = new Growth(0, 0, 0);

  public long total() {
    return ordinary + system + deletion;
  }
}
