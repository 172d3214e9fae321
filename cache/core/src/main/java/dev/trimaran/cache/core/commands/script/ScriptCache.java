package dev.trimaran.cache.core.commands.script;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.TableMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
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
 * are limited in number and size, and the least recently used script is evicted first. Without this
 * limit, an application that embeds values in its script text would add a script with every call,
 * and eventually fill the memory.
 */
public final class ScriptCache {

  /** The maximum number of cached scripts that were not added by {@code SCRIPT LOAD}. */
  public static final int MAX_EVALUATED = 10_000;

  /**
   * The maximum total source size of the cached scripts that were not added by {@code SCRIPT LOAD}.
   */
  public static final int MAX_EVALUATED_BYTES = 32 << 20;

  /** The number of hexadecimal digits in a script's digest. */
  public static final int DIGEST_LENGTH = 40;

  private static final String FLAGS_PREFIX = "flags=";

  /** The heap that a cached script needs besides its source. */
  private static final int ENTRY_BYTES = 288;

  /**
   * The text of a cached script, which a cluster node passes on to other nodes.
   *
   * @param loaded whether the script was added by {@code SCRIPT LOAD}
   */
  @SuppressWarnings("ArrayRecordComponent") // Never modified or compared.
  public record Source(byte[] code, boolean loaded) {}

  private record Entry(Script script, Source source) {}

  private final Interpreter interpreter;
  private final Map<String, Entry> loaded = new HashMap<>();
  private final LinkedHashMap<String, Entry> evaluated = new LinkedHashMap<>(16, 0.75f, true);

  private final ValueLimits limits;
  private final TableMemory loadedMemory;
  private final TableMemory evaluatedMemory;

  private long generation = 1;

  public ScriptCache(Interpreter interpreter, ValueLimits limits) {
    this.limits = limits;
    loadedMemory = new TableMemory(limits);
    evaluatedMemory = new TableMemory(limits);
    this.interpreter = interpreter;
  }

  public int size() {
    return loaded.size() + evaluated.size();
  }

  /** Returns a positive number that increases with each {@code SCRIPT FLUSH}. */
  public long generation() {
    return generation;
  }

  /** Returns the text of the script with the given lowercase digest, or null. Counts as a use. */
  public @Nullable Source source(String name) {
    Entry entry = entry(name);
    return entry == null ? null : entry.source();
  }

  /**
   * Caches the script whose source is the given argument, without running it. Does nothing if the
   * script cannot be compiled.
   *
   * @param load whether to keep the script until {@link #flush}
   */
  public void addIfValid(Arguments request, int index, boolean load) {
    try {
      if (load) {
        load(request, index);
      } else {
        getOrCompile(request, index);
      }
    } catch (CommandException e) {
      // The node that runs the script reports the error.
    }
  }

  /** Returns the script with the given lowercase digest, or null. */
  @Nullable Script find(String name) {
    Entry entry = entry(name);
    return entry == null ? null : entry.script();
  }

  private @Nullable Entry entry(String name) {
    Entry entry = loaded.get(name);
    return entry == null ? evaluated.get(name) : entry;
  }

  /** Returns the script whose source is the given argument, compiling it if necessary. */
  Script getOrCompile(Arguments request, int index) {
    String name = digest(request, index);
    Script script = find(name);
    if (script == null) {
      long bytes = bytes(request.length(index));
      limits.checkRoom(2 * bytes);
      makeRoom(bytes);
      byte[] code = request.copy(index);
      script = compile(name, code);
      evaluated.put(name, new Entry(script, new Source(code, false)));
      evaluatedMemory.add(bytes);
    }
    return script;
  }

  private static String digest(Arguments request, int index) {
    return Digests.sha1Hex(request.array(), request.offset(index), request.length(index));
  }

  private static long bytes(int sourceLength) {
    return ENTRY_BYTES + Bytes.padded(sourceLength);
  }

  private void makeRoom(long bytes) {
    evaluatedMemory.checkRoom(bytes - evaluatedMemory.bytes());
    while (evaluated.size() >= MAX_EVALUATED
        || evaluatedMemory.shouldEvict(bytes)
        || (!evaluated.isEmpty() && evaluatedMemory.bytes() + bytes > MAX_EVALUATED_BYTES)) {
      Entry evicted = requireNonNull(evaluated.pollFirstEntry()).getValue();
      evaluatedMemory.add(-bytes(evicted.source().code().length));
      evicted.script().routine().close();
    }
  }

  /** Compiles a script if necessary, and keeps it until {@link #flush}. */
  Script load(Arguments request, int index) {
    long bytes = bytes(request.length(index));
    if (!loaded.containsKey(digest(request, index))) {
      loadedMemory.checkRoom(bytes);
    }
    Script script = getOrCompile(request, index);
    Entry entry = evaluated.remove(script.name());
    if (entry != null) {
      evaluatedMemory.add(-bytes);
      loadedMemory.add(bytes);
      loaded.put(script.name(), new Entry(script, new Source(entry.source().code(), true)));
    }
    return script;
  }

  void flush() {
    for (Map<String, Entry> entries : List.of(loaded, evaluated)) {
      entries.values().forEach(entry -> entry.script().routine().close());
      entries.clear();
    }
    evaluatedMemory.set(0);
    loadedMemory.set(0);
    generation++;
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
    } catch (CommandException e) {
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
