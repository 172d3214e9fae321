package dev.trimaran.raft.node.snapshot;

/**
 * The serialized state of a state machine, read as a sequence of chunks while a snapshot is
 * written.
 */
public interface ChunkSource {

  /** Returns the next chunk, or an empty array at the end. */
  byte[] next();

  void close();
}
