package dev.trimaran.testcluster;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.trimaran.testcluster.Call.Similarity;
import dev.trimaran.testcluster.model.FailureMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls of one test that are made to fail, in the order of their numbers. */
record CallPlan(List<Call> calls) {

  static final CallPlan EMPTY = new CallPlan(List.of());

  /** The number of repetitions of a poll that fail for each line of the test method. */
  static final int POLL_SAMPLES = 3;

  /** One call, by its index, and the way in which it fails. */
  record Step(int index, Call call, FailureMode mode) {

    String id() {
      return (index + 1) + ":" + mode;
    }
  }

  /**
   * Plans the calls of a run without faults. Polls and deliveries come last, so that their varying
   * number does not change the numbers of the other calls.
   *
   * @param background requests that are known to come from background threads
   */
  static CallPlan of(List<Call> recorded, int maxRepeats, List<Call> background) {
    var ongoing = new CallMatcher(background);
    List<Call> calls = recorded;
    List<Call> polls = new ArrayList<>();
    for (Similarity level :
        List.of(Similarity.TEXT, Similarity.TEXT_PATTERN, Similarity.KEY_PATTERN)) {
      var counts = calls.stream().collect(groupingBy(call -> call.signature(level), counting()));
      Map<List<Object>, Integer> samples = new HashMap<>();
      List<Call> others = new ArrayList<>();
      for (Call call : calls) {
        long count = counts.getOrDefault(call.signature(level), 0L);
        // A long series with different keys is usually a loop of the test itself.
        boolean isPoll =
            (count > maxRepeats && level != Similarity.KEY_PATTERN)
                || !ongoing.similarTo(call, level).isEmpty();
        if (!isPoll) {
          others.add(call);
        } else if (samples.merge(List.of(call.signature(level), call.line()), 1, Integer::sum)
            <= POLL_SAMPLES) {
          polls.add(call.asPoll());
        }
      }
      calls = others;
    }
    return new CallPlan(
        Stream.concat(calls.stream(), polls.stream())
            .sorted(Comparator.comparing(Call::isDelivery))
            .toList());
  }

  /** Appends the calls of another plan that resemble none of this plan's calls. */
  CallPlan extendedBy(CallPlan other, int maxAdded) {
    var matcher = new CallMatcher(calls);
    List<Call> all = new ArrayList<>(calls);
    for (Call call : other.calls) {
      if (matcher.match(call) < 0 && matcher.similarTo(call, Similarity.KEY_PATTERN).isEmpty()) {
        all.add(call);
      }
    }
    return new CallPlan(all.stream().limit((long) calls.size() + maxAdded).toList());
  }

  long countWithoutPolls() {
    return calls.stream().filter(call -> !call.isPoll() && !call.isDelivery()).count();
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      for (FailureMode mode : calls.get(i).modes()) {
        steps.add(new Step(i, calls.get(i), mode));
      }
    }
    return steps;
  }

  Optional<Step> step(String id) {
    return steps().stream().filter(step -> step.id().equalsIgnoreCase(id)).findFirst();
  }
}
