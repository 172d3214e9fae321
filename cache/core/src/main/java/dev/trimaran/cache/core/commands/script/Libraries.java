package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.packed.TableMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The function libraries. Libraries are part of the data set, so they are written to the
 * append-only log and to snapshots. Function names are unique across all libraries, ignoring case.
 */
public final class Libraries {

  /** The policy for existing libraries when new libraries are loaded. */
  enum Policy {
    /** Keeps the existing libraries. A name conflict is an error. */
    APPEND,
    /** Keeps the existing libraries, but replaces any with the same name. */
    REPLACE,
    /** Deletes all existing libraries. */
    FLUSH
  }

  private static final int MAX_REMOVED_NAMES = 1024;

  private final Interpreter interpreter;
  private final TableMemory memory;
  private Map<String, Library> byName = new TreeMap<>();
  private Map<String, Script> functions = new HashMap<>();

  /**
   * The libraries most recently removed through another node, and not loaded or deleted here since.
   */
  private final LinkedHashSet<String> removedElsewhere = new LinkedHashSet<>();

  /** Creates libraries without a memory limit. */
  public Libraries(Interpreter interpreter) {
    this(interpreter, new TableMemory(new ValueLimits()));
  }

  public Libraries(Interpreter interpreter, TableMemory memory) {
    this.memory = memory;
    this.interpreter = interpreter;
  }

  /** Returns all libraries, sorted by name. */
  public Collection<Library> all() {
    return Collections.unmodifiableCollection(byName.values());
  }

  public int functionCount() {
    return functions.size();
  }

  @Nullable Script function(String name) {
    return functions.get(name.toLowerCase(Locale.ROOT));
  }

  /** Loads libraries from their code atomically: if one fails, none is added. */
  void add(List<byte[]> codes, Policy policy, Supplier<BooleanSupplier> timer) {
    add(codes, policy, timer, memory::checkRoom);
  }

  private void add(
      List<byte[]> codes,
      Policy policy,
      Supplier<BooleanSupplier> timer,
      LongConsumer checkGrowth) {
    long growth = policy == Policy.FLUSH ? -memory.bytes() : 0;
    Map<String, Library> next = new TreeMap<>(policy == Policy.FLUSH ? Map.of() : byName);
    List<Library> loaded = new ArrayList<>();
    try {
      for (byte[] code : codes) {
        String name = Library.nameOf(code);
        if (policy != Policy.REPLACE && next.containsKey(name)) {
          throw new CommandException("ERR Library '" + name + "' already exists");
        }
        loaded.add(Library.load(code, interpreter, timer.get()));
        Library replaced = next.put(name, loaded.getLast());
        growth += loaded.getLast().bytes();
        if (replaced != null && replaced == byName.get(name)) {
          growth -= replaced.bytes();
        }
        checkGrowth.accept(growth);
      }
      functions = functionsOf(next.values(), loaded);
    } catch (CommandException error) {
      loaded.forEach(Library::close);
      throw error;
    }
    loaded.addAll(byName.values());
    loaded.stream().filter(library -> next.get(library.name()) != library).forEach(Library::close);
    byName = next;
    memory.set(next.values().stream().mapToLong(Library::bytes).sum());
    removedElsewhere.removeIf(next::containsKey);
  }

  /**
   * Returns a map from function name to function for all libraries. The newly loaded libraries are
   * processed last, so that if two names conflict, the error message uses the capitalization from
   * the new library.
   */
  private static Map<String, Script> functionsOf(Collection<Library> all, List<Library> loaded) {
    Map<String, Script> index = new HashMap<>();
    for (Library library : all.stream().sorted(Comparator.comparing(loaded::contains)).toList()) {
      for (Script function : library.functions()) {
        if (index.put(function.name().toLowerCase(Locale.ROOT), function) != null) {
          throw new CommandException("ERR Function " + function.name() + " already exists");
        }
      }
    }
    return index;
  }

  /**
   * Removes the named libraries and loads libraries that another node has already accepted. The
   * usual timeout and memory limits for loading a library do not apply.
   */
  public void replace(List<String> names, List<byte[]> codes) {
    names.stream().filter(byName::containsKey).forEach(this::remove);
    removedElsewhere.addAll(names);
    interpreter.withoutLimits(() -> add(codes, Policy.REPLACE, () -> () -> true, _ -> {}));
    while (removedElsewhere.size() > MAX_REMOVED_NAMES) {
      removedElsewhere.removeFirst();
    }
  }

  /** Returns true, once, if the library has been removed through another node. */
  boolean confirmRemoval(String name) {
    return removedElsewhere.remove(name);
  }

  void remove(String name) {
    Library library = byName.remove(name);
    if (library == null) {
      throw new CommandException("ERR Library not found");
    }
    functions = functionsOf(byName.values(), List.of());
    library.close();
    memory.add(-library.bytes());
  }

  void flush() {
    byName.values().forEach(Library::close);
    byName.clear();
    memory.set(0);
    functions.clear();
    removedElsewhere.clear();
    interpreter.collect();
  }
}
