package dev.trimaran.cli.migration.job;

import java.io.IOException;

/** Imports from one kind of system. An implementation is constructed with its {@link ImportJob}. */
public interface Importer {

  /**
   * Copies the data, follows changes until the cutover, and compares both sides. The importer calls
   * {@link ImportJob#begin} before its first write to the target.
   */
  ImportReport run() throws IOException, InterruptedException;
}
