package dev.trimaran.cache.core.script;

import dev.trimaran.cache.core.model.CommandException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The libraries of functions. They are data: the journal and snapshots keep them. The name of a
 * function stands once in all of them, in whatever case.
 */
public final class Libraries {

  /** What happens to the libraries that are there when others come. */
  enum Policy {
    /** They stay, and a new one must not have the name of one of them. */
    APPEND,
    /** They stay, unless a new one has their name. */
    REPLACE,
    /** They go. */
    FLUSH
  }

  private final Interpreter interpreter;
  private Map<String, Library> byName = new TreeMap<>();
  private Map<String, Script> functions = new HashMap<>();

  public Libraries(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /** All, by their names. */
  public Collection<Library> all() {
    return Collections.unmodifiableCollection(byName.values());
  }

  public int functionCount() {
    return functions.size();
  }

  @Nullable Script function(String name) {
    return functions.get(name.toLowerCase(Locale.ROOT));
  }

  /** Loads libraries from their code: all of them, or none. */
  void add(List<byte[]> codes, Policy policy, Supplier<BooleanSupplier> timer) {
    Map<String, Library> next = new TreeMap<>(policy == Policy.FLUSH ? Map.of() : byName);
    List<Library> made = new ArrayList<>();
    try {
      for (byte[] code : codes) {
        String name = Library.nameOf(code);
        if (policy != Policy.REPLACE && next.containsKey(name)) {
          throw new CommandException("ERR Library '" + name + "' already exists");
        }
        made.add(Library.load(code, interpreter, timer.get()));
        next.put(name, made.getLast());
      }
      functions = functionsOf(next.values(), made);
    } catch (CommandException refused) {
      made.forEach(Library::close);
      throw refused;
    }
    made.addAll(byName.values());
    made.stream().filter(library -> next.get(library.name()) != library).forEach(Library::close);
    byName = next;
  }

  /** The new libraries come last, so that an error spells a name as they do. */
  private static Map<String, Script> functionsOf(Collection<Library> all, List<Library> made) {
    Map<String, Script> found = new HashMap<>();
    for (Library library : all.stream().sorted(Comparator.comparing(made::contains)).toList()) {
      for (Script function : library.functions()) {
        if (found.put(function.name().toLowerCase(Locale.ROOT), function) != null) {
          throw new CommandException("ERR Function " + function.name() + " already exists");
        }
      }
    }
    return found;
  }

  /**
   * Removes libraries, and loads code that another node has accepted: it has no time limit here.
   */
  public void replace(List<String> names, List<byte[]> codes) {
    names.stream().filter(byName::containsKey).forEach(this::remove);
    add(codes, Policy.REPLACE, () -> () -> true);
  }

  void remove(String name) {
    Library library = byName.remove(name);
    if (library == null) {
      throw new CommandException("ERR Library not found");
    }
    functions = functionsOf(byName.values(), List.of());
    library.close();
  }

  void flush() {
    byName.values().forEach(Library::close);
    byName.clear();
    functions.clear();
    interpreter.collect();
  }
}
