package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.Operation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The specification of a plain register. It checks only values and ignores revisions. */
final class RegisterSpecification implements Specification<RegisterSpecification.RegisterState> {

  /** The value of a register, or null if it is empty. */
  public record RegisterState(@Nullable String value) {}

  @Override
  public RegisterState initial() {
    return new RegisterState(null);
  }

  @Override
  public @Nullable RegisterState after(RegisterState state, Operation operation) {
    return switch (operation.command()) {
      case Command.Get get ->
          Objects.equals(operation.requireAnswer().value(), state.value()) ? state : null;
      case Command.Put put -> new RegisterState(put.value());
      case Command.CompareAndSet cas ->
          conditional(state, cas.expected().equals(state.value()), cas.value(), operation.answer());
      case Command.Delete delete ->
          conditional(state, state.value() != null, null, operation.answer());
    };
  }

  private static @Nullable RegisterState conditional(
      RegisterState state,
      boolean isConditionMet,
      @Nullable String value,
      @Nullable Answer answer) {
    if (answer != null && answer.succeeded() != isConditionMet) {
      return null;
    }
    return isConditionMet ? new RegisterState(value) : state;
  }
}
