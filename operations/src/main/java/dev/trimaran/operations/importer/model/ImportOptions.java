package dev.trimaran.operations.importer.model;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of an import.
 *
 * @param overwrites whether existing data of the target may be replaced or deleted
 * @param skipsUnsupported whether to skip and list data that the target cannot store
 * @param stateFile the file from which an interrupted import resumes; by default, a file in the
 *     working directory that is named after the source
 * @param followUntil if present, changes are copied until this signal
 */
public record ImportOptions(
    boolean overwrites,
    boolean skipsUnsupported,
    Optional<Path> stateFile,
    Optional<Cutover> followUntil) {

  /** Copies a source that has no writers into an empty target. */
  public static final ImportOptions DEFAULT =
      new ImportOptions(false, false, Optional.empty(), Optional.empty());
}
