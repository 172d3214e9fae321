package dev.trimaran.apichaos.check;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.History;
import dev.trimaran.apichaos.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that each watch has delivered the map's entries as of some revision, and then exactly the
 * changes after that revision, in order. The watch of a killed process ends early.
 */
final class WatchChecker {

  private static final int MIN_EVENTS = 30;

  private record Event(String key, long value) {
    @Override
    public String toString() {
      return value == 0 ? "the removal of " + key : key + "=" + value;
    }
  }

  private WatchChecker() {}

  static Result check(History history) {
    String prefix = Fixture.mapPrefix(Fixture.REGISTERS);
    List<Event> changes =
        history.changes().stream()
            .filter(change -> change.key().startsWith(prefix))
            .map(change ->
                new Event(
                    change.key().substring(prefix.length()),
                    change.isDeletion() ? 0 : Long.parseLong(change.value())))
            .toList();
    if (changes.isEmpty()) {
      return Result.of(List.of()).counting(0, "changes read from the store", 1);
    }
    Map<String, List<Event>> watches = new TreeMap<>();
    Set<String> complete = new HashSet<>();
    for (Operation event : history.all(Action.WATCHED)) {
      if (!complete.contains(event.process())) {
        watches
            .computeIfAbsent(event.process(), _ -> new ArrayList<>())
            .add(new Event(event.key(), event.value()));
      }
      if (event.key().equals(Fixture.END)) {
        complete.add(event.process());
      }
    }
    List<String> violations = new ArrayList<>();
    watches.forEach((process, events) ->
        mismatch(events, changes).ifPresent(text -> violations.add(process + " received " + text)));
    return Result.of(violations)
        .counting(
            watches.values().stream().mapToInt(List::size).sum(), "events delivered", MIN_EVENTS)
        .counting(complete.size(), "watches reached the last change", Fixture.APPLICATIONS.size());
  }

  /** Tries each revision as the start of the watch, and describes the end of the longest match. */
  private static Optional<String> mismatch(List<Event> events, List<Event> changes) {
    Map<String, Event> entries = new HashMap<>();
    int longest = 0;
    String description =
        "initial entries that the map never had, beginning with " + events.getFirst();
    for (int start = 0; start < changes.size(); start++) {
      int matched = Math.min(entries.size(), events.size());
      List<Event> initial = events.subList(0, matched);
      if (initial.stream().allMatch(event -> event.equals(entries.get(event.key())))
          && Set.copyOf(initial).size() == matched) {
        int next = start;
        while (matched < events.size()
            && next < changes.size()
            && events.get(matched).equals(changes.get(next))) {
          matched++;
          next++;
        }
        if (matched == events.size()) {
          return Optional.empty();
        }
        if (matched > longest) {
          longest = matched;
          description =
              "%s as event %s, instead of %s"
                  .formatted(
                      events.get(matched),
                      matched + 1,
                      next < changes.size() ? changes.get(next) : "nothing");
        }
      }
      Event change = changes.get(start);
      if (change.value() == 0) {
        entries.remove(change.key());
      } else {
        entries.put(change.key(), change);
      }
    }
    return Optional.of(description);
  }
}
