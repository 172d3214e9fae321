package dev.trimaran.cache.core.commands.hyperloglog;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Locale;

/** {@code PFDEBUG}, which shows the internal representation of a HyperLogLog. */
final class HyperLogLogDebug {

  private static final CommandException MISSING =
      new CommandException("ERR The specified key does not exist");
  private static final CommandException NOT_SPARSE =
      new CommandException("ERR HLL encoding is not sparse");

  private final Sketch sketch = new Sketch();

  void run(Call call) {
    long handle = call.find(2, Access.WRITE, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      throw MISSING;
    }
    Keyspace keys = call.keys();
    sketch.open(keys.array(handle), keys.offset(handle), keys.length(handle));
    String subcommand = call.arguments().shortText(1);
    keys.markEdited(handle);
    switch (subcommand.toLowerCase(Locale.ROOT)) {
      case "getreg" -> registers(call, handle);
      case "decode" -> decode(call);
      case "encoding" -> call.reply().simple(sketch.isDense() ? "dense" : "sparse");
      case "todense" -> call.reply().integer(makeDense(call, handle) ? 1 : 0);
      default -> throw new CommandException("ERR Unknown PFDEBUG subcommand '" + subcommand + "'");
    }
  }

  private boolean makeDense(Call call, long handle) {
    if (sketch.isDense()) {
      return false;
    }
    sketch.makeDense();
    sketch.store(call.keys(), handle);
    call.dirty(1);
    return true;
  }

  private void registers(Call call, long handle) {
    makeDense(call, handle);
    call.reply().array(Registers.COUNT);
    for (int i = 0; i < Registers.COUNT; i++) {
      call.reply().integer(Registers.get(sketch.array(), sketch.offset() + Sketch.HEADER_BYTES, i));
    }
  }

  private void decode(Call call) {
    if (sketch.isDense()) {
      throw NOT_SPARSE;
    }
    call.reply().bulk(sketch.runs());
  }
}
