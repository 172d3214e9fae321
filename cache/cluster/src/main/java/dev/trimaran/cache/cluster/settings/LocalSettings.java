package dev.trimaran.cache.cluster.settings;

import static dev.trimaran.cache.cluster.settings.StoredSettings.DEFAULT_USER;

import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.CommandException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps one node's engine in line with the definitions in the table, and translates local changes
 * of users and libraries into changes of the table. It is created once the node has loaded its
 * files and been admitted to the cluster.
 */
public final class LocalSettings {

  private final String node;
  private final RoutedEngine engine;
  private final Settings settings;
  private final SharedParameters parameters;
  private final Notices notices;
  private final String initialDefaultUser;

  /** The values from this node's configuration, with the password as its hashes. */
  private final SortedMap<String, String> configured;

  /**
   * Whether the password comes from the configuration, rather than from a file that Redis saves.
   */
  private final boolean hasConfiguredPassword;

  private final Map<String, String> failures = new HashMap<>();

  /** The table's definitions, including {@link #unrecorded}. */
  private StoredSettings stored;

  /** The changes that the table still needs before it describes this node's configuration. */
  private SortedMap<String, String> unrecorded = new TreeMap<>();

  /** The users and libraries that the engine was last given. */
  private SortedMap<String, String> applied = new TreeMap<>();

  /** Whether the table listed all users when it was last applied. */
  private boolean wasComplete;

  private String passwordNotice = "";

  public LocalSettings(
      String node,
      CacheEngine cache,
      SharedParameters parameters,
      Notices notices,
      StoredSettings table) {
    this.node = node;
    this.parameters = parameters;
    this.notices = notices;
    engine = cache.routed();
    settings = cache.settings();
    stored = table;
    initialDefaultUser = engine.definitions().getOrDefault(DEFAULT_USER, "");
    configured = settings.configured();
    hasConfiguredPassword = !configured.getOrDefault(Passwords.PARAMETER, "").isEmpty();
    boolean hasPassword = hasConfiguredPassword || table.defaultUser().isEmpty();
    configured.computeIfPresent(
        Passwords.PARAMETER,
        (key, value) -> hasPassword ? String.join(" ", Passwords.hashes(initialDefaultUser)) : "");
    table
        .configuration(node)
        .forEach((name, before) -> {
          String value = configured.getOrDefault(name, before.value());
          if (!value.equals(before.value()) && !name.equals(Passwords.PARAMETER)) {
            parameters.restoreConfigured(name, value);
          }
        });
  }

  /** Returns the changes that this node must propose before it may serve clients. */
  public SortedMap<String, String> unrecorded() {
    return unrecorded;
  }

  /** Returns why this node has rejected a definition, or an empty string. */
  public String failure(String entry) {
    return failures.getOrDefault(entry, "");
  }

  /**
   * Applies the table.
   *
   * @param timeMs the time to record for configured values that have changed
   */
  public void update(StoredSettings table, long timeMs) {
    long changedBeforeMs = stored.defaultChangedMs();
    unrecorded = configurationChanges(table, timeMs);
    stored = table.with(unrecorded);
    if (stored.defaultChangedMs() != changedBeforeMs) {
      // Apply it even if it is the same: the cluster port may have changed it on this node alone.
      applied.replace(DEFAULT_USER, "");
    }
    applyDefinitions();
    stored.read(StoredSettings.SAVED).forEach(parameters::offer);
    applyParameters();
    explainPassword();
  }

  /** Applies the parameters that have arrived from other nodes. */
  public void applyParameters() {
    parameters.apply(stored.configuration(node));
    reportPassword();
  }

  private Passwords passwords() {
    return new Passwords(stored, node, initialDefaultUser);
  }

  private SortedMap<String, String> configurationChanges(StoredSettings table, long timeMs) {
    SortedMap<String, Setting> before = table.configuration(node);
    SortedMap<String, Setting> after = new TreeMap<>(before);
    configured.forEach((name, value) -> {
      Setting known = before.get(name);
      if (known != null && known.value().equals(value)) {
        return;
      }
      boolean isPassword = name.equals(Passwords.PARAMETER);
      boolean isChange = known != null && (!isPassword || hasConfiguredPassword);
      after.put(name, new Setting(isChange ? timeMs : inheritedMs(table, name, value), value));
      if (isPassword) {
        after.put(Passwords.BASIS, Passwords.basis(isChange ? table.defaultUser() : ""));
      }
    });
    after.remove(Passwords.RULES);
    if (Passwords.isRestricted(initialDefaultUser)) {
      after.put(Passwords.RULES, new Setting(0, initialDefaultUser));
    }
    SortedMap<String, String> changes = new TreeMap<>();
    if (!after.equals(before)) {
      String prefix = StoredSettings.CONFIGURATION;
      table.definitions().keySet().stream()
          .filter(entry -> entry.startsWith(prefix))
          .filter(entry -> !table.nodes().contains(entry.substring(prefix.length())))
          .forEach(removed -> changes.put(removed, ""));
      changes.put(prefix + node, StoredSettings.encode(after));
    }
    return changes;
  }

