package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code BITFIELD} and {@code BITFIELD_RO}, which treat a string as an array of integers of any
 * width. One command can read and write several integers.
 */
final class BitFields {

  private static final Word GET = Word.of("GET");
  private static final Word SET = Word.of("SET");
  private static final Word INCRBY = Word.of("INCRBY");
  private static final Word OVERFLOW = Word.of("OVERFLOW");
  private static final CommandException BAD_OVERFLOW =
      new CommandException("ERR Invalid OVERFLOW type specified");
  private static final CommandException READ_ONLY =
      new CommandException("ERR BITFIELD_RO only supports the GET subcommand");

  /** One operation of a {@code BITFIELD} command. */
  private sealed interface Operation {
    IntegerType type();

    long bit();
  }

  private record Get(IntegerType type, long bit) implements Operation {}

  private record Set(IntegerType type, long bit, long value, Overflow overflow)
      implements Operation {}

  private record Increment(IntegerType type, long bit, long increment, Overflow overflow)
      implements Operation {}

  private final ValueLimits limits;
  private final BitString string;

  BitFields(ValueLimits limits) {
    this.limits = limits;
    string = new BitString(limits);
  }

  void run(Call call) {
    run(call, false);
  }

  void runReadOnly(Call call) {
    run(call, true);
  }

  private void run(Call call, boolean readOnly) {
    List<Operation> operations = parse(call);
    long highest = -1;
    for (Operation operation : operations) {
      if (!(operation instanceof Get)) {
        highest = Math.max(highest, operation.bit() + operation.type().width() - 1);
      }
    }
    if (highest < 0) {
      read(call, operations);
    } else if (readOnly) {
      throw READ_ONLY;
    } else {
      write(call, operations, highest);
    }
  }

  private List<Operation> parse(Call call) {
    List<Operation> operations = new ArrayList<>();
    Overflow overflow = Overflow.WRAP;
    int at = 2;
    while (at < call.count()) {
      int remaining = call.count() - at - 1;
      if (call.arguments().is(at, OVERFLOW) && remaining >= 1) {
        overflow = overflow(call, at + 1);
        at += 2;
      } else if (call.arguments().is(at, GET) && remaining >= 2) {
        IntegerType type = IntegerType.of(call, at + 1);
        operations.add(new Get(type, bit(call, at, type)));
        at += 3;
      } else if (call.arguments().is(at, SET) && remaining >= 3) {
        IntegerType type = IntegerType.of(call, at + 1);
        operations.add(new Set(type, bit(call, at, type), call.integer(at + 3), overflow));
        at += 4;
      } else if (call.arguments().is(at, INCRBY) && remaining >= 3) {
        IntegerType type = IntegerType.of(call, at + 1);
        operations.add(new Increment(type, bit(call, at, type), call.integer(at + 3), overflow));
        at += 4;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    return operations;
  }

  private long bit(Call call, int operation, IntegerType type) {
    return BitOffset.of(call, operation + 2, type.width(), limits);
  }

  private static Overflow overflow(Call call, int index) {
    for (Overflow overflow : Overflow.values()) {
      if (call.arguments().is(index, overflow.word)) {
        return overflow;
      }
    }
    throw BAD_OVERFLOW;
  }

  private static void read(Call call, List<Operation> operations) {
    Keyspace keys = call.keys();
    long handle = call.find(1, Access.READ, ValueType.STRING);
    call.reply().array(operations.size());
    for (Operation operation : operations) {
      call.reply().integer(handle == Keyspace.ABSENT ? 0 : read(keys, handle, operation));
    }
  }

  private static long read(Keyspace keys, long handle, Operation operation) {
    IntegerType type = operation.type();
    byte[] array = keys.array(handle);
    int offset = keys.offset(handle);
    int length = keys.length(handle);
    return type.wrap(Bits.read(array, offset, length, operation.bit(), type.width()));
  }

  private void write(Call call, List<Operation> operations, long highest) {
    Keyspace keys = call.keys();
    long handle = string.ensureBit(call, highest);
    long changes = 0;
    call.reply().array(operations.size());
    for (Operation operation : operations) {
      long before = read(keys, handle, operation);
      Long after = after(operation, before);
      if (after == null) {
        call.reply().nil();
        continue;
      }
      call.reply().integer(operation instanceof Increment ? after : before);
      if (!(operation instanceof Get) && (string.hasGrown() || before != after)) {
        int width = operation.type().width();
        Bits.write(keys.array(handle), keys.offset(handle), operation.bit(), width, after);
        changes++;
      }
    }
    if (changes > 0) {
      keys.touch(handle);
      call.changed(KeyEvent.STRING, "setbit", 1);
      call.dirty(changes - 1);
    } else if (string.hasGrown()) {
      // No field changed its value, so no keyspace event is published. However, the string grew, so
      // the command must still be written to the append-only log.
      call.dirty(1);
    }
  }

  /**
   * Returns the value of the field after the operation. Returns null if the result overflows and
   * the overflow mode is {@code FAIL}.
   */
  private static @Nullable Long after(Operation operation, long before) {
    return switch (operation) {
      case Get _ -> before;
      case Set set -> applyOverflow(set.type(), set.value(), 0, set.overflow());
      case Increment add -> applyOverflow(add.type(), before, add.increment(), add.overflow());
    };
  }

  private static @Nullable Long applyOverflow(
      IntegerType type, long value, long increment, Overflow overflow) {
    int direction = Overflow.direction(type, value, increment);
    if (direction == 0) {
      return value + increment;
    }
    return switch (overflow) {
      case WRAP -> type.wrap(value + increment);
      case SAT -> direction > 0 ? type.maxValue() : type.minValue();
      case FAIL -> null;
    };
  }
}
