package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Draft;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Header;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Part;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineSnapshots.Slot;
import java.util.List;
import java.util.function.Predicate;

/**
 * Removes erased processes from the snapshots of deadlines (rule 14). Their end markers must be
 * stored first, so that every snapshot that starts later omits those processes.
 */
public final class DeadlineErasure {
  private final WorkerLog streams;
  private final DeadlineSnapshots snapshots;
  private final Predicate<String> mayBeErased;

  public DeadlineErasure(WorkerLog streams, Predicate<String> mayBeErased) {
    this.streams = streams;
    this.snapshots = new DeadlineSnapshots(streams);
    this.mayBeErased = mayBeErased;
  }

  public void run() {
    List<Slot> slots = snapshots.slots();
    Slot newest = slots.getFirst();
    Slot spare = slots.getLast();
    if (isAffected(spare)) {
      spare = snapshots.clear(spare);
    }
    if (isAffected(newest)) {
      replace(newest, spare);
      snapshots.clear(newest);
    }
  }

  /** An unfinished snapshot counts, because its writer may still append the erased deadlines. */
  private boolean isAffected(Slot slot) {
    Header header = slot.header();
    if (header == null) {
      return slot.last() != Page.NONE && slot.last() != Page.ENDED;
    }
    int index = 0;
    while (index < header.parts()) {
      List<Part> parts = snapshots.read(slot, index);
      if (parts.isEmpty()
          || parts.stream()
              .flatMap(part -> part.deadlines().stream())
              .map(DeadlineTable.Entry::process)
              .anyMatch(mayBeErased)) {
        return true;
      }
      index += parts.size();
    }
    return false;
  }

  /** Without a replacement, the next restart would read all steps since the oldest deadline. */
  private void replace(Slot newest, Slot spare) {
    Header header = newest.header();
    if (header == null) {
      return;
    }
    Draft draft = snapshots.begin(spare);
    if (draft == null) {
      return; // The worker has just begun a snapshot.
    }
    var scan =
        new DeadlineScan(
            streams, List.of(newest), header.renames(), header.from(), draft.start().position());
    var basis =
        new DeadlineWriter.Basis(
            ProcessProgress.at(header.from(), List.of()), header.renames(), Long.MIN_VALUE);
    var writer = new DeadlineWriter(streams, draft, scan, basis);
    while (!writer.isDone()) {
      writer.advance();
    }
  }
}
