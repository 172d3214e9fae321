package dev.trimaran.cache.core.commands.stream;

/**
 * The heap usage of one stream, in bytes. Each part of the stream reports its own allocations and
 * releases.
 */
final class Footprint {

  /** The size of a {@code TreeMap} node, including the ID or name that is its key. */
  static final int TREE_NODE_BYTES = 72;

  private long bytes;

  void add(long delta) {
    bytes += delta;
  }

  long bytes() {
    return bytes;
  }
}
