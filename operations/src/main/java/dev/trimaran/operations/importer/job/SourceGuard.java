package dev.trimaran.operations.importer.job;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stops an import whose source may have lost data, because the target then has the last copy.
 *
 * <ol>
 *   <li>The mark is stored, so a change is detected across commands as well as connections.
 *   <li>An importer reads, then calls {@link #check}, and then replaces or deletes. A check before
 *       the read would miss a change between the two.
 *   <li>No command starts by emptying the target, even if the source is the same server.
 *   <li>{@code --overwrite} accepts a change only if the user has added the option after the change
 *       was reported. A script that always passes the option has not looked at the source.
 * </ol>
 */
public final class SourceGuard {

  private static final String MARK = "source-mark";
  private static final String REPORTED = "source-change-reported";

  private final ImportJob job;

  /** Null if the target stores the progress. Such an import cannot accept a change. */
  private final @Nullable ImportState state;

  private String mark;

  private SourceGuard(ImportJob job, @Nullable ImportState state, String mark) {
    this.job = job;
    this.state = state;
    this.mark = mark;
  }

  /** Guards an import that has read its mark from the target. */
  public static SourceGuard of(ImportJob job, String mark) {
    return new SourceGuard(job, null, mark);
  }

  /** Checks the source of an import that has a state file. Precedes {@link ImportJob#begin}. */
  public static SourceGuard start(
      ImportJob job, ImportState state, SourceHistory source, long sourceKeys, long targetKeys) {
    boolean isAccepted = job.overwrites() && state.number(REPORTED) == 1;
    boolean isAtRisk = targetKeys > 0 && !isAccepted;
    String stored =
        isAtRisk && state.isResumed()
            ? state.get(MARK).orElseGet(() -> source.markOfOldState(state))
            : "";
    var guard = new SourceGuard(job, state, stored);
    switch (source.observe(stored)) {
      case SourceHistory.Changed(String reason) ->
          throw guard.stop(Rejected.Reason.WRONG_STATE, "CANNOT_RESUME", reason);
      case SourceHistory.Continued(String mark) -> guard.mark = mark;
    }
    if (isAtRisk && sourceKeys == 0 && (state.isResumed() || job.overwrites())) {
      throw TrimaranException.wrongState(
          "SOURCE_EMPTY",
          "the source at "
              + job.source()
              + " is empty, so the import would delete all keys of the target",
          "check the source's address and data; if the target should be empty, delete its keys first");
    }
    state.put(Map.of(MARK, guard.mark, REPORTED, "0"));
    return guard;
  }

  /** Fails unless everything that has been read so far came from the same source. */
  public void check(SourceHistory source) {
    switch (source.observe(mark)) {
      case SourceHistory.Changed(String reason) ->
          throw switch (job.source().service()) {
            case CACHE -> stop(Rejected.Reason.FAILED, "SOURCE_RESTARTED", reason);
            case KV -> stop(Rejected.Reason.FAILED, "SOURCE_RESET", reason);
            case EVENTS -> stop(Rejected.Reason.WRONG_STATE, "OTHER_SOURCE", reason);
          };
      case SourceHistory.Continued(String current) -> {
        if (state != null && !current.equals(mark)) {
          state.save(Map.of(MARK, current));
        }
        mark = current;
      }
    }
  }

  private TrimaranException stop(Rejected.Reason kind, String code, String reason) {
    String remedy =
        "use an empty event store, because a target holds the import of only one database";
    if (state != null) {
      state.save(Map.of(MARK, mark, REPORTED, job.overwrites() ? "0" : "1"));
      remedy =
          job.overwrites()
              ? "delete " + state.file() + " and run the same command again"
              : "run the same command with --overwrite";
    }
    return new Rejected(
        kind,
        code,
        reason + "; the import stopped, because the target may have the only copy of the data",
        "if the source has the data that you want, " + remedy);
  }
}
