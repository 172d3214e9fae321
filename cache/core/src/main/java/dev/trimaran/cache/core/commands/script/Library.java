package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.model.CommandException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A library of functions that were loaded together.
 *
 * @param code the source code as the client sent it, including the shebang (the first line, which
 *     starts with {@code #!})
 */
public record Library(String name, byte[] code, List<Script> functions) {

  private static final String NAME_PREFIX = "name=";
  private static final String INVALID_METADATA = "ERR Invalid library metadata";

  /** Returns the library name declared in the code's shebang. */
  static String nameOf(byte[] code) {
    if (!Shebang.isPresent(code)) {
      throw new CommandException("ERR Missing library metadata");
    }
    Shebang shebang = Shebang.of(code, INVALID_METADATA, INVALID_METADATA);
    String name = null;
    for (String option : shebang.options()) {
      if (!option.regionMatches(true, 0, NAME_PREFIX, 0, NAME_PREFIX.length())) {
        throw new CommandException("ERR Invalid metadata value given: " + option);
      }
      if (name != null) {
        throw new CommandException(
            "ERR Invalid metadata value, name argument was given multiple times");
      }
      name = option.substring(NAME_PREFIX.length());
    }
    if (name == null) {
      throw new CommandException("ERR Library name was not given");
    }
    if (!Script.isValidName(name)) {
      throw new CommandException(
          "ERR Library names can only contain letters, numbers, or underscores(_) and must be at"
              + " least one character long");
    }
    if (!shebang.engine().equalsIgnoreCase("lua")) {
      throw new CommandException("ERR Engine '" + shebang.engine() + "' not found");
    }
    return name;
  }

  /** Runs the code, which registers the functions. */
  static Library load(byte[] code, Interpreter interpreter, BooleanSupplier mayContinue) {
    String name = nameOf(code);
    List<Script> functions =
        interpreter.load(Shebang.of(code, INVALID_METADATA, INVALID_METADATA).rest(), mayContinue);
    if (functions.isEmpty()) {
      throw new CommandException("ERR No functions registered");
    }
    return new Library(name, code, functions);
  }

  void close() {
    functions.forEach(function -> function.routine().close());
  }

  /** Returns the approximate heap usage. Snapshots and a cluster's table also hold the code. */
  long bytes() {
    return 3L * code.length
        + functions.stream().mapToLong(each -> Script.bytes(each.name(), each.description())).sum();
  }
}
