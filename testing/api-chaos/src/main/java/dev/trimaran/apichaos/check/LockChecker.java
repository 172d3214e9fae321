package dev.trimaran.apichaos.check;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Change;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.History;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.chaos.process.run.Findings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the guarantees of locks, including the locks of elections. */
final class LockChecker {

  private static final int MIN_FENCED_WRITES = 10;
  private static final int MIN_ACQUISITIONS = 10;

  private LockChecker() {}

  /**
   * Replays the store's history, and checks that each fenced write was applied while its token was
   * the first in the lock's queue. This also covers writes whose outcome the application never
   * learned, and locks that were granted to a waiter too early.
   */
  static Result checkFencing(History history) {
    String prefix = Fixture.mapPrefix(Fixture.TOKENS);
    Map<String, Long> liveKeys = new HashMap<>();
    List<String> violations = new ArrayList<>();
    int applied = 0;
    for (Change change : history.changes()) {
      if (change.isDeletion()) {
        liveKeys.remove(change.key());
      } else if (change.key().startsWith(prefix)) {
        applied++;
        String lock = change.key().substring(prefix.length());
        long holder = holder(liveKeys, lock);
        if (holder != Long.parseLong(change.value())) {
          violations.add(
              "a write with token %s was applied at revision %s, when the lock %s %s"
                  .formatted(
                      change.value(),
                      change.revision(),
                      lock,
                      holder == 0 ? "was free" : "belonged to token " + holder));
        }
      } else {
        liveKeys.put(change.key(), change.created());
      }
    }
    long rejected =
        history.successful(Action.FENCED_PUT).stream().filter(put -> put.result() == 0).count();
    return Result.of(violations)
        .counting(applied, "writes applied", MIN_FENCED_WRITES)
        .counting(rejected, "writes of former holders rejected", 1);
  }

  private static long holder(Map<String, Long> liveKeys, String lock) {
    return liveKeys.entrySet().stream()
        .filter(key -> key.getKey().startsWith(lock + "/"))
        .mapToLong(Map.Entry::getValue)
        .min()
        .orElse(0);
  }

  /**
   * Checks that no key of the shared lock has remained throughout an audit. Each application uses
   * that lock from one thread. If all of them began a new acquisition during the audit, no handle
   * or waiter can still own the key. Otherwise, an application may merely have been slow.
   */
  static Result checkRelease(History history) {
    List<Operation> attempts =
        history.all(Action.ACQUIRE).stream()
            .filter(each -> each.key().equals(Fixture.SHARED_LOCK))
            .toList();
    List<Operation> audits = history.successful(Action.AUDIT);
    Findings findings = Findings.NONE;
    for (Operation audit : audits.stream().filter(each -> each.result() != 0).toList()) {
      // The second half of the audit is the time that a client has for its cleanup.
      long middle = audit.invoked() + (audit.completed() - audit.invoked()) / 2;
      long active =
          attempts.stream()
              .filter(each -> each.invoked() > audit.invoked() && each.invoked() < middle)
              .map(Operation::process)
              .distinct()
              .count();
      String problem =
          "the key %s with token %s remained for %s s"
              .formatted(
                  audit.key(),
                  audit.value(),
                  Duration.ofNanos(audit.completed() - audit.invoked()).toSeconds());
      findings =
          findings.plus(
              active == Fixture.APPLICATIONS.size()
                  ? Findings.violated(List.of(problem + ", although no handle owned it"))
                  : Findings.inconclusive(problem + ", but an application made no progress"));
    }
    long acquired = attempts.stream().filter(Operation::succeeded).count();
    return new Result("", findings)
        .counting(acquired, "locks acquired", MIN_ACQUISITIONS)
        .counting(attempts.size() - acquired, "attempts abandoned", 1)
        .counting(audits.size(), "keys audited", 0);
  }
}
