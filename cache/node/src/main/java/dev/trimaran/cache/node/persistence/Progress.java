package dev.trimaran.cache.node.persistence;

/**
 * The progress of a snapshot.
 *
 * @param keys the number of keys written so far; a key that was written twice is counted twice
 * @param total the number of keys when the snapshot started
 */
public record Progress(long keys, long total) {

  /** The value when no snapshot is running. */
  public static final Progress NONE = new Progress(0, 0);
}
