package dev.trimaran.events.toolkit.process.steps;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The pending deadlines (named timers) of one process manager instance. They are computed by
 * replaying the instance's history, in which each {@link ProcessStep} records the actions taken in
 * response to one event, expired deadline or rejected command.
 */
public final class OpenDeadlines {

  private final UnaryOperator<String> currentName;
  private final Map<String, Deadline> open = new LinkedHashMap<>();

  /** The instant of each pending deadline that was set for a time before its step's input. */
  private final Map<String, Instant> passedInstants = new HashMap<>();

  private boolean ended;

  public OpenDeadlines(UnaryOperator<String> currentName) {
    this.currentName = currentName;
  }

  /** Adds a deadline from a snapshot, instead of the steps that the snapshot summarizes. */
  public void restore(Deadline deadline) {
    open.put(deadline.name(), deadline);
  }

  public void apply(ProcessStep step, RecordedEvent event) {
    open.values().removeIf(deadline -> deadline.id().equals(step.input()));
    for (ProcessStep.Entry entry : step.entries()) {
      switch (entry) {
        case ProcessStep.Entry.Reminded(String name, var after, var due, var instant) -> {
          var id = DerivedIds.id(step.input(), "deadline " + name);
          String renamed = currentName.apply(name);
          var cause = StepLog.causedBy(event);
          open.put(
              renamed, new Deadline(step.process(), renamed, due, id, event.position(), cause));
          if (instant != null && instant.isBefore(due)) {
            passedInstants.put(renamed, instant);
          } else {
            passedInstants.remove(renamed);
          }
        }
        case ProcessStep.Entry.Cancelled(String name) -> open.remove(currentName.apply(name));
        case ProcessStep.Entry.Ended _ -> ended = true;
        case ProcessStep.Entry.Sent _ -> {}
        case ProcessStep.Entry.Remembered _ -> {}
      }
    }
    passedInstants.keySet().retainAll(open.keySet());
  }

  /**
   * Returns the deadline to deliver when the given deadline is due, or null if that is not pending.
   * All instants that had passed are due at the same time, and the earliest must expire first.
   */
  public @Nullable Deadline firstDueWith(UUID id) {
    Deadline first =
        open.values().stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
    if (first == null) {
      return null;
    }
    for (Deadline other : open.values()) {
      if (other.due().equals(first.due()) && requested(other).isBefore(requested(first))) {
        first = other;
      }
    }
    return first;
  }

  private Instant requested(Deadline deadline) {
    return passedInstants.getOrDefault(deadline.name(), deadline.due());
  }

  /** Returns the number of deadlines that would be pending after the given step. */
  public int sizeAfter(ProcessStep step) {
    Set<String> names = new HashSet<>();
    for (Deadline deadline : open.values()) {
      if (!deadline.id().equals(step.input())) {
        names.add(deadline.name());
      }
    }
    for (ProcessStep.Entry entry : step.entries()) {
      switch (entry) {
        case ProcessStep.Entry.Reminded(String name, var after, var due, var instant) ->
            names.add(currentName.apply(name));
        case ProcessStep.Entry.Cancelled(String name) -> names.remove(currentName.apply(name));
        case ProcessStep.Entry.Ended _ -> {
          return 0;
        }
        case ProcessStep.Entry.Sent _ -> {}
        case ProcessStep.Entry.Remembered _ -> {}
      }
    }
    return names.size();
  }

  public Collection<Deadline> all() {
    return ended ? List.of() : List.copyOf(open.values());
  }

  public boolean isEnded() {
    return ended;
  }
}
