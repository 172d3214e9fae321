package dev.trimaran.raft.node.snapshot;

/** The captured content of a state machine, as a sequence of chunks. */
public interface ChunkSource {

  /** Returns the next chunk, or an empty array at the end. */
  byte[] next();

  void close();
}
