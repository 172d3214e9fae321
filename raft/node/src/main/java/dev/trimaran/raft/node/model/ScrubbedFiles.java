package dev.trimaran.raft.node.model;

import java.io.IOException;
import java.util.List;

/**
 * A set of files that the scrub verifies and repairs. The methods run on a background loop of the
 * node and may block briefly. Files may appear and disappear between the calls.
 */
public interface ScrubbedFiles {

  /** Returns the names of the files that are in use. */
  List<String> list() throws IOException;

  /** Returns the full path of a file, for messages. */
  String describe(String name);

  /**
   * Starts to verify a file. Returns {@link FileCheck#NOTHING} if the file is no longer in use.
   *
   * @throws DamagedFileException if the file is damaged
   */
  FileCheck check(String name) throws IOException;

  /**
   * Starts to repair a damaged file. The scrub checks the file again later, and repeats this call
   * for as long as the damage remains.
   */
  void repair(String name) throws IOException;
}
