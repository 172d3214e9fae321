package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.linearizability.Call;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Presents the specification of a single key to the generic checker. */
record SpecificationAdapter<S>(Specification<S> specification)
    implements dev.trimaran.linearizability.Specification<S, Operation, Answer> {

  private enum EquivalenceClass {
    DELETE,
    UNOBSERVED_PUT
  }

  static Call<Operation, Answer> toCall(Operation operation) {
    return new Call<>(
        "process " + operation.process(),
        operation,
        switch (operation.outcome()) {
          case OK -> Call.Outcome.OK;
          case FAIL -> Call.Outcome.FAILED;
          case INFO -> Call.Outcome.UNKNOWN;
        },
        operation.answer(),
        operation.invoked(),
        operation.ended(),
        operation.invokedNanos(),
        operation.endedNanos());
  }

  /** When the checker truncates a history, calls in progress lose their recorded outcome. */
  static Operation toOperation(Call<Operation, Answer> call) {
    Operation recorded = call.operation();
    return call.completed() == recorded.ended() ? recorded : recorded.withoutOutcome();
  }

  @Override
  public S initial() {
    return specification.initial();
  }

  @Override
  public @Nullable S after(S state, Call<Operation, Answer> call) {
    return specification.after(state, toOperation(call));
  }

  @Override
  public boolean isTooLate(S state, Call<Operation, Answer> call) {
    return specification.isTooLate(state, call.operation());
  }

  @Override
  public boolean isReadOnly(Operation operation) {
    return operation.command().isReadOnly();
  }

  @Override
  public Object key(Operation operation) {
    return operation.command().key();
  }

  /**
   * All deletes are interchangeable. Two puts are interchangeable if neither value was ever
   * observed, which means that no get returns it and no compare-and-set expects it.
   */
  @Override
  public Function<Operation, Object> equivalence(List<Call<Operation, Answer>> history) {
    Set<String> observed = new HashSet<>();
    for (Call<Operation, Answer> call : history) {
      Answer answer = call.result();
      if (answer != null && answer.value() != null) {
        observed.add(answer.value());
      }
      if (call.operation().command() instanceof Command.CompareAndSet cas) {
        observed.add(cas.expected());
      }
    }
    return operation -> {
      if (operation.command() instanceof Command.Put put && !observed.contains(put.value())) {
        return EquivalenceClass.UNOBSERVED_PUT;
      }
      return operation.command() instanceof Command.Delete ? EquivalenceClass.DELETE : operation;
    };
  }
}
