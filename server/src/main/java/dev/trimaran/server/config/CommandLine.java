package dev.trimaran.server.config;

import dev.trimaran.base.NearestWord;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The flags of a command line, parsed according to a {@link Dialect}.
 *
 * @param file the configuration file, or null
 * @param values the settings given by flags
 * @param translated the values of the flags that still have to be translated, by flag name
 * @param ignored the names of the flags that were given but have no effect, including the leading
 *     dashes
 */
record CommandLine(
    @Nullable String file,
    Map<Setting, Value> values,
    Map<String, Value> translated,
    List<String> ignored) {

  /** The spellings of "false" that Go programs such as etcd accept. */
  private static final Set<String> FALSE_SPELLINGS =
      Set.of("0", "f", "F", "false", "False", "FALSE");

  static CommandLine parse(Dialect dialect, List<String> arguments) {
    return new Parser(dialect, arguments).parse();
  }

  private static final class Parser {

    private final Dialect dialect;
    private final List<String> arguments;
    private final Map<Setting, Value> values = new EnumMap<>(Setting.class);
    private final Map<String, Value> translated = new HashMap<>();
    private final List<String> ignored = new ArrayList<>();
    private @Nullable String file;
    private int at;

    Parser(Dialect dialect, List<String> arguments) {
      this.dialect = dialect;
      this.arguments = arguments;
    }

    CommandLine parse() {
      while (at < arguments.size()) {
        String argument = arguments.get(at++);
        if (!argument.startsWith("-") || argument.equals("-") || argument.equals("--")) {
          throw new ConfigException(
              "'%s' is not a flag; %s takes flags only".formatted(argument, dialect.command()));
        }
        flag(argument.substring(argument.startsWith("--") ? 2 : 1));
      }
      return new CommandLine(file, values, translated, ignored);
    }

    private void flag(String text) {
      int equals = text.indexOf('=');
      String name = equals < 0 ? text : text.substring(0, equals);
      FlagKind kind = dialect.flags().get(name);
      if (kind == null) {
        throw new ConfigException(
            "unknown flag --%s; did you mean --%s? Run '%s --help' to list all flags"
                .formatted(
                    name, NearestWord.find(name, dialect.flags().keySet()), dialect.command()));
      }
      apply(name, kind, equals < 0 ? value(name, kind) : text.substring(equals + 1));
    }

    private String value(String name, FlagKind kind) {
      if (kind.takesNoValue()) {
        return "true";
      }
      if (at == arguments.size()) {
        throw new ConfigException("flag --%s needs a value".formatted(name));
      }
      return arguments.get(at++);
    }

    private void apply(String name, FlagKind kind, String value) {
      switch (kind) {
        case FlagKind.SettingFlag sets ->
            values.put(sets.setting(), new Value(value, new SettingSource.Flag(name)));
        case FlagKind.Translated _ ->
            translated.put(name, new Value(value, new SettingSource.Flag(name)));
        case FlagKind.ConfigFileFlag _ -> file = value;
        case FlagKind.Ignored _ -> ignored.add("--" + name);
        case FlagKind.Unsupported unsupported -> reject("--" + name, unsupported, value);
      }
    }
  }

  static void reject(String name, FlagKind.Unsupported unsupported, String value) {
    boolean off =
        unsupported.isSwitch()
            && unsupported.acceptedValue().equals("false")
            && FALSE_SPELLINGS.contains(value);
    if (!off && !value.equals(unsupported.acceptedValue())) {
      String given = name.toLowerCase(Locale.ROOT).endsWith("password") ? "(hidden)" : value;
      throw new ConfigException(
          "%s is not supported (given: '%s'); remove it".formatted(name, given));
    }
  }
}
