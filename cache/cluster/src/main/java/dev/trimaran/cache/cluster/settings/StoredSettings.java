package dev.trimaran.cache.cluster.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Reads and writes the definitions of the ownership table. Apart from users ({@code user NAME}) and
 * libraries ({@code library NAME}), the table has these entries:
 *
 * <pre>
 * user settings saved        the parameters that CONFIG REWRITE has saved
 * user settings default      when a command last changed the default user
 * user settings complete     present once a user that is missing from the table must not exist
 * user configuration NODE    the configured values that NODE last started with
 * </pre>
 *
 * <p>Their value is {@code #} followed by a name, a time and a hex-encoded value for each setting.
 * The entries have the form of ACL comments, because stored tables contain them in that form. They
 * cannot collide with a user, because user names contain no spaces.
 *
 * @param nodes the names of the cluster's nodes; the configurations of removed nodes are ignored
 */
public record StoredSettings(SortedMap<String, String> definitions, Set<String> nodes) {

  static final String USER = "user ";
  static final String LIBRARY = "library ";
  static final String DEFAULT_USER = "user default";
  static final String SAVED = "user settings saved";
  static final String DEFAULT_CHANGED = "user settings default";
  static final String COMPLETE = "user settings complete";
  static final String CONFIGURATION = "user configuration ";

  static boolean isUser(String entry) {
    return entry.startsWith(USER) && entry.indexOf(' ', USER.length()) < 0;
  }

  /** Returns the default user's line, or an empty string if no command has changed that user. */
  String defaultUser() {
    return definitions.getOrDefault(DEFAULT_USER, "");
  }

  long defaultChangedMs() {
    return read(DEFAULT_CHANGED).getOrDefault(Passwords.PARAMETER, Setting.NONE).timeMs();
  }

  SortedMap<String, Setting> configuration(String node) {
    return read(CONFIGURATION + node);
  }

  /** Returns the latest time of any setting. Other classes store entries in the same way. */
  public long latestMs() {
    return definitions.keySet().stream()
        .filter(entry ->
            entry.equals(SAVED) || entry.equals(DEFAULT_CHANGED) || entry.startsWith(CONFIGURATION))
        .flatMap(entry -> read(entry).values().stream())
        .mapToLong(Setting::timeMs)
        .max()
        .orElse(0);
  }

  /** Returns these settings as they will be once the table has accepted the changes. */
  StoredSettings with(Map<String, String> changes) {
    SortedMap<String, String> next = new TreeMap<>(definitions);
    next.putAll(changes);
    next.values().removeIf(String::isEmpty);
    return new StoredSettings(next, nodes);
  }

  SortedMap<String, Setting> read(String entry) {
    String[] words = definitions.getOrDefault(entry, "#").substring(1).split(" ", -1);
    SortedMap<String, Setting> settings = new TreeMap<>();
    for (int i = 0; i + 2 < words.length; i += 3) {
      settings.put(
          words[i],
          new Setting(
              Long.parseLong(words[i + 1]),
              new String(HexFormat.of().parseHex(words[i + 2]), UTF_8)));
    }
    return settings;
  }

  static String encode(Map<String, Setting> settings) {
    StringJoiner text = new StringJoiner(" ", "#", "");
    new TreeMap<>(settings)
        .forEach((name, setting) ->
            text.add(name)
                .add(Long.toString(setting.timeMs()))
                .add(HexFormat.of().formatHex(setting.value().getBytes(UTF_8))));
    return text.toString();
  }
}
