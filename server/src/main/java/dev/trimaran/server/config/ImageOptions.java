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
 * The variables and flags that were meant for another product's image, and the settings made of
 * them. Names are compared without case, dashes and underscores.
 */
final class ImageOptions {

  private static final Set<String> YES = Set.of("yes", "true", "1");
  private static final Set<String> NO = Set.of("no", "false", "0");

  private final Map<String, Value> given = new TreeMap<>();
  private final Set<String> used = new TreeSet<>();
  private final Map<Setting, Value> settings = new EnumMap<>(Setting.class);

  private static String plain(String name) {
    return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
  }

  /** Takes the variables that begin with a prefix, by the rest of their names. */
  void variables(Map<String, String> environment, String prefix) {
    environment.forEach((name, text) -> {
      if (name.startsWith(prefix)) {
        put(name.substring(prefix.length()), new Value(text, new SettingSource.Environment(name)));
      }
    });
  }

  /**
   * Takes {@code --name=value}, {@code --name word...} and {@code --name}, which means true. As in
   * Redis, a name and its value may be one argument, and repeated {@code --save} flags add up.
   */
  void flags(List<String> words) {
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
    given.put(plain(name), value);
  }

  /** The value of the first of these names that has one. All of them count as understood. */
  Optional<Value> take(String... names) {
    Optional<Value> first = Optional.empty();
    for (String name : names) {
      used.add(plain(name));
      first = first.or(() -> Optional.ofNullable(given.get(plain(name))));
    }
    return first;
  }

  String text(String otherwise, String... names) {
    return take(names).map(Value::text).orElse(otherwise);
  }

  boolean isOn(boolean otherwise, String... names) {
    Value value = take(names).orElse(null);
    if (value == null) {
      return otherwise;
    }
    String word = value.text().toLowerCase(Locale.ROOT);
    if (!YES.contains(word) && !NO.contains(word)) {
      throw new ConfigException("%s is '%s'; expected yes or no".formatted(value.origin(), word));
    }
    return YES.contains(word);
  }

  /** Gives a setting the value of the first of these names that has one. */
  void copy(Setting setting, String... names) {
    take(names).ifPresent(value -> settings.put(setting, value));
  }

  void set(Setting setting, String text) {
    settings.put(setting, new Value(text, new SettingSource.Default()));
  }

  /** Refuses what would be missed. The value is not shown, as it may be a secret. */
  void refuse(String remedy, String... names) {
    Value value = take(names).orElse(null);
    if (value != null) {
      throw new ConfigException(value.origin() + " is not supported; " + remedy);
    }
  }

  /** {@code host:port}, with brackets where the host needs them. */
  static String address(String host, String port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  Map<Setting, Value> settings() {
    return settings;
  }

  /** Where the values came from that nobody has asked for. */
  List<SettingSource> unused() {
    return given.entrySet().stream()
        .filter(entry -> !used.contains(entry.getKey()))
        .map(entry -> entry.getValue().origin())
        .toList();
  }
}
