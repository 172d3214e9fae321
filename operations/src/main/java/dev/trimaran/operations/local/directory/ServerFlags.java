package dev.trimaran.operations.local.directory;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.client.failure.TrimaranException;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags after {@code --}, in a form that can be compared, combined and used again later.
 *
 * @param byName each flag as one word, {@code --name} or {@code --name=value}
 */
public record ServerFlags(Map<String, String> byName) {
  public static final ServerFlags NONE = new ServerFlags(Map.of());

  /** Flags that consent to a loss of data or request a task, and so apply to a single start. */
  private static final Set<String> ONE_TIME =
      Set.of(
          "--force-new-cluster",
          "--initial-cluster-state",
          "--cache-discard-data",
          "--cache-restore-partial",
          "--cache-import-skip-unsupported",
          "--recover",
          "--yes",
          "--restore",
          "--restore-events",
          "--restore-keys",
          "--restore-without-auth",
          "--bump-revision",
          "--print-config",
          "--help");

  private static final Pattern FLAG = Pattern.compile("--?[a-zA-Z]");
  private static final Pattern TAKES_PATH =
      Pattern.compile("--config|.*-(file|dir)|.*-tls-(client-)?(cert|key|ca|crl)");

  /**
   * Parses flags. Paths become absolute, because a later start may have another working directory.
   */
  public static ServerFlags parse(List<String> words) {
    Map<String, String> flags = new LinkedHashMap<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (!isFlag(word)) {
        throw TrimaranException.usage(
            "'" + word + "' is not a flag",
            "write each server flag as --name VALUE, and quote a value that contains spaces");
      }
      if (!word.contains("=") && i + 1 < words.size() && !isFlag(words.get(i + 1))) {
        word += "=" + words.get(++i);
      }
      String[] parts = word.split("=", 2);
      String name = parts[0].startsWith("--") ? parts[0] : "-" + parts[0];
      flags.put(name, parts.length == 1 ? name : name + "=" + normalize(name, parts[1].strip()));
    }
    return new ServerFlags(flags);
  }

  private static boolean isFlag(String word) {
    return FLAG.matcher(word).lookingAt();
  }

  private static String normalize(String name, String value) {
    if (name.equals("--consensus-path")) {
      return Stream.of(value.split(File.pathSeparator))
          .map(ServerFlags::absolute)
          .collect(Collectors.joining(File.pathSeparator));
    }
    // A saved flag must fit on one line.
    return TAKES_PATH.matcher(name).matches() ? absolute(value) : value.replaceAll("\\R", " ");
  }

  private static String absolute(String path) {
    return path.isEmpty()
        ? path
        : HomePaths.of(path.replaceFirst("^\\./+(?=[^~/]|$)", "")).toAbsolutePath().toString();
  }

  /** Adds flags, which replace the flags of the same name. */
  public ServerFlags with(ServerFlags changes) {
    Map<String, String> flags = new LinkedHashMap<>(byName);
    flags.putAll(changes.byName);
    return new ServerFlags(flags);
  }

  public ServerFlags without(Set<String> names) {
    Map<String, String> flags = new LinkedHashMap<>(byName);
    flags.keySet().removeAll(names);
    return new ServerFlags(flags);
  }

  /** Returns the flags that also apply to later starts. */
  ServerFlags lasting() {
    return without(ONE_TIME);
  }

  public Set<String> names() {
    return byName.keySet();
  }

  public List<String> words() {
    return List.copyOf(byName.values());
  }

  /** Returns the value of a flag, or empty if the flag is absent or is a switch. */
  public Optional<String> value(String name) {
    return Optional.ofNullable(byName.get(name))
        .filter(word -> !word.equals(name))
        .map(word -> word.substring(name.length() + 1));
  }

  /** Returns whether a flag is present, and its value is not empty. */
  public boolean isSet(String name) {
    return byName.containsKey(name) && !byName.containsValue(name + "=");
  }

  /** Returns the environment variable that is equivalent to a flag. */
  public static String variable(String name) {
    return "TRIMARAN_" + name.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** Rejects a stray argument that is not a server flag, as in {@code up 3}. */
  public static void requireFlags(List<String> flags, String hint) {
    if (!flags.isEmpty() && !flags.getFirst().startsWith("-")) {
      throw TrimaranException.usage("'" + flags.getFirst() + "' is not a flag", hint);
    }
  }
}
