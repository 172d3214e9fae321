package dev.trimaran.apichaos.check;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.apichaos.history.Request;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.linearizability.Call;
import dev.trimaran.linearizability.Call.Outcome;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Model;
import dev.trimaran.linearizability.Verdict;
import java.util.List;

/** Checks that the operations on each key of a map, or on each counter, are linearizable. */
final class RegisterChecker implements Model<Long, Request, Long> {

  private static final int MIN_OPERATIONS = 30;

  static Result check(List<Operation> operations) {
    Result result =
        switch (Checker.of(new RegisterChecker())
            .check(operations.stream().map(RegisterChecker::call).toList())) {
          case Verdict.Linearizable<Request, Long> _ -> Result.of(List.of());
          case Verdict.Violation<Request, Long> violation ->
              Result.of(List.of(violation.toString()));
          case Verdict.Inconclusive<Request, Long> limit ->
              new Result(
                  "",
                  Findings.inconclusive(
                      "the search for an order of the operations on "
                          + limit.key()
                          + " reached its limit"));
        };
    return result
        .counting(count(operations, Outcome.OK), "operations acknowledged", MIN_OPERATIONS)
        .counting(count(operations, Outcome.FAILED), "failed", 0)
        .counting(count(operations, Outcome.UNKNOWN), "of unknown outcome", 0);
  }

  private static long count(List<Operation> operations, Outcome outcome) {
    return operations.stream().filter(each -> each.outcome() == outcome).count();
  }

  /** Invocations get even positions and completions odd positions, so equal times overlap. */
  private static Call<Request, Long> call(Operation operation) {
    boolean isUnknown = operation.outcome() == Outcome.UNKNOWN;
    return new Call<>(
        operation.process(),
        operation.request(),
        operation.outcome(),
        operation.succeeded() ? Long.valueOf(operation.result()) : null,
        2 * operation.invoked(),
        isUnknown ? Call.NEVER : 2 * operation.completed() + 1,
        operation.invoked(),
        isUnknown ? -1 : operation.completed());
  }

  @Override
  public Long initial() {
    return 0L;
  }

  @Override
  public Step<Long, Long> apply(Long state, Request request) {
    return switch (request.action()) {
      case GET -> new Step<>(state, state);
      case REMOVE -> new Step<>(0L, state == 0 ? 0L : 1L);
      case PUT -> new Step<>(request.value(), 0L);
      case PUT_IF_ABSENT, REPLACE ->
          state == request.expected() ? new Step<>(request.value(), 1L) : new Step<>(state, 0L);
      case COMPUTE, INCREMENT -> new Step<>(state + 1, state + 1);
      case WATCHED, ACQUIRE, FENCED_PUT, JOB, CACHE_PUT, CACHE_GET, NEAR_HITS, AUDIT, FAULT ->
          throw new IllegalArgumentException(request + " does not access a register");
    };
  }

  @Override
  public boolean isReadOnly(Request request) {
    return request.action() == Action.GET;
  }

  @Override
  public Object key(Request request) {
    return request.key();
  }
}
