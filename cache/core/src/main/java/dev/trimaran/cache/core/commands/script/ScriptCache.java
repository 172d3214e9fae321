package dev.trimaran.cache.core.commands.script;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.commands.digest.Sha1;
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
 * A cache of compiled scripts, indexed by the SHA-1 digest of their source. Scripts added by {@code
 * SCRIPT LOAD} are kept until {@code SCRIPT FLUSH}. Scripts that were added only by {@code EVAL}
 * are limited in number, and the least recently used script is evicted first. Without this limit,
 * an application that embeds values in its script text would add a script with every call, and
 * eventually fill the memory.
 */
public final class ScriptCache {

  /** The maximum number of cached scripts that were not added by {@code SCRIPT LOAD}. */
  public static final int MAX_EVALUATED = 10_000;

  private static final String FLAGS_PREFIX = "flags=";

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

  /** Returns the script with the given lowercase digest, or null. */
  @Nullable Script find(String name) {
    Script script = loaded.get(name);
    return script == null ? evaluated.get(name) : script;
  }

  /** Returns the script whose source is the given argument, compiling it if necessary. */
  Script getOrCompile(Arguments request, int index) {
    String name = sha1.hex(request.array(), request.offset(index), request.length(index));
    Script script = find(name);
    if (script == null) {
      if (evaluated.size() == MAX_EVALUATED) {
        requireNonNull(evaluated.pollFirstEntry()).getValue().routine().close();
      }
      script = compile(name, request.copy(index));
      evaluated.put(name, script);
    }
    return script;
  }

  /** Compiles a script if necessary, and keeps it until {@link #flush}. */
  Script load(Arguments request, int index) {
    Script script = getOrCompile(request, index);
    evaluated.remove(script.name());
    loaded.put(script.name(), script);
    return script;
  }

  void flush() {
    for (Map<String, Script> scripts : List.of(loaded, evaluated)) {
      scripts.values().forEach(script -> script.routine().close());
      scripts.clear();
    }
    interpreter.collect();
  }

  private Script compile(String name, byte[] code) {
    if (!Shebang.isPresent(code)) {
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

  /**
   * Returns whether the code declares the flag in a valid shebang (a first line that starts with
   * {@code #!}). Does not compile the code.
   */
  static boolean declares(byte[] code, ScriptFlag flag) {
    try {
      return Shebang.isPresent(code) && flags(shebang(code)).contains(flag);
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
    if (!option.startsWith(FLAGS_PREFIX)) {
      throw new CommandException("ERR Unknown lua shebang option: " + option);
    }
    if (option.equals(FLAGS_PREFIX)) {
      return;
    }
    for (String text : option.substring(FLAGS_PREFIX.length()).split(",", -1)) {
      ScriptFlag flag = ScriptFlag.fromText(text);
      if (flag == null) {
        throw new CommandException("ERR Unexpected flag in script shebang: " + text);
      }
      flags.add(flag);
    }
  }
}
