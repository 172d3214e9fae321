package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.typed.encoding.ValueCodec;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/** A machine's class, with the codecs for its state, commands and results. */
record MachineType<M extends TypedMachine<C, R>, C, R>(
    Class<M> type, ValueCodec<M> states, ValueCodec<C> commands, ValueCodec<R> results) {

  static <M extends TypedMachine<C, R>, C, R> MachineType<M, C, R> of(Class<M> type) {
    Checks.argument(
        Modifier.isFinal(type.getModifiers()) && !type.isRecord() && !type.isEnum(),
        type.getName() + " cannot be a state machine; declare it as a final class");
    for (Type parent : type.getGenericInterfaces()) {
      if (parent instanceof ParameterizedType generic
          && generic.getRawType() == TypedMachine.class) {
        Type[] arguments = generic.getActualTypeArguments();
        return new MachineType<>(
            type,
            new ValueCodec<M>(type, "the state machine"),
            new ValueCodec<C>(arguments[0], "the command"),
            new ValueCodec<R>(arguments[1], "the result"));
      }
    }
    throw new IllegalArgumentException(
        "the command and result types of "
            + type.getName()
            + " are unknown; declare it with 'implements TypedMachine<YourCommand, YourResult>'");
  }

  /** Returns the initial state, with the collection classes that a restored state would have. */
  M initial() {
    return states.decode(states.encode(ValueCodec.newInstance(type)));
  }

  /**
   * Encodes a command and decodes it again, because an unreadable log entry would stop every node.
   */
  byte[] encodeCommand(C command) {
    byte[] encoded = commands.encode(requireNonNull(command, "the command must not be null"));
    commands.decode(encoded);
    return encoded;
  }

  /**
   * Applies a command. The result is encoded at once, because it may refer to the mutable state.
   */
  byte[] apply(M machine, C command) {
    return results.encode(requireNonNull(machine.apply(command), "apply must not return null"));
  }
}