  /** A new node's value is as new as the same value in the configuration of another node. */
  private static long inheritedMs(StoredSettings table, String name, String value) {
    return table.nodes().stream()
        .map(other -> table.configuration(other).getOrDefault(name, Setting.NONE))
        .filter(setting -> setting.value().equals(value))
        .mapToLong(Setting::timeMs)
        .max()
        .orElse(0);
  }

  /**
   * Applies only what has changed in the table, so that a local change survives while its proposal
   * is under way. The first call also removes what the node's own files have restored although the
   * cluster has deleted it.
   */
  private void applyDefinitions() {
    SortedMap<String, String> wanted = new TreeMap<>(stored.definitions());
    wanted.keySet().removeIf(entry -> !isUserOrLibrary(entry));
    wanted.put(DEFAULT_USER, passwords().defaultUser());
    SortedMap<String, String> own = engine.definitions();
    SortedMap<String, String> changes = difference(applied, wanted);
    boolean isComplete = stored.definitions().containsKey(StoredSettings.COMPLETE);
    for (String entry : own.keySet()) {
      boolean isStale =
          StoredSettings.isUser(entry) ? isComplete && !wasComplete : applied.isEmpty();
      if (isStale && !wanted.containsKey(entry) && changes.put(entry, "") == null) {
        notices.info("removing " + entry + " from this node, because the cluster does not have it");
      }
    }
    applied = wanted;
    wasComplete = isComplete;
    changes.keySet().forEach(failures::remove);
    changes
        .entrySet()
        .removeIf(each -> each.getValue().equals(own.getOrDefault(each.getKey(), "")));
    define(changes);
  }

  private static boolean isUserOrLibrary(String entry) {
    return StoredSettings.isUser(entry) || entry.startsWith(StoredSettings.LIBRARY);
  }

  /**
   * Defines the default user, the other users and the libraries separately, so that an invalid user
   * or library cannot leave this node without its password.
   */
  private void define(SortedMap<String, String> changes) {
    SortedMap<String, String> others = new TreeMap<>(changes.tailMap(StoredSettings.USER));
    SortedMap<String, String> defaultUser = new TreeMap<>(others);
    others.remove(DEFAULT_USER);
    defaultUser.keySet().retainAll(Set.of(DEFAULT_USER));
    tryDefine(defaultUser);
    if (!tryDefine(others)) {
      // An invalid user must keep neither its own older definition nor those of the other users.
      others.forEach((entry, line) -> {
        failures.remove(entry);
        if (!tryDefine(Map.of(entry, line))) {
          tryDefine(Map.of(entry, ""));
        }
      });
    }
    tryDefine(changes.headMap(StoredSettings.USER));
  }

  private boolean tryDefine(Map<String, String> group) {
    try {
      if (!group.isEmpty()) {
        engine.define(new TreeMap<>(group));
      }
      return true;
    } catch (CommandException e) {
      group.keySet().forEach(entry -> failures.put(entry, e.text()));
      notices.warn(
          "this node cannot apply the cluster's definitions of %s: %s"
              .formatted(group.keySet(), e.text()));
      return false;
    }
  }

  /** Lets {@code CONFIG GET requirepass} report a valid password, if this node knows one. */
  private void reportPassword() {
    SortedSet<String> valid = Passwords.hashes(engine.definitions().getOrDefault(DEFAULT_USER, ""));
    for (String candidate :
        List.of(
            parameters.all().getOrDefault(Passwords.PARAMETER, Setting.NONE).value(),
            settings.text(Passwords.PARAMETER),
            settings.configured().getOrDefault(Passwords.PARAMETER, ""))) {
      if (!candidate.isEmpty() && valid.containsAll(Passwords.hashesOf(candidate))) {
        settings.report(Passwords.PARAMETER, candidate);
        return;
      }
    }
    settings.report(Passwords.PARAMETER, "");
    settings.forgetChange(Passwords.PARAMETER);
  }

  private void explainPassword() {
    String notice = passwordNotice(passwords());
    if (!notice.equals(passwordNotice) && !notice.isEmpty()) {
      notices.info(notice);
    }
    passwordNotice = notice;
  }

