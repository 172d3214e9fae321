package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.typed.encoding.ValueCodec;
import java.io.OutputStream;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A machine's class, with the codecs for its state, commands and results.
 *
 * <p>Release 0.4.0 gave insertion order to an {@code EnumMap} or {@code EnumSet} in the initial
 * state, and its logs must be replayed with that order. For such a machine, later releases append a
 * mark to each command, and the first command of the log selects the initial state.
 *
 * @param marksCommands whether the codecs write version 1, and the initial state differs from that
 *     of release 0.4.0
 */
record MachineType<M extends TypedMachine<C, R>, C, R>(
    Class<M> type,
    ValueCodec<M> states,
    ValueCodec<C> commands,
    ValueCodec<R> results,
    boolean marksCommands) {
  /** White space after the JSON, which every release ignores when it decodes. */
  static final byte MARK = ' ';

  /** The maximum size of a state that {@link #applyChecked} checks, as part of the log's format. */
  private static final int MAX_CHECKED_BYTES = 16 << 10;

  static <M extends TypedMachine<C, R>, C, R> MachineType<M, C, R> of(Class<M> type) {
    Checks.argument(
        Modifier.isFinal(type.getModifiers()) && !type.isRecord() && !type.isEnum(),
        type.getName() + " cannot be a state machine; declare it as a final class");
    for (Type parent : type.getGenericInterfaces()) {
      if (parent instanceof ParameterizedType generic
          && (generic.getRawType() == TypedMachine.class
              || generic.getRawType() == TimedMachine.class)) {
        Type[] arguments = generic.getActualTypeArguments();
        var states = new ValueCodec<M>(type, "the state machine");
        states.encodeChecked(ValueCodec.newInstance(type));
        return new MachineType<>(
            type,
            states,
            new ValueCodec<C>(arguments[0], "the command"),
            new ValueCodec<R>(arguments[1], "the result"),
            false);
      }
    }
    throw new IllegalArgumentException(
        "the command and result types of "
            + type.getName()
            + " are unknown; declare it with 'implements TypedMachine<YourCommand, YourResult>'");
  }

  /** Returns this machine with the forms and rules of release 0.8.0. */
  MachineType<M, C, R> inVersion1() {
    M created = ValueCodec.newInstance(type);
    ValueCodec<M> old = states.inVersion1();
    return new MachineType<>(
        type,
        old,
        commands.inVersion1(),
        results.inVersion1(),
        !Arrays.equals(old.encode(created), ValueCodec.withUnsortedEnums(type).encode(created)));
  }

  boolean isCurrent() {
    return states.isCurrent();
  }

  String name() {
    return type.getSimpleName();
  }

  boolean isTimed() {
    return TimedMachine.class.isAssignableFrom(type);
  }

  /** Returns the initial state, with the collection classes that a restored state would have. */
  M initial() {
    return states.decode(states.encode(ValueCodec.newInstance(type)));
  }

  /** Returns the encoded initial state for a log whose first command has no mark. */
  byte[] unmarkedInitial() {
    return ValueCodec.withUnsortedEnums(type).encode(ValueCodec.newInstance(type));
  }

  static boolean isMarked(byte[] encoded) {
    return encoded[encoded.length - 1] == MARK;
  }

  /**
   * Encodes a command and decodes it again, because an unreadable log entry would stop every node.
   */
  byte[] encodeCommand(C command) {
    byte[] encoded =
        commands.encodeChecked(requireNonNull(command, "the command must not be null"));
    return marksCommands
        ? ByteBuffer.allocate(encoded.length + 1).put(encoded).put(MARK).array()
        : encoded;
  }

  /**
   * Applies a command. The result is encoded at once, because it may refer to the mutable state.
   */
  byte[] apply(M machine, C command, long timeMs) {
    return results.encode(call(machine, command, timeMs));
  }

  /**
   * Like {@link #apply}, but if the state is small, also throws unless the new state and the result
   * would be read back unchanged.
   */
  byte[] applyChecked(M machine, C command, long timeMs) {
    if (!states.fitsInto(MAX_CHECKED_BYTES, machine)) {
      return apply(machine, command, timeMs);
    }
    R result = call(machine, command, timeMs);
    if (states.fitsInto(MAX_CHECKED_BYTES, machine)) {
      states.encodeChecked(machine);
    } else {
      states.encodeState(machine, OutputStream::nullOutputStream); // A copy may not fit the heap.
    }
    return results.encodeChecked(result);
  }

  /** Describes a result, in a text that does not depend on the order of its sets and maps. */
  String resultText(byte[] result) {
    return results.canonicalText(results.decode(result));
  }

  /** Describes a state together with that order, to detect any change of one instance. */
  String orderedText(M state) {
    return new String(states.inVersion1().encode(state), UTF_8).substring(1);
  }

  private R call(M machine, C command, long timeMs) {
    R result =
        machine instanceof TimedMachine<?, ?>
            ? timed(machine).apply(command, Instant.ofEpochMilli(timeMs))
            : machine.apply(command);
    return requireNonNull(result, "apply must not return null");
  }

  private TimedMachine<C, R> timed(TypedMachine<C, R> machine) {
    return (TimedMachine<C, R>) machine;
  }

  /** A timer that is due. */
  record Due(Instant time, byte[] command) {
    long timeMs() {
      return millis(time);
    }
  }

  /** Returns the time of the machine's next timer, or {@link Replica#NEVER}. */
  long nextTimerMs(M machine) {
    return isTimed()
        ? timed(machine).nextTimer().map(timer -> millis(timer.time())).orElse(Replica.NEVER)
        : Replica.NEVER;
  }

  /**
   * Returns the machine's next timer if it is due, and otherwise null.
   *
   * @param fired the timer whose command has just been applied, if any
   * @throws RuntimeException if the machine cannot name a usable timer
   */
  @Nullable Due due(M machine, long nowMs, @Nullable Due fired) {
    TimedMachine.Timer<C> timer = isTimed() ? timed(machine).nextTimer().orElse(null) : null;
    if (timer == null || millis(timer.time()) > nowMs) {
      return null;
    }
    var due = new Due(timer.time(), encodeCommand(timer.command()));
    if (fired != null
        && fired.time().equals(due.time())
        && Arrays.equals(fired.command(), due.command())) {
      throw new IllegalStateException(
          "nextTimer returns the same "
              + timer.command().getClass().getSimpleName()
              + " after it has fired; let the command remove its timer, and give timers with"
              + " equal times different commands");
    }
    return due;
  }

  /** Rounds up, so that no timer fires early. */
  private static long millis(Instant time) {
    if (time.getEpochSecond() >= Replica.NEVER / 1000 - 1) {
      return Replica.NEVER;
    }
    return time.isBefore(Instant.EPOCH) ? 0 : time.plusNanos(999_999).toEpochMilli();
  }
}
