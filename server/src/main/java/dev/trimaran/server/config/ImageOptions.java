package dev.trimaran.server.config;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The options of a container whose configuration was written for the image of etcd, Redis or
 * KurrentDB. An option is an environment variable or a flag. This class holds both the options and
 * the Trimaran settings derived from them. Option names are compared without regard to case, dashes
 * and underscores.
 */
final class ImageOptions {

  private static final Set<String> YES = Set.of("yes", "true", "1");
  private static final Set<String> NO = Set.of("no", "false", "0");

  private final Map<String, Value> given = new TreeMap<>();
  private final Map<String, String> conflicts = new TreeMap<>();
  private final Set<String> used = new TreeSet<>();
  private final Map<Setting, Value> settings = new EnumMap<>(Setting.class);

  private static String normalize(String name) {
    return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
  }

  /**
   * Adds the environment variables that start with a prefix. The prefix is removed from their
   * names.
   */
  void addVariables(Map<String, String> environment, String prefix) {
    environment.forEach((name, text) -> {
      if (name.startsWith(prefix)) {
        put(name.substring(prefix.length()), new Value(text, new SettingSource.Environment(name)));
      }
    });
  }

  /** Adds the variables of two equivalent prefixes, which must agree on each option in use. */
  void addVariables(Map<String, String> environment, String prefix, String other) {
    addVariables(environment, prefix);
    addVariables(environment, other);
    environment.forEach((name, text) -> {
      String option = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
      if (!option.isEmpty() && !environment.getOrDefault(other + option, text).equals(text)) {
        conflicts.put(normalize(option), name + " and " + other + option);
      }
    });
  }

  /**
   * Adds flags of the forms {@code --name=value}, {@code --name word...} and {@code --name}. A flag
   * without a value means true. As in Redis, one argument may contain both a name and its value,
   * separated by a space. The values of repeated {@code --save} flags are concatenated.
   */
  void addFlags(List<String> words) {
    int at = 0;
    while (at < words.size()) {
      String word = words.get(at++);
      if (!word.startsWith("--")) {
        throw new ConfigException(
            "the image accepts only flags and does not read a configuration file");
      }
      String[] parts = word.substring(2).split("[= ]", 2);
      List<String> values = new ArrayList<>(List.of(parts).subList(1, parts.length));
      while (at < words.size() && !words.get(at).startsWith("--")) {
        values.add(words.get(at++));
      }
      String text = values.isEmpty() ? "true" : String.join(" ", values);
      text = text.equals("\"\"") ? "" : text;
      Value earlier = given.get(parts[0]);
      if (parts[0].equals("save") && earlier != null && !text.isEmpty()) {
        text = (earlier.text() + " " + text).strip();
      }
      put(parts[0], new Value(text, new SettingSource.Flag(parts[0])));
    }
  }

  void put(String name, Value value) {
    given.put(normalize(name), value);
  }

  /**
   * Returns the value of the first option in {@code names} that is set, and marks all the options
   * in {@code names} as used.
   */
  Optional<Value> take(String... names) {
    Optional<Value> first = Optional.empty();
    for (String name : names) {
      used.add(normalize(name));
      String conflict = conflicts.get(normalize(name));
      if (conflict != null) {
        throw new ConfigException(conflict + " have different values; remove one of them");
      }
      first = first.or(() -> Optional.ofNullable(given.get(normalize(name))));
    }
    return first;
  }

  String text(String defaultValue, String... names) {
    return take(names).map(Value::text).orElse(defaultValue);
  }

  boolean isOn(boolean defaultValue, String... names) {
    Value value = take(names).orElse(null);
    if (value == null) {
      return defaultValue;
    }
    String word = value.text().toLowerCase(Locale.ROOT);
    if (!YES.contains(word) && !NO.contains(word)) {
      throw new ConfigException("%s is '%s'; expected yes or no".formatted(value.origin(), word));
    }
    return YES.contains(word);
  }

  /**
   * Finds the first option in {@code names} that is set, and copies its value into {@code setting}.
   */
  void copy(Setting setting, String... names) {
    take(names).ifPresent(value -> settings.put(setting, value));
  }

  void set(Setting setting, String text) {
    settings.put(setting, new Value(text, new SettingSource.Default()));
  }

  void set(Setting setting, Value value) {
    settings.put(setting, value);
  }

  /**
   * Throws an exception if any of the named options is set. Used for unsupported options that would
   * be unsafe to ignore. The error message omits the value, which may be a secret.
   */
  void reject(String remedy, String... names) {
    Value value = take(names).orElse(null);
    if (value != null) {
      throw new ConfigException(value.origin() + " is not supported; " + remedy);
    }
  }

  Map<Setting, Value> settings() {
    return settings;
  }

  /**
   * Returns the sources of the options that the user gave but that were not translated into any
   * setting.
   */
  List<SettingSource> unused() {
    return given.entrySet().stream()
        .filter(entry -> !used.contains(entry.getKey()))
        .map(entry -> entry.getValue().origin())
        .toList();
  }
}
