package dev.trimaran.raft.node;

import dev.trimaran.raft.core.model.Entry;
import java.io.IOException;
import java.util.List;

/** A source of log entries to import, such as a backup. */
@FunctionalInterface
public interface EntrySource {

  /**
   * Returns the next batch of entries, or an empty list at the end. Entries must be consecutive and
   * start at index 1. This method may block.
   */
  List<Entry> next() throws IOException;
}
