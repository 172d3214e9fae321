package dev.trimaran.cache.cluster.settings;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.commands.acl.Users;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which passwords the default user has on one node. Passwords appear only as hashes.
 *
 * <ol>
 *   <li>A command that changes the default user supersedes all passwords that were configured
 *       before it. Otherwise a restart would bring back a password that {@code CONFIG SET}
 *       replaced.
 *   <li>A configured password that changes later supersedes the stored passwords. Otherwise a
 *       password could not be rotated, or recovered, through the configuration.
 *   <li>The newest configured password that is not superseded applies on every node. Otherwise a
 *       node without a configured password would serve all keys to anyone.
 *   <li>A node also accepts its own configured password, unless a command has removed it. During a
 *       rolling rotation, the old password therefore works on the nodes that have not restarted
 *       yet, and the new password works on all nodes.
 *   <li>Until a command has changed the default user, a node whose own file does not restrict that
 *       user takes the rules of a node whose file does. Otherwise a new node would serve all keys
 *       to anyone, although the other nodes have turned that user off.
 * </ol>
 */
final class Passwords {

  static final String PARAMETER = "requirepass";

  /**
   * The setting in a node's configuration that identifies the stored default user at the time when
   * the password was configured. It detects a later command for which the table has no time, as in
   * a table that release 0.2.0 has written. Release 0.8.0 ignores a configured password without it.
   */
  static final String BASIS = "default-user";

  /**
   * The setting in a node's configuration with its default user, if its own file restricts that
   * user.
   */
  static final String RULES = "default-rules";

  private static final Pattern LINE =
      Pattern.compile(
          "(user default o(?:n|ff))(?: nopass)?((?: #[0-9a-f]{64})*)(.*)", Pattern.DOTALL);

  private final StoredSettings stored;
  private final String node;
  private final String base;

  /**
   * @param initialLine the default user that the node started with
   */
  Passwords(StoredSettings stored, String node, String initialLine) {
    this.stored = stored;
    this.node = node;
    base = stored.defaultUser().isEmpty() ? restricted(stored, initialLine) : stored.defaultUser();
  }

  /** Rule 5. */
  private static String restricted(StoredSettings stored, String initialLine) {
    return isRestricted(initialLine)
        ? initialLine
        : stored.nodes().stream()
            .sorted()
            .map(name -> stored.configuration(name).getOrDefault(RULES, Setting.NONE).value())
            .filter(line -> !line.isEmpty())
            .findFirst()
            .orElse(initialLine);
  }

  /** Returns whether anything other than a password limits the default user. */
  static boolean isRestricted(String line) {
    return !line.matches("user default on( nopass| #[0-9a-f]{64})+ ~\\* &\\* \\+@all");
  }

  /** Returns the default user on this node, as a line of {@code ACL LIST}. */
  String defaultUser() {
    SortedSet<String> accepted = split(configured(newestNode()).value());
    if (accepted.isEmpty()) {
      return base;
    }
    if (isCurrent(node) || hashes(stored.defaultUser()).containsAll(own())) {
      accepted.addAll(own());
    }
    return withHashes(base, accepted);
  }

  /** Gives a line the passwords that apply on every node, without those of rule 4. */
  String withSharedPasswords(String line) {
    SortedSet<String> newest = split(configured(newestNode()).value());
    return newest.isEmpty() ? line : withHashes(line, newest);
  }

  /** Returns the hashes of this node's configured password. */
  SortedSet<String> own() {
    return split(configured(node).value());
  }

  /**
   * Returns the node whose configured password applies on every node, or an empty string. Of
   * equally old passwords, a node prefers its own.
   */
  String newestNode() {
    String newest = isCurrent(node) ? node : "";
    for (String other : stored.nodes()) {
      if (isCurrent(other)
          && (newest.isEmpty() || configured(other).timeMs() > configured(newest).timeMs())) {
        newest = other;
      }
    }
    return newest;
  }

  private Setting configured(String name) {
    return stored.configuration(name).getOrDefault(PARAMETER, Setting.NONE);
  }

  /** Returns whether a node has a configured password that no command has superseded. */
  private boolean isCurrent(String name) {
    Map<String, Setting> configuration = stored.configuration(name);
    Setting password = configuration.getOrDefault(PARAMETER, Setting.NONE);
    return !password.value().isEmpty()
        && password.timeMs() >= stored.defaultChangedMs()
        && configuration.getOrDefault(BASIS, Setting.NONE).equals(basis(stored.defaultUser()));
  }

  static Setting basis(String storedLine) {
    return new Setting(0, storedLine.isEmpty() ? "" : Users.hash(storedLine));
  }

  /** Returns the password hashes in a line of the default user, or none for an empty line. */
  static SortedSet<String> hashes(String line) {
    return split(line.isEmpty() ? "" : parse(line).group(2).replace("#", "").strip());
  }

  /** Replaces the passwords in a line of the default user. No hashes means {@code nopass}. */
  static String withHashes(String line, SortedSet<String> hashes) {
    Matcher parts = parse(line);
    return parts.group(1)
        + (hashes.isEmpty() ? " nopass" : " #" + String.join(" #", hashes))
        + parts.group(3);
  }

  /** Returns the hash of a password, or no hash for the empty password. */
  static SortedSet<String> hashesOf(String password) {
    return split(password.isEmpty() ? "" : Users.hash(password));
  }

  private static SortedSet<String> split(String hashes) {
    return new TreeSet<>(hashes.isEmpty() ? List.of() : List.of(hashes.split(" ")));
  }

  private static Matcher parse(String line) {
    Matcher parts = LINE.matcher(line);
    Checks.that(parts.matches(), "the default user must have the format of ACL LIST");
    return parts;
  }
}
