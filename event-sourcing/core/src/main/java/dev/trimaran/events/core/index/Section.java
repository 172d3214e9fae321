package dev.trimaran.events.core.index;

/** The kinds of blocks in an index file. The order of the constants is part of the file format. */
public enum Section {
  /**
   * Blocks that list each stream's events, sorted by the hash of the stream name and by revision.
   */
  STREAMS,
  /** Blocks that give the location of each event in the log. */
  PLACES,
  /** Blocks that list the events with each {@link IndexTerm}, sorted by the hash of the term. */
  TERMS
}
