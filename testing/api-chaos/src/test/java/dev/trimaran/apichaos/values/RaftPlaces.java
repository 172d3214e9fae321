package dev.trimaran.apichaos.values;

import static java.util.Objects.requireNonNull;

import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.typed.NodeOptions;
import dev.trimaran.raft.typed.TypedMachine;
import dev.trimaran.raft.typed.TypedNode;
import dev.trimaran.raft.typed.encoding.ValueCodec;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Passes a value through typed Raft. Restarting a node takes longer than all other places together,
 * so most pairs use only the codec.
 */
final class RaftPlaces {
  private static final int PAIRS_PER_NODE = 50;

  private RaftPlaces() {}

  /** Typed Raft rejects a class that has no constructor without parameters. */
  static boolean accepts(Version.Pair pair) {
    return Stream.concat(pair.before().root().parts(), pair.after().root().parts())
        .allMatch(type -> !(type instanceof Struct struct) || isConstructible(struct));
  }

  private static boolean isConstructible(Struct struct) {
    return struct.shape() == Shape.KOTLIN
        ? struct.members().stream().allMatch(member -> member.initial() != null)
        : struct.shape() == Shape.RECORD || struct.shape().isMutable();
  }

  static boolean usesNode(Version.Pair pair) {
    return pair.seed() % PAIRS_PER_NODE == 0 && accepts(pair) && !pair.before().isKotlin();
  }

  static Outcome command(Trial trial) {
    var bytes = new ByteArrayOutputStream();
    return Trial.attempt(
        IllegalArgumentException.class,
        () -> bytes.writeBytes(codec(trial.writerClass()).encode(trial.value)),
        () -> new Outcome.Read(codec(trial.readerClass()).decode(bytes.toByteArray())));
  }

  static Outcome state(Trial trial) {
    var bytes = new ByteArrayOutputStream();
    return Trial.attempt(
        IllegalArgumentException.class,
        () -> encodeState(trial, bytes),
        () ->
            new Outcome.Read(
                codec(trial.readerClass()).decode(new ByteArrayInputStream(bytes.toByteArray()))));
  }

  /** Release 0.8.0 takes a stream, and later releases take a supplier of streams. */
  private static void encodeState(Trial trial, ByteArrayOutputStream bytes) {
    Method method =
        Stream.of(ValueCodec.class.getMethods())
            .filter(each -> each.getName().equals("encodeState"))
            .findFirst()
            .orElseThrow();
    Supplier<OutputStream> emptied =
        () -> {
          bytes.reset();
          return bytes;
        };
    boolean takesStream = method.getParameterTypes()[1] == OutputStream.class;
    try {
      method.invoke(codec(trial.writerClass()), trial.value, takesStream ? bytes : emptied);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private static ValueCodec<Object> codec(Class<Object> type) {
    return new ValueCodec<>(type, "the value");
  }

  /** A node keeps the command in its state, and the other version starts from its snapshot. */
  static Outcome restart(Trial trial, Path parent) {
    var options =
        NodeOptions.of(1, List.of("127.0.0.1:" + FreePorts.pick()), parent.resolve(trial.name()))
            .withTimeout(Await.TIMEOUT);
    try (var node = start(trial.classes.load(trial.writer, "Machine"), options)) {
      node.execute(trial.value);
    } catch (IOException | RuntimeException e) {
      return new Outcome.Rejected(e.toString());
    }
    try (var node = start(trial.classes.load(trial.reader, "Machine"), options)) {
      return new Outcome.Read(node.query(RaftPlaces::lastCommand));
    } catch (IOException e) {
      String message = e.toString();
      return message.contains("cannot read")
          ? new Outcome.Failed(message)
          : new Outcome.Crashed(message);
    }
  }

  @SuppressWarnings("unchecked") // JavaSource declares the machine.
  private static TypedNode<TypedMachine<Object, Boolean>, Object, Boolean> start(
      Class<?> machine, NodeOptions options) throws IOException {
    return TypedNode.start((Class<TypedMachine<Object, Boolean>>) machine, options);
  }

  private static Object lastCommand(Object machine) {
    try {
      return requireNonNull(machine.getClass().getField("last").get(machine));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
