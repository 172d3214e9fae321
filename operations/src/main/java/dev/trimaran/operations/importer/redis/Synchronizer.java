package dev.trimaran.operations.importer.redis;

import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.util.Map;
import java.util.function.IntConsumer;

/** Brings the target up to date and compares it with the source, over one set of connections. */
final class Synchronizer {

  private static final int BATCHES_PER_EVICTION_CHECK = 32;

  private final ImportJob job;
  private final Session session;
  private final SourceNodes source;
  private final TargetCache target;
  private final ChangedKeys changes;
  private final Guards guards;
  private final FunctionLibraries libraries;
  private final KeyPass repairs;

  private int passes;
  private long swapsAtLastPass;
  private long batches;
  private long done;

  Synchronizer(ImportJob job, Session session) {
    this.job = job;
    this.session = session;
    source = session.source();
    target = session.target();
    changes = session.changes();
    guards = session.guards();
    libraries = new FunctionLibraries(source, target.server(), guards);
    repairs = new KeyPass(session, job.skipsUnsupported(), null);
  }

  /** Returns the number of times that a key has been written to the target or deleted from it. */
  long repairedKeys() {
    return repairs.repaired();
  }

  boolean hasCompletedPass() {
    return passes > 0;
  }

  /** Copies the changes that the source has acknowledged so far, with a full pass if necessary. */
  void catchUp() {
    changes.poll();
    guards.checkSource();
    if (changes.needsPass()) {
      repairAllKeys();
      changes.poll();
    }
    repairs.visitKeys(changes.take());
    target.checkEvictions();
    guards.owned().compact(target.server()::keyCount, Guards.inventory(target.server()));
  }

  private void repairAllKeys() {
    guards.otherWriters().check();
    if (hasCompletedPass()) {
      job.progress()
          .note("checking all keys again, because the source has changed too many keys at once");
    }
    changes.beginPass();
    swapsAtLastPass = swaps();
    copyLibraries();
    // Deleting first frees memory, and costs nothing while the target is still empty.
    repairs.visitTarget(step("checking the target", target.server().keyCounts(), this::keepUp));
    repairs.visitSource(step("copying", source.keyCounts(), this::keepUp));
    passes++;
  }

  /** Copies the remaining changes, including those for which the source sends no message. */
  void cutOver() {
    if (swaps() != swapsAtLastPass) {
      changes.requirePass();
    }
    catchUp();
    copyLibraries();
    // Reading from a consumer group and acknowledging an entry both change the stream silently.
    repairs.visitSource(
        _ -> {
          job.progress().status("copying the consumer groups of streams");
          keepUp();
        },
        "TYPE",
        "stream");
    catchUp();
  }

  ImportReport compare() {
    ImportReport report = new ImportReport();
    KeyPass pass = new KeyPass(session, job.skipsUnsupported(), report);
    pass.visitSource(step("comparing", source.keyCounts(), changes::poll));
    report.compared("keys", done);
    pass.visitTarget(step("looking for extra keys", target.server().keyCounts(), changes::poll));
    libraries.compare(report);
    // A writer that is still running may have changed keys that have been compared already.
    changes.poll();
    if (changes.needsPass()) {
      report.difference("the source", "too many keys changed during the comparison");
    } else if (report.differences().count() == 0) {
      pass.visitKeys(changes.take());
    }
    source.checkSlots();
    guards.checkSource();
    target.checkEvictions();
    return report;
  }

  /** Starts a step, and returns the action that follows each of its batches. */
  private IntConsumer step(String name, Map<Integer, Long> keyCounts, Runnable afterBatch) {
    long total = keyCounts.values().stream().mapToLong(Long::longValue).sum();
    done = 0;
    return keys -> {
      done += keys;
      job.progress().count(name, done, total, Unit.KEYS);
      afterBatch.run();
    };
  }

  private void keepUp() {
    changes.poll();
    if (changes.isFilling()) {
      repairs.visitKeys(changes.take());
    }
    if (++batches % BATCHES_PER_EVICTION_CHECK == 0) {
      target.checkEvictions();
    }
  }

  private void copyLibraries() {
    libraries.copy();
    for (var library : libraries.unsupported().entrySet()) {
      if (!job.skipsUnsupported()) {
        throw ImportJob.unsupported(library.getKey(), library.getValue());
      }
    }
  }

  private long swaps() {
    return source.commandCalls().getOrDefault("swapdb", 0L);
  }
}
