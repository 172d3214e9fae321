package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.steps.Deadline;
import dev.trimaran.events.toolkit.process.steps.OpenDeadlines;
import dev.trimaran.events.toolkit.process.steps.ProcessStep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The pending deadlines of all processes. A process without a deadline takes no memory. */
final class DeadlineTable {

  /** The approximate size of a snapshot's part, far below the maximum size of an event. */
  private static final int PART_BYTES = 256 << 10;

  /** The approximate size of an entry without its two names. */
  private static final int ENTRY_BYTES = 128;

  /** A {@link Deadline} without its context, which only the step stores, so it can be erased. */
  record Entry(String process, String name, Instant due, UUID id, long position) {
    static Entry of(Deadline deadline) {
      return new Entry(
          deadline.process(), deadline.name(), deadline.due(), deadline.id(), deadline.position());
    }

    Deadline deadline() {
      return new Deadline(process, name, due, id, position, EventContext.NONE);
    }
  }

  private final Map<String, String> renames;
  private final Map<String, List<Entry>> byProcess = new LinkedHashMap<>();

  DeadlineTable(Map<String, String> renames) {
    this.renames = renames;
  }

  String currentName(String name) {
    return renames.getOrDefault(name, name);
  }

  /**
   * Returns whether a snapshot with the given renames has all pending deadlines. If a rename has
   * been removed since, a deadline that was canceled under its new name is pending again.
   */
  boolean canRestore(Map<String, String> stored) {
    return stored.equals(renames)
        || stored.entrySet().stream()
            .allMatch(each -> currentName(each.getKey()).equals(currentName(each.getValue())));
  }

  /** Adds a deadline from a snapshot with the given renames. */
  void restore(Entry entry, Map<String, String> stored) {
    List<Entry> own = byProcess.computeIfAbsent(entry.process(), _ -> new ArrayList<>(1));
    if (stored.equals(renames)) {
      own.add(entry);
      return;
    }
    // If a rename has merged two names, the later deadline replaces the earlier deadline.
    String name = currentName(entry.name());
    own.removeIf(other -> other.name().equals(name) && other.position() <= entry.position());
    if (own.stream().noneMatch(other -> other.name().equals(name))) {
      own.add(new Entry(entry.process(), name, entry.due(), entry.id(), entry.position()));
    }
  }

  void apply(ProcessStep step, RecordedEvent event) {
    var open = new OpenDeadlines(this::currentName);
    byProcess
        .getOrDefault(step.process(), List.of())
        .forEach(each -> open.restore(each.deadline()));
    open.apply(step, event);
    replace(step.process(), open.all());
  }

  void replace(String process, Collection<Deadline> pending) {
    if (pending.isEmpty()) {
      byProcess.remove(process);
    } else {
      byProcess.put(process, new ArrayList<>(pending.stream().map(Entry::of).toList()));
    }
  }

  /** Discards the deadlines that were set before a position. */
  void discardBefore(long position) {
    byProcess.values().forEach(own -> own.removeIf(each -> each.position() < position));
    byProcess.values().removeIf(List::isEmpty);
  }

  void clear() {
    byProcess.clear();
  }

  Stream<Entry> entries() {
    return byProcess.values().stream().flatMap(List::stream);
  }

  /** Splits the deadlines into at least one part. */
  List<List<Entry>> parts() {
    List<List<Entry>> parts = new ArrayList<>();
    parts.add(new ArrayList<>());
    long bytes = 0;
    for (Entry entry : entries().toList()) {
      if (bytes >= PART_BYTES) {
        parts.add(new ArrayList<>());
        bytes = 0;
      }
      parts.getLast().add(entry);
      bytes += ENTRY_BYTES + entry.process().length() + entry.name().length();
    }
    return parts;
  }
}
