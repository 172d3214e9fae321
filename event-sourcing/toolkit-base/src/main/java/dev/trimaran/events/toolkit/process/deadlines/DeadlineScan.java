package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Header;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Part;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Slot;
import dev.trimaran.events.toolkit.process.steps.ProcessStep;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the pending deadlines from the newest usable snapshot and the steps that follow it, one
 * page at a time. The result depends only on the log, whichever instance or release has written it.
 */
final class DeadlineScan {
  private static final int PAGE_STEPS = 2_048;

  private final DeadlineSnapshots snapshots;
  private final StepLog steps;
  private final DeadlineTable table;
  private final long before;

  /** The snapshots that remain to be tried, newest first. */
  private final Deque<Slot> candidates = new ArrayDeque<>();

  private int nextPart;

  /** Without candidates, the table summarizes the steps in {@code [from, next)}. */
  private long from;

  private long next;
  private long entriesRead;
  private long stepsRead;

  /** Creates a scan that covers at least the steps in {@code [from, before)}. */
  DeadlineScan(
      WorkerLog streams, List<Slot> slots, Map<String, String> renames, long from, long before) {
    this.snapshots = new DeadlineSnapshots(streams);
    this.steps = new StepLog(streams.log(), streams.name());
    this.table = new DeadlineTable(renames);
    this.from = from;
    this.next = from;
    this.before = before;
    for (Slot slot : slots) {
      Header header = slot.header();
      if (header != null
          && header.from() <= from
          && from <= header.before()
          && header.before() <= before
          && table.canRestore(header.renames())) {
        candidates.add(slot);
      }
    }
  }

  /** Returns the snapshot that the scan will read next, if any. */
  @Nullable Header base() {
    return candidates.isEmpty() ? null : candidates.element().header();
  }

  boolean isDone() {
    return candidates.isEmpty() && next >= before;
  }

  /** Reads one page. A call that fails can be repeated. */
  void advance() {
    Header header = base();
    if (header == null) {
      readSteps();
    } else {
      readParts(header);
    }
  }

  private void readParts(Header header) {
    List<Part> parts = snapshots.read(candidates.element(), nextPart);
    for (Part part : parts) {
      part.deadlines().forEach(each -> table.restore(each, header.renames()));
    }
    nextPart += parts.size();
    if (parts.isEmpty()) {
      candidates.remove();
      table.clear();
      nextPart = 0;
    } else if (nextPart == header.parts()) {
      candidates.clear();
      from = header.from();
      next = header.before();
      entriesRead = header.size();
    }
  }

  private void readSteps() {
    Page page = steps.page(next, PAGE_STEPS);
    for (RecordedEvent event : page.events()) {
      ProcessStep step = event.position() < before ? StepLog.stepOf(event) : null;
      if (step != null) {
        table.apply(step, event);
      }
    }
    stepsRead += page.events().size();
    next = page.end() ? before : page.next();
  }

  /** Reads all remaining pages, and returns the result. */
  DeadlineTable finish() {
    while (!isDone()) {
      advance();
    }
    return table;
  }

  long from() {
    return from;
  }

  long entriesRead() {
    return entriesRead;
  }

  long stepsRead() {
    return stepsRead;
  }
}
