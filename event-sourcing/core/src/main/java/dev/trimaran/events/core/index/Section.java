package dev.trimaran.events.core.index;

/** The kinds of blocks in an index file. The order of the constants is part of the file format. */
public enum Section {
  /** Runs of consecutive revisions, sorted by stream hash and revision. */
  STREAMS,
  /** The log location of each position. */
  PLACES,
  /** Terms and their posting lists, sorted by term hash. */
  TERMS
}
