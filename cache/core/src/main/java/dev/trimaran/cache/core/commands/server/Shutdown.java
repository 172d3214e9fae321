package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;

/**
 * The options of {@code SHUTDOWN}.
 *
 * @param force whether to shut down even if the snapshot fails
 */
public record Shutdown(Save save, boolean force) {

  /** When to write a final snapshot. */
  public enum Save {
    /**
     * Writes a snapshot only if persistence (periodic snapshots or the append-only log) is
     * configured and some changes have not been persisted.
     */
    IF_DUE,
    /** Writes a snapshot if the data has changed since the last snapshot. */
    ALWAYS,
    /** Never writes a snapshot. Unsaved changes are lost. */
    NEVER
  }

  /** The options for a shutdown triggered by a signal. */
  public static final Shutdown DEFAULT = new Shutdown(Save.IF_DUE, false);

  private static final Word SAVE = Word.of("SAVE");
  private static final Word NOSAVE = Word.of("NOSAVE");
  private static final Word NOW = Word.of("NOW");
  private static final Word FORCE = Word.of("FORCE");
  private static final Word ABORT = Word.of("ABORT");

  /** Returns whether the request is {@code SHUTDOWN ABORT}. */
  static boolean isAbort(Arguments request) {
    return request.count() == 2 && request.is(1, ABORT);
  }

  /** Returns whether the request is {@code SHUTDOWN NOSAVE}. */
  public static boolean isWithoutSave(Arguments request) {
    return !isAbort(request) && of(request).save() == Save.NEVER;
  }

  /**
   * Parses the options of a request. {@code NOW} has no effect, because there are no Redis replicas
   * to wait for.
   */
  static Shutdown of(Arguments request) {
    Save save = Save.IF_DUE;
    boolean force = false;
    for (int i = 1; i < request.count(); i++) {
      if (request.is(i, FORCE)) {
        force = true;
      } else if (!request.is(i, NOW)) {
        Save requested = save(request, i);
        if (save != Save.IF_DUE && save != requested) {
          throw CommandErrors.SYNTAX;
        }
        save = requested;
      }
    }
    return new Shutdown(save, force);
  }

  private static Save save(Arguments request, int index) {
    if (request.is(index, SAVE)) {
      return Save.ALWAYS;
    }
    if (request.is(index, NOSAVE)) {
      return Save.NEVER;
    }
    throw CommandErrors.SYNTAX;
  }
}
