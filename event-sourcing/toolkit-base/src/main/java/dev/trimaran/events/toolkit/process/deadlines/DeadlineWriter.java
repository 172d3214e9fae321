package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Draft;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Header;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Part;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes one snapshot of deadlines in small units of work. It scans the log, checks the deadlines
 * that the worker has dropped, and then appends the parts.
 */
final class DeadlineWriter {
  private static final int MAX_CHECKED_PROCESSES = 256;

  /**
   * The worker's state before the snapshot's start.
   *
   * @param firedBeforeUs the worker has delivered the deadlines that were due before this time
   */
  record Basis(ProcessProgress checkpoint, Map<String, String> renames, long firedBeforeUs) {}

  private final WorkerLog streams;
  private final Draft draft;
  private final DeadlineScan scan;
  private final Basis basis;

  /** Null until the scan is done. */
  private @Nullable Deque<String> unchecked;

  /** Null until the checks are done. */
  private @Nullable Deque<Part> unwritten;

  private @Nullable Header header;

  DeadlineWriter(WorkerLog streams, Draft draft, DeadlineScan scan, Basis basis) {
    this.streams = streams;
    this.draft = draft;
    this.scan = scan;
    this.basis = basis;
  }

  DeadlineScan scan() {
    return scan;
  }

  /** Returns whether the snapshot is stored, or another instance has begun to replace it. */
  boolean isDone() {
    return unwritten != null && unwritten.isEmpty();
  }

  /** Describes the snapshot, once the writer is done. */
  Header header() {
    return Objects.requireNonNull(header);
  }

  /** Does one unit of work. A call that fails can be repeated. */
  void advance() {
    if (!scan.isDone()) {
      scan.advance();
    } else if (unchecked == null) {
      unchecked = withFiredDeadlines();
    } else if (!unchecked.isEmpty()) {
      check(unchecked.element());
      unchecked.remove();
    } else if (unwritten == null) {
      unwritten = parts();
    } else {
      boolean isWritten = new DeadlineSnapshots(streams).write(draft, unwritten.element());
      if (isWritten) {
        unwritten.remove();
      } else {
        unwritten.clear();
      }
    }
  }

  /** The deadline of a deleted stream expires without a step, and would stay in all snapshots. */
  private Deque<String> withFiredDeadlines() {
    ProcessProgress checkpoint = basis.checkpoint();
    Set<String> stuck =
        checkpoint.stuck().stream().map(StoredStuck::key).collect(Collectors.toSet());
    return scan.finish()
        .entries()
        .filter(each -> WorkerClock.micros(each.due()) < basis.firedBeforeUs())
        .filter(each -> each.position() < checkpoint.position() && !stuck.contains(each.process()))
        .map(DeadlineTable.Entry::process)
        .distinct()
        .limit(MAX_CHECKED_PROCESSES)
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private void check(String process) {
    DeadlineTable table = scan.finish();
    var history =
        new StepHistory(new StepLog(streams.log(), streams.name()), process, table::currentName);
    history.catchUp();
    // The log could lose a step that follows the start, and keep the start.
    if (history.end() <= draft.start().position()) {
      table.replace(process, history.deadlines().all());
    }
  }

  private Deque<Part> parts() {
    DeadlineTable table = scan.finish();
    long from = scan.from();
    long needed = basis.checkpoint().stepsFrom();
    // The checkpoint omits the deadlines of stuck processes, but needs them again after a retry.
    if (basis.checkpoint().stuck().isEmpty()
        && table.entries().anyMatch(each -> each.position() < needed)) {
      table.discardBefore(needed);
      from = needed;
    }
    List<List<DeadlineTable.Entry>> entries = table.parts();
    int size = entries.stream().mapToInt(List::size).sum();
    header = new Header(draft.start(), from, basis.renames(), entries.size(), size);
    Deque<Part> parts = new ArrayDeque<>();
    entries.forEach(each -> parts.add(new Part(header(), parts.size(), each)));
    return parts;
  }
}
