package dev.trimaran.chaos.specification;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.linearizability.Specification;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The specification of one key in a store that numbers its writes as etcd does. Every write to the
 * store gets the next revision. Each key has two numbers: the revision of its last write, and a
 * version, which counts the writes since the key was created. The checker uses versions to detect a
 * command that was applied twice, and revisions to constrain the order of operations.
 */
public final class KeyValueSpecification implements Specification<KeyValueSpecification.KeyState> {

  /**
   * The state of a key.
   *
   * @param value the value, or null if the key does not exist
   * @param modRevision the revision of the last write, or a lower bound for it if {@code known} is
   *     false
   * @param known whether {@code modRevision} is exact. If not, the actual revision is greater
   * @param version the number of writes since the key was created, or 0 if the key does not exist
   * @param seen the highest store revision in any response so far
   */
  public record KeyState(
      @Nullable String value, long modRevision, boolean known, long version, long seen) {

    @Nullable KeyState afterObserving(long revision) {
      if (revision == Answer.NOT_GIVEN) {
        return this;
      }
      return revision < seen ? null : new KeyState(value, modRevision, known, version, revision);
    }

    @Nullable KeyState afterWrite(@Nullable String newValue, long revision) {
      long newVersion = newValue == null ? 0 : version + 1;
      if (revision == Answer.NOT_GIVEN) {
        return new KeyState(newValue, seen, false, newVersion, seen);
      }
      return revision <= seen ? null : new KeyState(newValue, revision, true, newVersion, revision);
    }
  }

  @Override
  public KeyState initial() {
    return new KeyState(null, 0, true, 0, 0);
  }

  @Override
  public @Nullable KeyState after(KeyState state, Operation operation) {
    return switch (operation.command()) {
      case Command.Get get -> afterRead(state, operation.requireAnswer());
      case Command.Put put -> afterWrite(state, true, put.value(), operation.answer());
      case Command.CompareAndSet cas ->
          afterWrite(state, cas.expected().equals(state.value()), cas.value(), operation.answer());
      case Command.Delete delete ->
          afterWrite(state, state.value() != null, null, operation.answer());
    };
  }

  /**
   * Returns whether the operation's response reports a revision that is too old for the given
   * state. Revisions only increase, so the operation cannot be placed later in the order either.
   */
  @Override
  public boolean isTooLate(KeyState state, Operation operation) {
    Answer answer = operation.requireAnswer();
    if (answer.revision() == Answer.NOT_GIVEN) {
      return false;
    }
    boolean wrote = answer.succeeded() && !operation.command().isReadOnly();
    return answer.revision() < state.seen() + (wrote ? 1 : 0);
  }

  private static @Nullable KeyState afterRead(KeyState state, Answer answer) {
    if (!Objects.equals(answer.value(), state.value())
        || differs(answer.version(), state.version())) {
      return null;
    }
    KeyState learned = state;
    if (state.value() != null && answer.modRevision() != Answer.NOT_GIVEN) {
      long reported = answer.modRevision();
      if (state.known() ? reported != state.modRevision() : reported <= state.modRevision()) {
        return null;
      }
      learned =
          new KeyState(
              state.value(), reported, true, state.version(), Math.max(reported, state.seen()));
    }
    return learned.afterObserving(answer.revision());
  }

  private static boolean differs(long reported, long actual) {
    return reported != Answer.NOT_GIVEN && reported != actual;
  }

  private static @Nullable KeyState afterWrite(
      KeyState state, boolean isConditionMet, @Nullable String value, @Nullable Answer answer) {
    if (answer == null) {
      return isConditionMet ? state.afterWrite(value, Answer.NOT_GIVEN) : state;
    }
    if (answer.succeeded() != isConditionMet) {
      return null;
    }
    return isConditionMet
        ? state.afterWrite(value, answer.revision())
        : state.afterObserving(answer.revision());
  }
}
