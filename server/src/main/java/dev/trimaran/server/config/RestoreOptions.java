package dev.trimaran.server.config;

import dev.trimaran.raft.kv.machine.KvCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The flags of {@code --restore}. They are not settings, because a configuration file or an
 * environment variable would apply them to every start.
 *
 * @param source a backup directory or an etcd snapshot
 * @param revisionBump the amount by which to raise the store's revision, or 0 to keep it
 * @param keys a file with exported encryption keys
 * @param withoutAuth whether to discard the key-value store's users and roles, and turn its
 *     authentication off
 */
public record RestoreOptions(
    Path source, long revisionBump, Optional<Path> keys, boolean withoutAuth) {

  /** The names of the flags, with their help texts. */
  public static final List<Map.Entry<String, String>> HELP =
      List.of(
          Map.entry(
              "restore",
              "Creates a new cluster of one node from the given backup directory or etcd snapshot,"
                  + " and exits. The data directory must be empty. Other nodes join afterwards."),
          Map.entry(
              "bump-revision",
              "With --restore or --recover, raises the key-value store's revision by this amount and discards"
                  + " its history. 0 keeps both. Default: "
                  + KvCommand.DEFAULT_REVISION_BUMP
                  + "."),
          Map.entry(
              "restore-keys",
              "With --restore, also restores the encryption keys from the given file."),
          Map.entry(
              "restore-without-auth",
              "With --restore, discards the key-value store's users and roles and turns its"
                  + " authentication off. Every client then has full access to its keys."));

  /**
   * Removes the restore flags from a command line.
   *
   * @return the options, or empty if there is no {@code --restore}
   * @throws ConfigException if a value is missing or invalid
   */
  public static Optional<RestoreOptions> extract(List<String> flags) {
    Optional<String> source = take(flags, "--restore", "a backup directory or a snapshot file");
    Optional<String> bump = take(flags, "--bump-revision", "a number");
    Optional<String> keys = take(flags, "--restore-keys", "a file");
    boolean withoutAuth = flags.removeIf("--restore-without-auth"::equals);
    if (source.isEmpty()) {
      if (bump.isPresent() || keys.isPresent() || withoutAuth) {
        throw new ConfigException(
            "--bump-revision, --restore-keys and --restore-without-auth need --restore BACKUP");
      }
      return Optional.empty();
    }
    return Optional.of(
        new RestoreOptions(
            Path.of(source.get()),
            bump.isPresent() ? parseBump(bump.get()) : KvCommand.DEFAULT_REVISION_BUMP,
            keys.map(Path::of),
            withoutAuth));
  }

  /**
   * Removes {@code --bump-revision} from the command line of a recovery, and returns its value or
   * the default.
   *
   * @throws ConfigException if the value is missing or invalid
   */
  public static long extractBump(List<String> flags) {
    return take(flags, "--bump-revision", "a number")
        .map(RestoreOptions::parseBump)
        .orElse(KvCommand.DEFAULT_REVISION_BUMP);
  }

  private static long parseBump(String text) {
    long amount = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (amount < 0 || amount > KvCommand.MAX_REVISION_BUMP) {
      throw new ConfigException(
          "--bump-revision must be a whole number from 0 to %s, but is '%s'"
              .formatted(KvCommand.MAX_REVISION_BUMP, text));
    }
    return amount;
  }

  /** Removes {@code name value} or {@code name=value}, and returns the value. */
  private static Optional<String> take(List<String> flags, String name, String expected) {
    Optional<String> found = Optional.empty();
    int at = 0;
    while (at < flags.size()) {
      String word = flags.get(at);
      if (!word.equals(name) && !word.startsWith(name + "=")) {
        at++;
        continue;
      }
      flags.remove(at);
      boolean valueFollows =
          word.equals(name) && at < flags.size() && !flags.get(at).startsWith("--");
      String value = valueFollows ? flags.remove(at) : word.replaceFirst("^[^=]*=?", "");
      if (value.isEmpty()) {
        throw new ConfigException("flag " + name + " needs " + expected);
      }
      if (found.isPresent()) {
        throw new ConfigException("flag " + name + " is given twice");
      }
      found = Optional.of(value);
    }
    return found;
  }
}
