package dev.trimaran.raft.node.healing;

import dev.trimaran.base.Durations;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.model.Counter;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.HealingMetrics;
import dev.trimaran.raft.node.model.ScrubPolicy;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Verifies files one step at a time, and has the damaged ones repaired. This class runs on the
 * snapshot loop, which must be polled at least about once per second.
 *
 * <pre>{@code
 * a pass -- fails --> SUSPECT -- fails again --> DAMAGED -- fails again: repeat the repair, back off
 *                        |                          |
 *                        +-- passes: forget it      +-- passes, or is no longer in use: repaired
 * }</pre>
 *
 * <p>A first failure is only a suspicion, because the scrub takes no locks: the file may have been
 * recycled or overwritten while it was being read.
 */
final class Scrub implements Poller {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_RETRY_DELAY = TimeUnit.HOURS.toNanos(1);

  /** The number of failed repairs after which the operator is asked to act. */
  private static final int REPAIRS_BEFORE_ERROR = 5;

  /** The first pass starts after the interval divided by this number. */
  private static final int FIRST_PASS_DIVISOR = 24;

  private record Target(ScrubbedFiles files, String name) {
    String path() {
      return files.describe(name);
    }
  }

  /** A file that has failed its last check. */
  private static final class Finding {
    boolean confirmed;
    int repairs;
    long checkAtNanos;
  }

  private final Clock clock;
  private final GroupLog logger;
  private final List<ScrubbedFiles> sets = new ArrayList<>();
  private final Map<Target, Finding> findings = new LinkedHashMap<>();

  /** The files that the running pass has not checked yet, or null between passes. */
  private @Nullable Deque<Target> remaining;

  private final List<CompletableFuture<Integer>> callsOfNextPass = new ArrayList<>();
  private final List<CompletableFuture<Integer>> callsOfThisPass = new ArrayList<>();
  private ScrubPolicy policy = ScrubPolicy.DEFAULT;
  private long nextPassNanos;
  private long nextStepNanos;
  private long bytesBeforePass;
  private int damagedInPass;

  /** The file being checked, or null. {@code check} is null until the file has been opened. */
  private @Nullable Target current;

  private @Nullable FileCheck check;

  private final Counter passes = new Counter();
  private final Counter bytesVerified = new Counter();
  private final Counter damageFound = new Counter();
  private volatile long lastPassMs;
  private volatile int damagedFiles;

  Scrub(Clock clock, GroupLog logger) {
    this.clock = clock;
    this.logger = logger;
    this.nextStepNanos = clock.nanoTime();
    schedule(policy);
  }

  void schedule(ScrubPolicy newPolicy) {
    policy = newPolicy;
    nextPassNanos = clock.nanoTime() + Durations.nanos(policy.interval()) / FIRST_PASS_DIVISOR;
  }

  void include(ScrubbedFiles files) {
    sets.add(files);
  }

  void requestPass(CompletableFuture<Integer> call) {
    callsOfNextPass.add(call);
  }

  /** Counts damage that was found and discarded at startup. */
  void countDiscard() {
    damageFound.add(1);
  }

  /** Takes over a file in which a reader has found damage, and checks it until it is repaired. */
  void onDamage(ScrubbedFiles files, String name) {
    Target target = new Target(files, name);
    if (!findings.containsKey(target)) {
      Finding finding = new Finding();
      finding.checkAtNanos = clock.nanoTime() + SECOND;
      findings.put(target, finding);
      confirm(finding);
    }
  }

  /** Returns the metrics. Thread-safe. */
  HealingMetrics metrics(boolean rejoining) {
    return new HealingMetrics(
        passes.get(), bytesVerified.get(), lastPassMs, damageFound.get(), damagedFiles, rejoining);
  }

  @Override
  public long poll(long nowNanos) {
    if (current == null) {
      current = next(nowNanos);
    }
    Target target = current;
    if (target == null) {
      return nextCheckNanos();
    }
    if (nowNanos - nextStepNanos >= 0) {
      long bytes = step(target);
      bytesVerified.add(bytes);
      nextStepNanos = nowNanos + (long) ((double) bytes * SECOND / policy.bytesPerSecond());
    }
    return nextStepNanos;
  }

  private long nextCheckNanos() {
    long next = IDLE;
    for (Finding finding : findings.values()) {
      if (next == IDLE || finding.checkAtNanos - next < 0) {
        next = finding.checkAtNanos;
      }
    }
    return next;
  }

