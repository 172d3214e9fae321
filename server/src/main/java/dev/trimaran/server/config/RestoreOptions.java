package dev.trimaran.server.config;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.raft.kv.machine.RevisionBump;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The flags of {@code --restore}. They are not settings, because a configuration file or an
 * environment variable would apply them to every start.
 *
 * @param source a backup directory or an etcd snapshot
 * @param revisionBump how to raise the store's revision
 * @param keys a file with exported encryption keys
 * @param withoutAuth whether to discard the key-value store's users and roles, and turn its
 *     authentication off
 */
public record RestoreOptions(
    Path source, RevisionBump revisionBump, Optional<Path> keys, boolean withoutAuth) {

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
                  + " its history. 0 keeps both. By default, the revision is raised to the current"
                  + " time in microseconds, so that fencing tokens never repeat."),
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
            HomePaths.of(source.get()), parseBump(bump), keys.map(HomePaths::of), withoutAuth));
  }

  /**
   * Removes {@code --bump-revision} from the command line of a recovery, and returns its value or
   * the default.
   *
   * @throws ConfigException if the value is missing or invalid
   */
  public static RevisionBump extractBump(List<String> flags) {
    return parseBump(take(flags, "--bump-revision", "a number"));
  }

  private static RevisionBump parseBump(Optional<String> given) {
    if (given.isEmpty()) {
      return RevisionBump.at(Instant.now());
    }
    String text = given.get();
    long amount = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (amount < 0 || amount > RevisionBump.MAX_AMOUNT) {
      throw new ConfigException(
          "--bump-revision must be a whole number from 0 to %s, but is '%s'"
              .formatted(RevisionBump.MAX_AMOUNT, text));
    }
    return RevisionBump.by(amount);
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
