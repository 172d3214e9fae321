package dev.trimaran.operations.importer.job;

/**
 * Recognizes the source of an import. An address does not identify the data, because a server can
 * restart empty, be restored from a backup, or be replaced. Each system therefore describes the
 * data that the import has seen with a <em>mark</em>, which the {@link SourceGuard} stores.
 */
@FunctionalInterface
public interface SourceHistory {

  /** The result of a comparison with a mark. */
  sealed interface Observation {}

  /** The source continues the marked history, and the new mark describes its current state. */
  record Continued(String mark) implements Observation {}

  /** The source may lack data that it had. The reason is a clause that names the source. */
  record Changed(String reason) implements Observation {}

  /** Compares the source with an earlier mark. Every source continues the empty mark. */
  Observation observe(String mark);

  /** Derives a mark from a state file of release 0.3.0, which has none. */
  default String markOfOldState(ImportState state) {
    return "";
  }
}
