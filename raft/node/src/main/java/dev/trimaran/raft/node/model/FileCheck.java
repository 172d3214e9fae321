package dev.trimaran.raft.node.model;

import java.io.IOException;

/**
 * The verification of one file, divided into steps so that a scrub can pause between them. The
 * methods may block.
 */
public interface FileCheck extends AutoCloseable {

  /** The approximate number of bytes that one step should read. */
  int STEP_BYTES = 1 << 20;

  /** A check with nothing to verify, for a file that is no longer in use. */
  FileCheck NOTHING = () -> 0;

  /**
   * Verifies the next part of the file.
   *
   * @return the number of bytes verified, or 0 if the check is complete
   * @throws DamagedFileException if the file is damaged
   * @throws IOException if the file cannot be checked now, which does not count as damage
   */
  long step() throws IOException;

  @Override
  default void close() {}

  /** Returns a check that runs {@code wholeFile} once. Suitable for small files. */
  static FileCheck inOneStep(FileCheck wholeFile) {
    return new FileCheck() {
      private boolean done;

      @Override
      public long step() throws IOException {
        boolean isFirst = !done;
        done = true;
        return isFirst ? wholeFile.step() : 0;
      }
    };
  }
}
