package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ReadTable.Notation;
import dev.trimaran.apichaos.values.ValueType.Instance;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One value of a pair, which one version writes and the other reads. */
final class Trial {
  final Version.Pair pair;
  final Version writer;
  final Version reader;
  final CompiledClasses classes;
  final Object value;

  /** An unrelated object of the reader's class. */
  final Object other;

  private final Instance description;

  Trial(Version.Pair pair, boolean isUpgrade, CompiledClasses classes) {
    this.pair = pair;
    this.classes = classes;
    writer = isUpgrade ? pair.before() : pair.after();
    reader = isUpgrade ? pair.after() : pair.before();
    var samples = new Samples(new SplittableRandom(~pair.seed()));
    description = (Instance) samples.of(writer.root());
    value = classes.create(writer, description);
    other = classes.create(reader, (Instance) samples.of(reader.root()));
  }

  /** Returns a name that no other trial has. */
  String name() {
    return writer.holder() + "_" + Long.toUnsignedString(pair.seed());
  }

  @SuppressWarnings("unchecked") // The generated classes have no common supertype.
  Class<Object> writerClass() {
    return (Class<Object>) value.getClass();
  }

  @SuppressWarnings("unchecked")
  Class<Object> readerClass() {
    return (Class<Object>) other.getClass();
  }

  ReadTable.Result expected(Notation notation) {
    return ReadTable.read(description, reader.root(), notation);
  }

  /** Returns the object that must be read, or null if the read must fail. */
  @Nullable Object objectOf(ReadTable.Result expected) {
    Instance read = expected.value();
    return read == null ? null : classes.create(reader, read);
  }

  /** Writes and then reads. Only an exception of the given class is a proper failure. */
  static Outcome attempt(
      Class<? extends Exception> failure, Runnable write, Supplier<Outcome> read) {
    try {
      write.run();
    } catch (RuntimeException e) {
      return new Outcome.Rejected(e.toString());
    }
    try {
      return read.get();
    } catch (RuntimeException e) {
      return failure.isInstance(e)
          ? new Outcome.Failed(e.toString())
          : new Outcome.Crashed(e.toString());
    }
  }
}
