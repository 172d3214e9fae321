package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Shortens a list of actions that makes a test fail. This is a form of delta debugging (Zeller and
 * Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002).
 */
public final class Shrinker {

  private Shrinker() {}

  /**
   * Tries to remove blocks of actions, first large blocks and then smaller ones, and keeps each
   * removal after which the plan still fails. A removal can make an earlier attempt succeed, so the
   * result is minimal only if shrinking it again removes nothing.
   *
   * @param plan actions that make the test fail
   * @param maxAttempts the maximum number of calls to {@code fails}
   * @param fails runs the test with a part of the plan, and returns whether it fails in the same
   *     way
   */
  public static <A> List<A> shrink(List<A> plan, int maxAttempts, Predicate<List<A>> fails) {
    Checks.argument(maxAttempts >= 0, "maxAttempts must not be negative");
    List<A> best = plan;
    int attempts = 0;
    for (int size = Math.max(1, plan.size() / 2); size > 0; size /= 2) {
      for (int end = best.size(); end > 0 && attempts < maxAttempts; end -= size) {
        List<A> rest = new ArrayList<>(best);
        rest.subList(Math.max(0, end - size), end).clear();
        attempts++;
        if (fails.test(rest)) {
          best = rest;
        }
      }
    }
    return best;
  }
}
