package dev.trimaran.cache.core.script;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.digest.Sha1;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The compiled scripts, by their SHA-1. Those that only {@code EVAL} has brought are forgotten when
 * there are too many, the least recently used first: programs that put values into the text of a
 * script would fill the memory otherwise.
 */
public final class ScriptCache {

  /** The most scripts that are kept without {@code SCRIPT LOAD}. */
  public static final int MOST_EVALUATED = 10_000;

  private static final String FLAGS = "flags=";

  private final Interpreter interpreter;
  private final Sha1 sha1 = new Sha1();
  private final Map<String, Script> loaded = new HashMap<>();
  private final LinkedHashMap<String, Script> evaluated = new LinkedHashMap<>(16, 0.75f, true);

  public ScriptCache(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  public int size() {
    return loaded.size() + evaluated.size();
  }

  /** The script of a digest in lower case, or null. */
  @Nullable Script find(String name) {
    Script script = loaded.get(name);
    return script == null ? evaluated.get(name) : script;
  }

  /** The script whose text is an argument, compiled if it is new. */
  Script evaluate(Arguments request, int index) {
    String name = sha1.hex(request.array(), request.offset(index), request.length(index));
    Script script = find(name);
    if (script == null) {
      if (evaluated.size() == MOST_EVALUATED) {
        requireNonNull(evaluated.pollFirstEntry()).getValue().routine().close();
      }
      script = compile(name, request.copy(index));
      evaluated.put(name, script);
    }
    return script;
  }

  /** The same, and it stays until {@link #flush}. */
  Script load(Arguments request, int index) {
    Script script = evaluate(request, index);
    evaluated.remove(script.name());
    loaded.put(script.name(), script);
    return script;
  }

  void flush() {
    for (Map<String, Script> some : List.of(loaded, evaluated)) {
      some.values().forEach(script -> script.routine().close());
      some.clear();
    }
    interpreter.collect();
  }

  private Script compile(String name, byte[] code) {
    if (!Shebang.begins(code)) {
      return new Script(name, Script.Kind.PLAIN, Set.of(), null, interpreter.compile(name, code));
    }
    Shebang shebang = shebang(code);
    return new Script(
        name,
        Script.Kind.DECLARED,
        flags(shebang),
        null,
        interpreter.compile(name, shebang.rest()));
  }

  /** Whether code begins with a valid shebang that has a flag; the code is not compiled. */
  static boolean declares(byte[] code, ScriptFlag flag) {
    try {
      return Shebang.begins(code) && flags(shebang(code)).contains(flag);
    } catch (CommandException _) {
      return false;
    }
  }

  private static Shebang shebang(byte[] code) {
    return Shebang.of(code, "ERR Invalid script shebang", "ERR Invalid engine in script shebang");
  }

  private static Set<ScriptFlag> flags(Shebang shebang) {
    if (!shebang.engine().equals("lua")) {
      throw new CommandException("ERR Unexpected engine in script shebang: #!" + shebang.engine());
    }
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    shebang.options().forEach(option -> addFlags(option, flags));
    return flags;
  }

  private static void addFlags(String option, Set<ScriptFlag> flags) {
    if (!option.startsWith(FLAGS)) {
      throw new CommandException("ERR Unknown lua shebang option: " + option);
    }
    if (option.equals(FLAGS)) {
      return;
    }
    for (String text : option.substring(FLAGS.length()).split(",", -1)) {
      ScriptFlag flag = ScriptFlag.named(text);
      if (flag == null) {
        throw new CommandException("ERR Unexpected flag in script shebang: " + text);
      }
      flags.add(flag);
    }
  }
}