  /** Returns the next file to check. Files that have failed a check come first. */
  private @Nullable Target next(long nowNanos) {
    for (Map.Entry<Target, Finding> entry : findings.entrySet()) {
      if (nowNanos - entry.getValue().checkAtNanos >= 0) {
        return entry.getKey();
      }
    }
    Deque<Target> files = remaining;
    if (files != null && files.isEmpty() && findings.values().stream().allMatch(f -> f.confirmed)) {
      endPass();
      files = null;
    }
    boolean isDue = policy.interval().isPositive() && nowNanos - nextPassNanos >= 0;
    if (files == null && (isDue || !callsOfNextPass.isEmpty())) {
      files = beginPass(nowNanos);
    }
    return files == null ? null : files.poll();
  }

  private Deque<Target> beginPass(long nowNanos) {
    Deque<Target> files = new ArrayDeque<>();
    for (ScrubbedFiles set : sets) {
      try {
        set.list().forEach(name -> files.add(new Target(set, name)));
      } catch (IOException e) {
        logger.warn("the scrub skips files that it cannot list: {}", e.getMessage());
      }
    }
    remaining = files;
    callsOfThisPass.addAll(callsOfNextPass);
    callsOfNextPass.clear();
    nextPassNanos = nowNanos + Durations.nanos(policy.interval());
    bytesBeforePass = bytesVerified.get();
    damagedInPass = damagedFiles;
    return files;
  }

  private void endPass() {
    remaining = null;
    lastPassMs = clock.currentTimeMillis();
    passes.add(1);
    logger.info(
        "the scrub has verified {} bytes; damaged files: {}",
        bytesVerified.get() - bytesBeforePass,
        damagedInPass);
    callsOfThisPass.forEach(call -> call.complete(damagedInPass));
    callsOfThisPass.clear();
  }

  /** Performs one step of a file's check, and returns the number of bytes verified. */
  private long step(Target target) {
    try {
      FileCheck open = check == null ? target.files().check(target.name()) : check;
      check = open;
      long bytes = open.step();
      if (bytes == 0) {
        closeCheck();
        onIntact(target);
      }
      return bytes;
    } catch (DamagedFileException e) {
      closeCheck();
      onFailedCheck(target, e);
    } catch (IOException e) {
      closeCheck();
      logger.warn("the scrub cannot check {}: {}", target.path(), e.getMessage());
      onUnchecked(target);
    }
    return 0;
  }

  private void onIntact(Target target) {
    Finding finding = findings.remove(target);
    if (finding != null && finding.confirmed) {
      damagedFiles = countConfirmed();
      logger.info("{} has been repaired or replaced", target.path());
    }
  }

  private void onUnchecked(Target target) {
    Finding finding = findings.get(target);
    if (finding != null && finding.confirmed) {
      backOff(finding);
    } else {
      findings.remove(target);
    }
  }

  private void onFailedCheck(Target target, DamagedFileException damage) {
    Finding finding = findings.get(target);
    if (finding == null) {
      Finding suspicion = new Finding();
      suspicion.checkAtNanos = clock.nanoTime() + SECOND;
      findings.put(target, suspicion);
      return;
    }
    String description =
        String.valueOf(damage.withRemedy("").getMessage()).replace(damage.file(), target.path());
    if (!finding.confirmed) {
      confirm(finding);
      logger.warn("{} The scrub found the damage and starts a repair", description);
    } else if (finding.repairs >= REPAIRS_BEFORE_ERROR) {
      logger.error(
          "{} {} repairs have failed. If the other nodes are healthy, restart or replace this node."
              + " A node without peers must be restored from a backup",
          description,
          finding.repairs);
    }
    backOff(finding);
    try {
      target.files().repair(target.name());
    } catch (IOException e) {
      logger.warn("cannot repair {}: {}", target.path(), e.getMessage());
    }
  }

  private void confirm(Finding finding) {
    finding.confirmed = true;
    damagedInPass++;
    damageFound.add(1);
    damagedFiles = countConfirmed();
  }

  private int countConfirmed() {
    return (int) findings.values().stream().filter(finding -> finding.confirmed).count();
  }

  /** Doubles the time until the next check, starting at two seconds. */
  private void backOff(Finding finding) {
    finding.repairs++;
    long delay = SECOND << Math.min(finding.repairs, 16);
    finding.checkAtNanos = clock.nanoTime() + Math.min(delay, MAX_RETRY_DELAY);
  }

  /** Closes the file that is being checked, if any. */
  void closeCheck() {
    if (check != null) {
      check.close();
    }
    check = null;
    current = null;
  }
}
