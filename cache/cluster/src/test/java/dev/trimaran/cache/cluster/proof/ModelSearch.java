package dev.trimaran.cache.cluster.proof;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.cluster.proof.ModelInvariants.Violation;
import dev.trimaran.cache.cluster.proof.ModelSteps.Step;
import dev.trimaran.cache.cluster.proof.ShardModel.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/** Searches for a trace that ends in a violation, either exhaustively or at random. */
final class ModelSearch {

  /**
   * @param states the number of states that the search has visited
   * @param trace the steps that lead to the violation, if there is one
   */
  record Outcome(int states, Optional<Violation> violation, List<String> trace) {

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder(violation.map(Enum::name).orElse("no violation"));
      for (int i = 0; i < trace.size(); i++) {
        text.append("\n  ").append(i + 1).append(". ").append(trace.get(i));
      }
      return text.toString();
    }
  }

  private ModelSearch() {}

  /** Visits all states breadth first, so the first violation has the shortest trace. */
  static Outcome exhaustive(ShardModel model, List<String> opening) {
    ModelState start = model.after(opening);
    Map<ModelState, ModelState> cameFrom = new HashMap<>();
    cameFrom.put(start, start);
    Queue<ModelState> open = new ArrayDeque<>();
    open.add(start);
    while (!open.isEmpty()) {
      ModelState state = open.remove();
      for (Step step : model.steps(state, ShardModel.RULES)) {
        if (cameFrom.putIfAbsent(step.next(), state) == null) {
          Optional<Violation> violation = ModelInvariants.violation(step.next());
          if (violation.isPresent()) {
            List<String> trace = new ArrayList<>(opening);
            trace.addAll(storyOf(model, step.next(), cameFrom));
            return new Outcome(cameFrom.size(), violation, trace);
          }
          open.add(step.next());
        }
      }
    }
    return new Outcome(cameFrom.size(), Optional.empty(), List.of());
  }

  private static List<String> storyOf(
      ShardModel model, ModelState end, Map<ModelState, ModelState> cameFrom) {
    List<String> backwards = new ArrayList<>();
    ModelState state = end;
    for (ModelState before = cameFrom.get(state);
        before != null && !before.equals(state);
        before = cameFrom.get(state)) {
      for (Step step : model.steps(before, ShardModel.RULES)) {
        if (step.next().equals(state)) {
          backwards.add(step.sentence().get());
          break;
        }
      }
      state = before;
    }
    return backwards.reversed();
  }

  /**
   * Generates one random trace from a seed. Each seed favors some rules and starves others, because
   * many bugs need one kind of step to be delayed for a long time.
   *
   * @param taken receives the rule of each step
   */
  static Outcome random(ShardModel model, long seed, int tries, Consumer<Rule> taken) {
    Randomness random = new SeededRandomness(seed);
    List<Rule> lots = new ArrayList<>();
    for (Rule rule : ShardModel.RULES) {
      lots.addAll(Collections.nCopies(rule.weight << (2 * random.nextInt(3)), rule));
    }
    List<Step> trace = new ArrayList<>();
    ModelState state = model.first();
    for (int i = 0; i < tries; i++) {
      Rule rule = lots.get(random.nextInt(lots.size()));
      List<Step> possible = model.steps(state, List.of(rule));
      if (!possible.isEmpty()) {
        trace.add(possible.get(random.nextInt(possible.size())));
        taken.accept(rule);
        state = trace.getLast().next();
        Optional<Violation> violation = ModelInvariants.violation(state);
        if (violation.isPresent()) {
          List<String> sentences = trace.stream().map(step -> step.sentence().get()).toList();
          return new Outcome(trace.size(), violation, shortened(model, sentences));
        }
      }
    }
    return new Outcome(trace.size(), Optional.empty(), List.of());
  }

  /** Shrinks a trace by removing steps while it stays valid and still ends in a violation. */
  private static List<String> shortened(ShardModel model, List<String> trace) {
    List<String> best = trace;
    for (int i = best.size() - 1; i >= 0; i--) {
      List<String> shorter = new ArrayList<>(best);
      shorter.remove(i);
      if (model.tryAfter(shorter).flatMap(ModelInvariants::violation).isPresent()) {
        best = shorter;
      }
    }
    return best;
  }
}
