package dev.trimaran.server.config;

import dev.trimaran.base.file.DurationText;
import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.file.TextInput;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Parses settings of the common types. Each error names the setting and its invalid value. */
final class SettingParser {

  private static final List<String> UNITS = List.of("k", "m", "g", "t");

  private final ResolvedSettings settings;

  SettingParser(ResolvedSettings settings) {
    this.settings = settings;
  }

  HostPort singleAddress(Setting setting) {
    List<HostPort> all = addresses(setting);
    if (all.size() != 1) {
      throw settings.invalid(setting, "exactly one address is supported");
    }
    return all.getFirst();
  }

  List<HostPort> addresses(Setting setting) {
    return list(setting).stream()
        .map(part -> HostPort.parse(settings.sourceName(setting), part))
        .toList();
  }

  /** Parses a list whose entries may have the form {@code name=host:port}, and drops the names. */
  List<HostPort> addressesWithoutNames(Setting setting) {
    return list(setting).stream()
        .map(part -> part.substring(part.indexOf('=') + 1))
        .map(part -> HostPort.parse(settings.sourceName(setting), part))
        .toList();
  }

  /** Returns the nonempty entries of a comma-separated list. */
  List<String> list(Setting setting) {
    return Arrays.stream(settings.text(setting).split(","))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .toList();
  }

  Optional<Path> path(Setting setting) {
    return Optional.of(settings.text(setting)).filter(text -> !text.isEmpty()).map(HomePaths::of);
  }

  /** Parses a switch. Like etcd, this accepts Go's spellings. */
  boolean isOn(Setting setting) {
    return Set.of("true", "t", "1")
        .contains(oneOf(setting, Set.of("true", "t", "1", "false", "f", "0")));
  }

  /** Like {@link #isOn}, but accepts only the words true and false. */
  boolean isTrue(Setting setting) {
    return oneOf(setting, Set.of("true", "false")).equals("true");
  }

  /** Returns whether {@code --insecure-bind} is set. */
  boolean allowsInsecureBind() {
    return oneOf(Setting.SECURITY_INSECURE_BIND, Set.of("true", "false")).equals("true");
  }

  /** Parses a positive number of seconds, or a duration such as {@code 5m}. */
  Duration seconds(Setting setting, long max) {
    return Duration.ofSeconds(number(setting, 1, max, true));
  }

  /**
   * Parses a number and checks that it is between {@code min} and {@code max}. If the setting's
   * flag ends in {@code -ms} or {@code -seconds}, a duration such as {@code 2s} is also accepted.
   */
  long number(Setting setting, long min, long max) {
    return number(setting, min, max, setting.flag().endsWith("-seconds"));
  }

  private long number(Setting setting, long min, long max, boolean isSeconds) {
    String text = settings.text(setting);
    boolean isMillis = setting.flag().endsWith("-ms");
    boolean isTime = isMillis || isSeconds;
    try {
      long number =
          isTime
              ? DurationText.count(text, isMillis ? ChronoUnit.MILLIS : ChronoUnit.SECONDS)
              : Long.parseLong(text);
      if (number >= min && number <= max) {
        return number;
      }
    } catch (IllegalArgumentException e) {
      // reported below with the range
    }
    String unit = isMillis ? "milliseconds" : "seconds";
    throw new ConfigException(
        String.format(
            Locale.ROOT,
            "%s is '%s'; expected a number from %d to %d%s",
            settings.sourceName(setting),
            text,
            min,
            max,
            isTime ? " (whole " + unit + "), or a duration in that range, such as 2s" : ""));
  }

  String oneOf(Setting setting, Set<String> allowed) {
    String text = settings.text(setting).toLowerCase(Locale.ROOT);
    if (allowed.contains(text)) {
      return text;
    }
    throw settings.error(
        "%s is '%s'; expected one of %s", setting, text, allowed.stream().sorted().toList());
  }

  /**
   * Reads a secret from either of two settings, and returns its lines. Returns an empty list if
   * neither is set. The secret itself is not accepted as a flag, because every user of the machine
   * can see the command line of a process.
   *
   * @param given the setting that contains the secret itself
   * @param file the setting that names a file containing the secret
   * @param separator the separator at which the value of {@code given} is split into lines
   */
  List<String> secret(Setting given, Setting file, String separator) {
    requireOneSource(given, file);
    String text = settings.text(given);
    String path = settings.text(file);
    if (path.isEmpty()) {
      return text.isEmpty() ? List.of() : List.of(text.split(separator));
    }
    try {
      List<String> lines = TextInput.lines(HomePaths.of(path));
      return lines.isEmpty() ? List.of("") : lines;
    } catch (IOException | InvalidPathException e) {
      throw new ConfigException(settings.sourceName(file) + ": " + e.getMessage());
    }
  }

  /** Like {@link #secret}, for a single password. White space around it is ignored. */
  Optional<String> password(Setting given, Setting file) {
    requireOneSource(given, file);
    if (!settings.isGiven(file)) {
      return settings.text(given).lines().findFirst().map(String::strip);
    }
    try {
      return Optional.of(TextInput.passwordLine(HomePaths.of(settings.text(file))).strip());
    } catch (IOException | InvalidPathException e) {
      throw new ConfigException(settings.sourceName(file) + ": " + e.getMessage());
    }
  }

  private void requireOneSource(Setting given, Setting file) {
    String text = settings.text(given);
    String path = settings.text(file);
    if (!text.isEmpty() && settings.value(given).origin() instanceof SettingSource.Flag) {
      throw new ConfigException(
          "--%s would be visible to every user of this machine; put the value in a file and pass --%s, or"
                  .formatted(given.flag(), file.flag())
              + " set "
              + Setting.variable("TRIMARAN_", given.flag()));
    }
    if (!text.isEmpty() && !path.isEmpty()) {
      throw settings.error("both %s and %s are set; set only one of them", given, file);
    }
  }

  /**
   * Parses a duration in Go's format, such as {@code 500ms}, {@code 10s} or {@code 1h30m}. The
   * value 0 needs no unit.
   */
  Duration duration(Setting setting) {
    String text = settings.text(setting);
    try {
      return DurationText.parse(text);
    } catch (IllegalArgumentException e) {
      throw settings.error(
          "%s is '%s'; expected a duration, such as 500ms, 10s or 1h30m", setting, text);
    }
  }

  /**
   * Parses a size in Redis's format, in which {@code 1k} is 1,000 bytes and {@code 1kb} is 1,024
   * bytes. The units m, g and t work in the same way.
   */
  long bytes(Setting setting) {
    String text = settings.text(setting).toLowerCase(Locale.ROOT);
    boolean binary = text.endsWith("b");
    String rest = binary ? text.substring(0, text.length() - 1) : text;
    int unit = rest.isEmpty() ? -1 : UNITS.indexOf(rest.substring(rest.length() - 1));
    long factor = 1;
    for (int i = 0; i <= unit; i++) {
      factor *= binary ? 1024 : 1000;
    }
    try {
      long number = Long.parseLong(unit < 0 ? rest : rest.substring(0, rest.length() - 1));
      if (number >= 0) {
        return Math.multiplyExact(number, factor);
      }
    } catch (NumberFormatException | ArithmeticException e) {
      // reported below with examples
    }
    throw settings.invalid(setting, "expected a size in bytes, such as 1048576, 512mb or 2gb");
  }
}
