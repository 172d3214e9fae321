package dev.trimaran.cache.core.stream;

/** The bytes of heap of one stream. Each of its parts adds what it takes and gives back. */
final class Footprint {

  /** A node of a {@code TreeMap}, with the id or name that is its key. */
  static final int TREE_NODE = 72;

  private long bytes;

  void add(long more) {
    bytes += more;
  }

  long bytes() {
    return bytes;
  }
}