  /** Describes a conflict between this node's password and the cluster's, if there is one. */
  private String passwordNotice(Passwords passwords) {
    SortedSet<String> accepted = Passwords.hashes(passwords.defaultUser());
    SortedSet<String> own = passwords.own();
    if (stored.defaultUser().isEmpty()
        && !Passwords.isRestricted(initialDefaultUser)
        && Passwords.isRestricted(passwords.defaultUser())) {
      return "this node restricts the default user as another node's users.acl does; run ACL SAVE on"
          + " that node to share its other users too";
    }
    if (accepted.equals(own)) {
      return stored.defaultUser().isEmpty() || own.equals(Passwords.hashes(stored.defaultUser()))
          ? ""
          : "the password in this node's configuration replaces the password that the cluster has"
              + " stored, because the configuration was changed later";
    }
    String source =
        passwords.newestNode().isEmpty()
            ? "the password that was last set with CONFIG SET or ACL"
            : "the password in the configuration of " + passwords.newestNode();
    if (own.isEmpty()) {
      return "this node has no password in its configuration, and requires " + source;
    }
    return accepted.containsAll(own)
        ? "this node accepts both its configured password and " + source + ", which is newer"
        : "the password in this node's configuration is not used, because "
            + source
            + " is newer; to override it, change the configured password and restart this node";
  }

  /**
   * Returns the changes of the table for a command that has just run on this node.
   *
   * @param before the engine's definitions before the command
   * @param forced entries to store even if the command has not changed them on this node
   */
  public SortedMap<String, String> changesSince(
      SortedMap<String, String> before, Scope forced, long timeMs) {
    SortedMap<String, String> after = engine.definitions();
    SortedMap<String, String> changes = difference(before, after);
    boolean deletesUser =
        changes.entrySet().stream()
            .anyMatch(each -> StoredSettings.isUser(each.getKey()) && each.getValue().isEmpty());
    if (forced == Scope.ALL_USERS || deletesUser) {
      // From now on the table lists all users, so that no node's own file can restore a deleted
      // one.
      changes.put(StoredSettings.COMPLETE, "#");
      after
          .tailMap(StoredSettings.USER)
          .forEach((entry, line) -> {
            boolean isNeeded = forced == Scope.ALL_USERS || !entry.equals(DEFAULT_USER);
            if (isNeeded && !stored.definitions().containsKey(entry)) {
              changes.put(entry, line);
            }
          });
    }
    if (forced == Scope.PASSWORD || changes.containsKey(DEFAULT_USER)) {
      String line = after.getOrDefault(DEFAULT_USER, "");
      boolean keepsPasswords =
          forced != Scope.PASSWORD
              && Passwords.hashes(line)
                  .equals(Passwords.hashes(before.getOrDefault(DEFAULT_USER, "")));
      changes.putAll(
          defaultUserChange(keepsPasswords ? passwords().withSharedPasswords(line) : line, timeMs));
    }
    return changes;
  }

  /**
   * Returns the definitions to compare with after a command that names users. A user that the
   * command has not changed is compared with the table instead, because an earlier attempt may have
   * changed only this node before its client disconnected.
   *
   * @param before the engine's definitions before the command
   */
  public SortedMap<String, String> baseline(
      SortedMap<String, String> before, Predicate<String> isNamed) {
    SortedMap<String, String> after = engine.definitions();
    SortedMap<String, String> baseline = new TreeMap<>(before);
    for (String entry : difference(applied, after).keySet()) {
      if (StoredSettings.isUser(entry)
          && isNamed.test(entry.substring(StoredSettings.USER.length()))
          && Objects.equals(before.get(entry), after.get(entry))) {
        baseline.compute(entry, (key, value) -> applied.get(entry));
      }
    }
    return baseline;
  }

  /** The settings that a command stores in the table. */
  public enum Scope {
    /** Only the users and libraries that differ after the command. */
    CHANGES,
    /** Also the default user's password. */
    PASSWORD,
    /** Also the users that only this node's own file has defined so far. */
    ALL_USERS
  }

  private static Map<String, String> defaultUserChange(String line, long timeMs) {
    return Map.of(
        DEFAULT_USER,
        line,
        StoredSettings.DEFAULT_CHANGED,
        StoredSettings.encode(Map.of(Passwords.PARAMETER, new Setting(timeMs, ""))));
  }

  /** Reverts entries that the table has not accepted, to the table's value if it has one. */
  public void undo(SortedMap<String, String> before, Set<String> entries) {
    SortedMap<String, String> reverted = new TreeMap<>();
    for (String entry : new TreeSet<>(entries)) {
      if (isUserOrLibrary(entry)) {
        reverted.put(entry, applied.getOrDefault(entry, before.getOrDefault(entry, "")));
      }
    }
    define(reverted);
    reportPassword();
  }

  /** Returns the entries that differ, with an empty value for each entry that was removed. */
  private static SortedMap<String, String> difference(
      Map<String, String> before, Map<String, String> after) {
    SortedMap<String, String> changes = new TreeMap<>(after);
    changes.entrySet().removeAll(before.entrySet());
    before.keySet().stream()
        .filter(name -> !after.containsKey(name))
        .forEach(name -> changes.put(name, ""));
    return changes;
  }
}
