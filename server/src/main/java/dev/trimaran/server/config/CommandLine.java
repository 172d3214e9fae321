package dev.trimaran.server.config;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parsed flags of one {@link Dialect}.
 *
 * @param file the configuration file, or null
 * @param values the settings given by flags
 * @param ignored the accepted flags that have no effect, including their dashes
 */
record CommandLine(@Nullable String file, Map<Setting, Value> values, List<String> ignored) {

  /** The spellings of "false" that Go programs such as etcd accept. */
  private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "False", "FALSE");

  static CommandLine parse(Dialect dialect, List<String> words) {
    return new Parser(dialect, words).parse();
  }

  private static final class Parser {

    private final Dialect dialect;
    private final List<String> words;
    private final Map<Setting, Value> values = new EnumMap<>(Setting.class);
    private final List<String> ignored = new ArrayList<>();
    private @Nullable String file;
    private int at;

    Parser(Dialect dialect, List<String> words) {
      this.dialect = dialect;
      this.words = words;
    }

    CommandLine parse() {
      while (at < words.size()) {
        String word = words.get(at++);
        if (!word.startsWith("-") || word.equals("-") || word.equals("--")) {
          throw new ConfigException(
              "'%s' is not a flag; %s takes flags only".formatted(word, dialect.command()));
        }
        flag(word.substring(word.startsWith("--") ? 2 : 1));
      }
      return new CommandLine(file, values, ignored);
    }

    private void flag(String text) {
      int equals = text.indexOf('=');
      String name = equals < 0 ? text : text.substring(0, equals);
      FlagKind meaning = dialect.flags().get(name);
      if (meaning == null) {
        throw new ConfigException(
            "unknown flag --%s; did you mean --%s? Run '%s --help' to list all flags"
                .formatted(
                    name, NearestWord.to(name, dialect.flags().keySet()), dialect.command()));
      }
      apply(name, meaning, equals < 0 ? value(name, meaning) : text.substring(equals + 1));
    }

    private String value(String name, FlagKind meaning) {
      if (meaning.standsAlone()) {
        return "true";
      }
      if (at == words.size()) {
        throw new ConfigException("flag --%s needs a value".formatted(name));
      }
      return words.get(at++);
    }

    private void apply(String name, FlagKind meaning, String value) {
      switch (meaning) {
        case FlagKind.Sets sets ->
            values.put(sets.setting(), new Value(value, new SettingSource.Flag(name)));
        case FlagKind.NamesFile _ -> file = value;
        case FlagKind.Ignored _ -> ignored.add("--" + name);
        case FlagKind.Unsupported refused -> reject("--" + name, refused, value);
      }
    }
  }

  static void reject(String name, FlagKind.Unsupported refused, String value) {
    boolean off = refused.isSwitch() && refused.harmless().equals("false") && FALSE.contains(value);
    if (!off && !value.equals(refused.harmless())) {
      throw new ConfigException(
          "%s is not supported (given: '%s'); remove it".formatted(name, value));
    }
  }
}
