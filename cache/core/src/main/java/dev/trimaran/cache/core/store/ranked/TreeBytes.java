package dev.trimaran.cache.core.store.ranked;

/**
 * The total memory used by the nodes of a tree. Each node updates the total when its own size
 * changes.
 */
final class TreeBytes {
  long bytes;
}
