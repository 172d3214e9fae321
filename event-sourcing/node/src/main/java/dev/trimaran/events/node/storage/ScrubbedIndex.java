package dev.trimaran.events.node.storage;

import dev.trimaran.events.core.index.SealedSegment;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The index files, for the scrub of the event store's Raft group. A damaged file is deleted and
 * rebuilt from the log, just as when a reader finds the damage.
 */
final class ScrubbedIndex implements ScrubbedFiles {

  private final IndexFiles files;
  private final Supplier<IndexView> view;
  private final String root;

  /**
   * Creates the set.
   *
   * @param root the full path of the directory that contains the index's directory
   */
  ScrubbedIndex(IndexFiles files, Supplier<IndexView> view, String root) {
    this.files = files;
    this.view = view;
    this.root = root + "/";
  }

  @Override
  public List<String> list() {
    return view.get().segments().stream()
        .filter(segment -> segment instanceof SealedSegment<IOException>)
        .map(segment -> IndexFileNames.path(segment.first()))
        .toList();
  }

  @Override
  public String describe(String name) {
    return root + name;
  }

  @Override
  public FileCheck check(String name) {
    long first = IndexFileNames.first(name);
    int events = view.get().anySegmentAt(first).size();
    return FileCheck.inOneStep(() -> files.verify(first, events));
  }

  @Override
  public void repair(String name) throws IOException {
    files.rebuild(IndexFileNames.first(name));
  }
}
