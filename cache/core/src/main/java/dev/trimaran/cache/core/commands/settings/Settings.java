package dev.trimaran.cache.core.commands.settings;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.Quoted;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The registry of a running cache's configuration parameters ({@code CONFIG GET}, {@code CONFIG
 * SET}). This class stores the values of some parameters, and reads the values of others from the
 * components that they configure. When a parameter changes, its listeners are called. A request
 * that changes several parameters is applied atomically.
 */
public final class Settings {

  private static final class Parameter {
    private String name = "";
    private final ParameterType kind;
    private Consumer<String> onChange;
    private final @Nullable Supplier<String> source;
    private String value;
    private boolean fixed;

    Parameter(
        ParameterType kind,
        String value,
        Consumer<String> onChange,
        @Nullable Supplier<String> source) {
      this.kind = kind;
      this.value = value;
      this.onChange = onChange;
      this.source = source;
    }

    String value() {
      return source == null ? value : source.get();
    }
  }

  private final Map<String, Parameter> byName = new TreeMap<>();
  private final Set<String> changed = new TreeSet<>();
  private final SortedMap<String, String> configured = new TreeMap<>();

  /**
   * Adds a mutable parameter whose value is stored here. {@code onChange} receives each new value
   * in normalized form.
   */
  public void add(String name, ParameterType kind, String value, Consumer<String> onChange) {
    put(name, new Parameter(kind, value, onChange, null));
  }

  /** Adds a mutable parameter whose current value is read from {@code source}. */
  public void addLive(
      String name, ParameterType kind, Supplier<String> source, Consumer<String> onChange) {
    put(name, new Parameter(kind, "", onChange, source));
  }

  /**
   * Adds a parameter that is read-only for clients. The server can still change it with {@link
   * #set}.
   */
  public void fixed(String name, String value) {
    fixed(name, () -> value);
  }

  /** Adds a read-only parameter whose current value is read from a supplier. */
  public void fixed(String name, Supplier<String> value) {
    Parameter parameter = new Parameter(ParameterType.text(), "", _ -> {}, value);
    parameter.fixed = true;
    put(name, parameter);
  }

  private void put(String name, Parameter parameter) {
    parameter.name = name;
    byName.put(name, parameter);
  }

  /** Adds {@code other} as an alias for a parameter. */
  public void alias(String other, String name) {
    byName.put(other, parameter(name));
  }

  private Parameter parameter(String name) {
    Parameter parameter = byName.get(name.toLowerCase(Locale.ROOT));
    Checks.argument(parameter != null, "unknown parameter " + name);
    return java.util.Objects.requireNonNull(parameter);
  }

  /** Calls the watcher with the current value, and again after each change. */
  public void watch(String name, Consumer<String> watcher) {
    Parameter parameter = parameter(name);
    parameter.onChange = parameter.onChange.andThen(watcher);
    watcher.accept(parameter.value());
  }

  /** Returns all parameter names in alphabetical order. */
  public List<String> names() {
    return List.copyOf(byName.keySet());
  }

  public boolean contains(String name) {
    return byName.containsKey(name.toLowerCase(Locale.ROOT));
  }

  public String text(String name) {
    return parameter(name).value();
  }

  public long number(String name) {
    return Long.parseLong(text(name));
  }

  /**
   * Sets a parameter from the server's own configuration. This method can also set parameters that
   * are read-only for clients.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  public void set(String name, String value) {
    Parameter parameter = parameter(name);
    parameter.value = parameter.kind.normalize(value);
    parameter.onChange.accept(parameter.value);
  }

  /** Returns the name under which a parameter was added, given that name or an alias. */
  public String canonicalName(String name) {
    return parameter(name).name;
  }

  /** Records that the current values of these parameters come from the server's configuration. */
  public void markConfigured(String... names) {
    for (String name : names) {
      configured.put(name, text(name));
    }
  }

  /** Returns the values recorded by {@link #markConfigured}, regardless of later changes. */
  public SortedMap<String, String> configured() {
    return new TreeMap<>(configured);
  }

  /** Sets the value that {@code CONFIG GET} reports, without calling the parameter's listeners. */
  public void report(String name, String value) {
    parameter(name).value = value;
  }

  /** Removes a parameter from {@link #changes}. Returns whether the parameter was listed there. */
  public boolean forgetChange(String name) {
    return changed.remove(name);
  }

  /** Changes several parameters atomically on behalf of a client. */
  public void change(Map<String, String> values) {
    Map<Parameter, String> normalized = new LinkedHashMap<>();
    List<String> names = new ArrayList<>();
    values.forEach((name, value) -> {
      Parameter parameter = byName.get(name.toLowerCase(Locale.ROOT));
      if (parameter == null) {
        throw new CommandException(
            "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'");
      }
      if (parameter.fixed) {
        throw setFailure(name, "can't set immutable config");
      }
      try {
        if (normalized.put(parameter, parameter.kind.normalize(value)) != null) {
          throw setFailure(name, "duplicate parameter");
        }
        names.add(name);
      } catch (IllegalArgumentException e) {
        throw setFailure(name, String.valueOf(e.getMessage()));
      }
    });
    normalized.forEach((parameter, value) -> {
      parameter.value = value;
      parameter.onChange.accept(value);
    });
    names.forEach(name -> changed.add(canonicalName(name)));
  }

  /**
   * Returns the parameters that clients have changed, one per line. Each line contains the name
   * followed by the quoted value.
   */
  public String changes() {
    StringBuilder lines = new StringBuilder();
    for (String name : changed) {
      lines.append(name).append(' ');
      lines.append(Quoted.of(text(name).getBytes(StandardCharsets.UTF_8))).append('\n');
    }
    return lines.toString();
  }

  private static CommandException setFailure(String name, String reason) {
    return new CommandException(
        "ERR CONFIG SET failed (possibly related to argument '%s') - %s".formatted(name, reason));
  }
}
