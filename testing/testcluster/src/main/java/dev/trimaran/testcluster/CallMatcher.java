package dev.trimaran.testcluster;

import dev.trimaran.testcluster.Call.Similarity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which planned call each request of one run repeats. Runs differ in their random values,
 * their number of polls and the order of their threads, so a position does not identify a call.
 *
 * <ol>
 *   <li>A request repeats the most similar call that this run has not yet made.
 *   <li>A request with known keys, or one that resembles a poll, is never taken for a less similar
 *       call. Otherwise an additional poll would receive the fault of the test's own call.
 *   <li>A call that was assigned to a request with other keys is assigned again if a closer request
 *       arrives, because the first request may have been a poll that the plan lacks. A retry has
 *       the keys of its first attempt, so it is never closer.
 *   <li>Equal requests are distinguished by the line of the test method. A request can precede its
 *       call's line, as an asynchronous call does. If more equal requests arrive than were planned,
 *       it was probably a poll, so the call is assigned again on its own line.
 * </ol>
 */
final class CallMatcher {

  private final List<Call> calls;
  private final Map<Similarity, Map<List<String>, List<Integer>>> indexes =
      new EnumMap<>(Similarity.class);
  private final Map<Integer, Similarity> assigned = new HashMap<>();
  private final Set<Integer> assignedEarly = new HashSet<>();
  private final Set<Integer> awaitingLine = new HashSet<>();

  CallMatcher(List<Call> calls) {
    this.calls = List.copyOf(calls);
    for (Similarity similarity : Similarity.values()) {
      for (int i = 0; i < calls.size(); i++) {
        indexes
            .computeIfAbsent(similarity, _ -> new HashMap<>())
            .computeIfAbsent(calls.get(i).signature(similarity), _ -> new ArrayList<>())
            .add(i);
      }
    }
  }

  /** Returns the index of the call that the run's next request repeats, or -1. */
  synchronized int match(Call request) {
    boolean hasKnownKeys = !similarTo(request, Similarity.KEYS).isEmpty();
    for (Similarity similarity : List.of(Similarity.values()).reversed()) {
      List<Integer> similar = similarTo(request, similarity);
      Optional<Integer> best = choose(request, similar, similarity);
      if (best.isPresent()) {
        assigned.put(best.get(), similarity);
        if (similarity == Similarity.TEXT && request.line() < calls.get(best.get()).line()) {
          assignedEarly.add(best.get());
        }
        return best.get();
      }
      for (Integer index : similar) {
        if (similarity == Similarity.TEXT && assignedEarly.remove(index)) {
          assigned.remove(index);
          awaitingLine.add(index);
        }
      }
      if ((similarity == Similarity.TEXT && !similar.isEmpty())
          || (similarity == Similarity.KEYS && hasKnownKeys)
          || similar.stream().anyMatch(i -> calls.get(i).isPoll())) {
        break;
      }
    }
    return -1;
  }

  /** Returns the indexes of the calls that have at least this similarity to the request. */
  List<Integer> similarTo(Call request, Similarity similarity) {
    return indexes
        .getOrDefault(similarity, Map.of())
        .getOrDefault(request.signature(similarity), List.of());
  }

  private Optional<Integer> choose(Call request, List<Integer> similar, Similarity similarity) {
    boolean knowsLine =
        similarity == Similarity.TEXT
            && similar.stream().anyMatch(i -> calls.get(i).line() == request.line());
    return similar.stream()
        .filter(i -> isAvailable(i, similarity))
        .filter(
            i -> !(knowsLine || awaitingLine.contains(i)) || calls.get(i).line() <= request.line())
        .min(
            Comparator.<Integer, Boolean>comparing(i -> calls.get(i).line() != request.line())
                .thenComparing(i -> assigned.containsKey(i))
                .thenComparing(Comparator.naturalOrder()));
  }

  private boolean isAvailable(int index, Similarity similarity) {
    Similarity earlier = assigned.get(index);
    return earlier == null
        || (earlier.compareTo(Similarity.KEYS) < 0 && earlier.compareTo(similarity) < 0);
  }
}
