package dev.trimaran.apichaos.check;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.History;
import java.util.Locale;

/** The guarantees of the Java API that a run checks. */
public enum Guarantee {
  MAP,
  COUNTER,
  FENCING,
  RELEASE,
  JOB,
  WATCH,
  CACHE;

  /** Returns the name in reports and on the command line. */
  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Result check(History history) {
    return switch (this) {
      case MAP ->
          RegisterChecker.check(
              history.all(
                  Action.GET,
                  Action.PUT,
                  Action.PUT_IF_ABSENT,
                  Action.REPLACE,
                  Action.REMOVE,
                  Action.COMPUTE));
      case COUNTER -> RegisterChecker.check(history.all(Action.INCREMENT));
      case FENCING -> LockChecker.checkFencing(history);
      case RELEASE -> LockChecker.checkRelease(history);
      case JOB -> JobChecker.check(history);
      case WATCH -> WatchChecker.check(history);
      case CACHE -> StalenessChecker.check(history);
    };
  }
}
