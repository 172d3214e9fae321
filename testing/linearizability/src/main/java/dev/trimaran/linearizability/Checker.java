package dev.trimaran.linearizability;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether a history is linearizable, one {@linkplain Specification#key key} at a time. This
 * is sufficient because a history is linearizable if and only if the calls for each key are
 * linearizable (Herlihy and Wing, theorem 1). A checker is immutable and can be reused.
 *
 * @param <O> the type of operations
 * @param <R> the type of results
 */
public final class Checker<O, R> {

  /** The default maximum number of search states per key. */
  public static final long DEFAULT_MAX_STATES = 2_000_000;

  /** The default timeout for checking a whole history. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private final Specification<?, O, R> specification;
  private final long maxStates;
  private final Duration timeout;
  private final boolean parallel;

  private Checker(
      Specification<?, O, R> specification, long maxStates, Duration timeout, boolean parallel) {
    this.specification = specification;
    this.maxStates = maxStates;
    this.timeout = timeout;
    this.parallel = parallel;
  }

  /** Creates a checker for a {@link Model} or another specification, with the default limits. */
  public static <O, R> Checker<O, R> of(Specification<?, O, R> specification) {
    Objects.requireNonNull(
        specification.initial(),
        "the initial state must not be null; use Optional for an absent value");
    return new Checker<>(specification, DEFAULT_MAX_STATES, DEFAULT_TIMEOUT, false);
  }

  /**
   * Returns a checker that stores at most this many search states per key. Each takes about 200
   * bytes in addition to the model's state.
   */
  public Checker<O, R> withMaxStates(long states) {
    if (states <= 0) {
      throw new IllegalArgumentException(
          "the maximum number of states must be positive: " + states);
    }
    return new Checker<>(specification, states, timeout, parallel);
  }

  /** Returns a checker with this timeout for checking a whole history. */
  public Checker<O, R> withTimeout(Duration newTimeout) {
    if (!newTimeout.isPositive()) {
      throw new IllegalArgumentException("the timeout must be positive: " + newTimeout);
    }
    return new Checker<>(specification, maxStates, newTimeout, parallel);
  }

  /** Returns a checker that checks the keys in parallel. The specification must be thread-safe. */
  public Checker<O, R> inParallel() {
    return new Checker<>(specification, maxStates, timeout, true);
  }

  /**
   * Checks the history. The verdict is a {@link Verdict.Violation} if the calls for any key are not
   * linearizable. Otherwise, it is {@link Verdict.Inconclusive} if the search for any key exceeded
   * a limit, and {@link Verdict.Linearizable} if no search did.
   *
   * @throws IllegalStateException if the specification modifies a state
   */
  public Verdict<O, R> check(List<Call<O, R>> history) {
    long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
    Map<Object, List<Call<O, R>>> keys = new LinkedHashMap<>();
    for (Call<O, R> call :
        history.stream().sorted(Comparator.comparingLong(Call::invoked)).toList()) {
      keys.computeIfAbsent(specification.key(call.operation()), _ -> new ArrayList<>()).add(call);
    }
    var stream = parallel ? keys.entrySet().parallelStream() : keys.entrySet().stream();
    List<Verdict<O, R>> verdicts =
        stream.map(key -> checkKey(specification, key.getKey(), key.getValue(), deadline)).toList();
    long states = 0;
    Verdict<O, R> undecided = null;
    for (Verdict<O, R> verdict : verdicts) {
      switch (verdict) {
        case Verdict.Violation<O, R> violation -> {
          return violation;
        }
        case Verdict.Inconclusive<O, R> inconclusive -> undecided = inconclusive;
        case Verdict.Linearizable<O, R> passed -> states += passed.searchStates();
      }
    }
    return undecided != null ? undecided : new Verdict.Linearizable<>(states);
  }

  /**
   * Asserts that the history is proven linearizable. This method works with any test framework.
   *
   * @throws AssertionError with an explanation if the history is not linearizable, if the check is
   *     inconclusive, or if no call returned a result, because such a history proves nothing
   */
  public void assertLinearizable(List<Call<O, R>> history) {
    if (history.stream().noneMatch(call -> call.outcome() == Call.Outcome.OK)) {
      throw new AssertionError(
          ("None of the %s recorded calls returned a result, so there is nothing to check. Make sure"
                  + " that the clients reach the system and finish before history() is called.")
              .formatted(history.size()));
    }
    Verdict<O, R> verdict = check(history);
    if (!verdict.isLinearizable()) {
      throw new AssertionError(verdict.toString());
    }
  }

  private <S> Verdict<O, R> checkKey(
      Specification<S, O, R> typed, Object key, List<Call<O, R>> calls, long deadline) {
    Search.Result<S, O, R> result = new Search<>(typed, calls).run(maxStates, deadline);
    return switch (result.status()) {
      case FOUND -> new Verdict.Linearizable<>(result.states());
      case EXHAUSTED -> new Shrinker<>(typed, result, maxStates, deadline).violation(key);
      case ABANDONED -> new Verdict.Inconclusive<>(key, result.states(), calls.size());
    };
  }
}
