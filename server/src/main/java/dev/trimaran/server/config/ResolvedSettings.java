package dev.trimaran.server.config;

import dev.trimaran.base.NearestWord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unparsed value of every setting. In order of precedence, a value comes from a flag, the
 * environment, the configuration file, or the default.
 *
 * @param dialect the naming scheme in which messages refer to a setting that has not been set
 * @param values the value of every setting
 * @param warnings one line for each problem that is not an error
 */
public record ResolvedSettings(Dialect dialect, Map<Setting, Value> values, List<String> warnings) {

  /**
   * Variables that start with {@code TRIMARAN_} but are not server settings. They are read
   * elsewhere, for example by the launcher or by other subcommands.
   */
  private static final Set<String> NON_SETTING_VARIABLES =
      Set.of(
          "TRIMARAN_CONFIG",
          "TRIMARAN_JAVA_HOME",
          "TRIMARAN_JAVA_OPTS",
          "TRIMARAN_JDK_ROOTS",
          "TRIMARAN_NO_BUILD",
          "TRIMARAN_SHARES_MEMORY",
          "TRIMARAN_STOP_FILE",
          "TRIMARAN_DEBUG",
          "TRIMARAN_ENDPOINTS",
          "TRIMARAN_CACHE_ENDPOINT",
          "TRIMARAN_EVENTS_ENDPOINTS",
          "TRIMARAN_KV_PASSWORD",
          "TRIMARAN_CLIENT_TLS_CA",
          "TRIMARAN_CLIENT_TLS_CERT",
          "TRIMARAN_CLIENT_TLS_KEY",
          "TRIMARAN_CLIENT_TLS_CRL",
          "TRIMARAN_EVENTS_PASSWORD",
          "TRIMARAN_EVENTS_TLS_CA",
          "TRIMARAN_SOURCE_PASSWORD");

  public ResolvedSettings {
    values = new EnumMap<>(values);
    // As in etcd, a retention without a mode is periodic.
    if (!isGiven(values.get(Setting.STORE_AUTO_COMPACTION_MODE))
        && (dialect == Dialect.ETCD
            || isGiven(values.get(Setting.STORE_AUTO_COMPACTION_RETENTION)))) {
      values.put(
          Setting.STORE_AUTO_COMPACTION_MODE, new Value("periodic", new SettingSource.Default()));
    }
    values = Collections.unmodifiableMap(values);
    warnings = List.copyOf(warnings);
  }

