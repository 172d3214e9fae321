package dev.trimaran.cache.cluster.model;

/** The memory that a node has for its backlog and its links. */
public interface ReplicationMemory {

  /** A message of up to this size needs no check of the free memory. */
  int SMALL_BYTES = 1 << 20;

  /** Returns the size from which the limits of the buffers are derived. It has a minimum. */
  long budgetBytes();

  /** Returns how many more bytes the node can allocate now. */
  long freeBytes();
}
