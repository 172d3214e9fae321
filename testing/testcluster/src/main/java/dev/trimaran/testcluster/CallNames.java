package dev.trimaran.testcluster;

import dev.trimaran.testcluster.CallPlan.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Names calls by their commands and keys, as in {@code INCRBY-balance}, so that a name survives
 * other requests, generated IDs and the state of the script cache. The second call of such a family
 * is {@code INCRBY-balance.2}.
 */
final class CallNames {
  private static final int MAX_FAMILY_LENGTH = 60;

  private final CallPlan plan;
  private final List<String> names = new ArrayList<>();

  CallNames(CallPlan plan) {
    this.plan = plan;
    Map<String, Integer> counts = new HashMap<>();
    for (Call call : plan.calls()) {
      String family = family(call);
      int number = counts.getOrDefault(family, 0) + 1;
      if (!precedesItsSource(names.size())) {
        counts.put(family, number);
      }
      names.add(number == 1 ? family : family + "." + number);
    }
  }

  private static String family(Call call) {
    String words =
        Call.pattern(call.keys()).replace("EVALSHA", "EVAL").replaceAll("\\P{Alpha}+", " ").strip();
    return words.substring(0, Math.min(words.length(), MAX_FAMILY_LENGTH)).strip().replace(' ', '-')
        + (call.isDelivery() ? "-waiting" : "");
  }

  /** An EVALSHA that got NOSCRIPT shares the name of its repetition. */
  private boolean precedesItsSource(int index) {
    Call call = plan.calls().get(index);
    return call.command().contains("EVALSHA")
        && plan.calls().stream()
            .skip(index + 1L)
            .filter(next -> next.command().endsWith("SCRIPT") || family(next).equals(family(call)))
            .limit(1)
            .anyMatch(next -> !next.command().contains("EVALSHA"));
  }

  String of(Step step) {
    return names.get(step.index()) + ":" + step.mode();
  }

  /**
   * Returns the step with a name, or nothing. The rest of its family follows, because threads can
   * make those calls in another order.
   */
  List<Step> resolve(String name) {
    List<Step> named =
        plan.steps().stream().filter(step -> of(step).equalsIgnoreCase(name)).toList().reversed();
    if (named.isEmpty()) {
      return named;
    }
    Step first = named.getFirst();
    Stream<Step> family =
        plan.steps().stream()
            .filter(step ->
                step.mode() == first.mode() && family(step.call()).equals(family(first.call())));
    return Stream.concat(named.stream(), family).distinct().toList();
  }

  @Override
  public String toString() {
    var summary = new RequestSummary();
    names.forEach(summary::add);
    return summary.toString();
  }
}