  /**
   * Resolves the settings from all sources.
   *
   * @throws ConfigException if a flag or key is unknown, or the file cannot be read
   */
  public static ResolvedSettings of(
      Dialect dialect, List<String> words, Map<String, String> environment) {
    CommandLine line = CommandLine.parse(dialect, words);
    Map<Setting, Value> values = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      values.put(setting, new Value(dialect.defaultValue(setting), new SettingSource.Default()));
    }
    String file = line.file();
    if (file == null && dialect.flags().containsKey("config")) {
      file = environment.get(dialect.variablePrefix() + "CONFIG");
    }
    if (file != null) {
      values.putAll(ConfigFile.read(file));
    }
    List<String> warnings = new ArrayList<>();
    List<String> ignored = new ArrayList<>(line.ignored());
    Map<String, Value> translated = new HashMap<>();
    values.putAll(variables(dialect, environment, translated, warnings, ignored));
    values.putAll(line.values());
    translated.putAll(line.translated());
    preferPasswordFiles(values, warnings);
    if (dialect == Dialect.ETCD) {
      new EtcdOptions(translated, values, warnings).apply();
    }
    if (!ignored.isEmpty()) {
      warnings.add("these options are accepted but have no effect: " + String.join(", ", ignored));
    }
    return new ResolvedSettings(dialect, values, warnings);
  }

  /**
   * Resolves the settings of an embedded member, which have the keys of a configuration file.
   *
   * @throws ConfigException if a key is unknown
   */
  public static ResolvedSettings ofKeys(Map<String, String> given) {
    Map<Setting, Value> values = new EnumMap<>(Setting.class);
    given.forEach((key, text) -> {
      Setting setting =
          Setting.ofKey(key)
              .orElseThrow(() ->
                  new ConfigException(
                      "unknown setting '%s'; did you mean %s?"
                          .formatted(key, Setting.nearestKey(key))));
      setting.putOnce(values, new Value(text, new SettingSource.File("the member's settings")));
    });
    of(Dialect.TRIMARAN, List.of(), Map.of()).values().forEach(values::putIfAbsent);
    return new ResolvedSettings(Dialect.TRIMARAN, values, List.of());
  }

  /**
   * Clients read the variables of these passwords too, so an operator's shell may have them,
   * possibly for another user or cluster. They must neither stop nor reconfigure a server that has
   * a password file.
   */
  private static void preferPasswordFiles(Map<Setting, Value> values, List<String> warnings) {
    Map.of(
            Setting.CACHE_PASSWORD,
            Setting.CACHE_PASSWORD_FILE,
            Setting.DASHBOARD_PASSWORD,
            Setting.DASHBOARD_PASSWORD_FILE)
        .forEach((password, file) -> {
          if (Objects.requireNonNull(values.get(password)).origin()
                  instanceof SettingSource.Environment(String variable)
              && !Objects.requireNonNull(values.get(file)).text().isBlank()) {
            values.put(password, new Value("", new SettingSource.Default()));
            warnings.add(
                "the server does not use %s, because %s is set".formatted(variable, file.key()));
          }
        });
  }

  /**
   * Reads settings from the environment. An unknown variable causes only a warning, because the
   * user may not have set it. For example, Kubernetes defines {@code TRIMARAN_PORT} if a service is
   * named {@code trimaran}.
   */
  private static Map<Setting, Value> variables(
      Dialect dialect,
      Map<String, String> environment,
      Map<String, Value> translated,
      List<String> warnings,
      List<String> ignored) {
    Map<String, String> known = new TreeMap<>();
    for (String flag : dialect.flags().keySet()) {
      known.put(Setting.variable(dialect.variablePrefix(), flag), flag);
    }
    Map<Setting, Value> values = new EnumMap<>(Setting.class);
    environment.forEach((variable, text) -> {
      if (!variable.startsWith(dialect.variablePrefix())
          || NON_SETTING_VARIABLES.contains(variable)) {
        return;
      }
      if (dialect.equals(Dialect.ETCD) && text.isEmpty()) {
        // As in etcd, an empty variable counts as unset. Helm charts and Compose files often define
        // empty variables.
        return;
      }
      String flag = known.get(variable);
      if (flag == null) {
        warnings.add(
            "ignoring unknown environment variable %s; did you mean %s?"
                .formatted(variable, NearestWord.find(variable, known.keySet())));
        return;
      }
      switch (Objects.requireNonNull(dialect.flags().get(flag))) {
        case FlagKind.SettingFlag sets ->
            sets.setting()
                .putOnce(values, new Value(text, new SettingSource.Environment(variable)));
        case FlagKind.Translated _ ->
            translated.put(flag, new Value(text, new SettingSource.Environment(variable)));
        case FlagKind.ConfigFileFlag _ -> {}
        case FlagKind.Ignored _ -> ignored.add(variable);
        case FlagKind.Unsupported unsupported -> CommandLine.reject(variable, unsupported, text);
      }
    });
    return values;
  }

  /** Returns the value of a setting. Every setting has a value. */
  Value value(Setting setting) {
    return Objects.requireNonNull(values.get(setting));
  }

  String text(Setting setting) {
    return value(setting).text().strip();
  }

  /** Returns whether the user has set a nonempty value. */
  boolean isGiven(Setting setting) {
    return isGiven(value(setting));
  }

  private static boolean isGiven(@Nullable Value value) {
    return value != null
        && !(value.origin() instanceof SettingSource.Default)
        && !value.text().isBlank();
  }

  /**
   * Returns the flag, variable or file key that provided a setting's value, for use in messages.
   */
  String sourceName(Setting setting) {
    SettingSource origin = value(setting).origin();
    return switch (origin) {
      case SettingSource.Default _ -> "--" + dialect.flagOf(setting);
      case SettingSource.Flag _ -> value(setting).sourceName();
      case SettingSource.Environment _ -> value(setting).sourceName();
      case SettingSource.File file -> setting.key() + " in " + file.path();
    };
  }

  /** Formats an error. An argument that is a setting appears as its {@link #sourceName}. */
  ConfigException error(String format, Object... arguments) {
    Stream<Object> named =
        Stream.of(arguments)
            .map(each -> each instanceof Setting setting ? sourceName(setting) : each);
    return new ConfigException(format.formatted(named.toArray()));
  }

  /** Returns an error that quotes a setting's value. Do not use it for secrets. */
  ConfigException invalid(Setting setting, String remedy) {
    return error("%s is '%s'; %s", setting, text(setting), remedy);
  }

  /** Returns one line per setting, with its key, value and source. */
  public String describe() {
    StringBuilder text = new StringBuilder();
    values.forEach((setting, value) ->
        text.append(
            "%-32s %-40s # %s%n"
                .formatted(
                    setting.key(),
                    setting.isSecret() && !value.text().isEmpty() ? "(hidden)" : value.text(),
                    value.origin())));
    return text.toString();
  }
}
