package dev.trimaran.cache.core.commands.acl;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.spec.Categories;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One set of permissions: the allowed commands, and the keys and channels that those commands may
 * access.
 */
final class Selector {

  /** A key pattern and the kind of access that is allowed to matching keys. */
  record KeyPattern(String pattern, boolean read, boolean write) {
    KeyPattern union(KeyPattern other) {
      return new KeyPattern(pattern, read || other.read, write || other.write);
    }

    /** As in Redis, only this pattern covers the empty key, which a star does not match. */
    boolean isAllKeys() {
      return read && write && pattern.equals("*");
    }

    String text() {
      return read && write ? "~" + pattern : "%" + (read ? "R" : "W") + "~" + pattern;
    }
  }

  private static final IllegalArgumentException UNKNOWN_COMMAND =
      new IllegalArgumentException("Unknown command or category name in ACL");

  private static final int SHALLOW_BYTES = 320;
  private static final int COMMAND_BYTES = 44;
  private static final int TEXT_BYTES = 96;

  private final CommandTable table;
  private final Set<String> commands = new HashSet<>();
  private final Map<String, Set<String>> firstArguments = new HashMap<>();
  private final List<String> rules = new ArrayList<>();
  private final List<KeyPattern> keys = new ArrayList<>();
  private final List<String> channels = new ArrayList<>();
  private boolean allCommands;

  Selector(CommandTable table) {
    this.table = table;
    rules.add("-@all");
  }

  Selector copy() {
    Selector copy = new Selector(table);
    copy.commands.addAll(commands);
    firstArguments.forEach(
        (name, arguments) -> copy.firstArguments.put(name, new HashSet<>(arguments)));
    copy.rules.clear();
    copy.rules.addAll(rules);
    copy.keys.addAll(keys);
    copy.channels.addAll(channels);
    copy.allCommands = allCommands;
    return copy;
  }

  /** Returns whether this selector allows all commands, keys and channels. */
  boolean isUnrestricted() {
    return allCommands && allowsAllKeys() && channels.contains("*");
  }

  private boolean allowsAllKeys() {
    return keys.stream().anyMatch(KeyPattern::isAllKeys);
  }

  boolean allows(CommandSpec spec, Arguments request) {
    if (allCommands || commands.contains(spec.name())) {
      return true;
    }
    Set<String> first = firstArguments.get(spec.name());
    return first != null
        && request.count() > 1
        && first.contains(request.text(1).toLowerCase(Locale.ROOT));
  }

  /** Returns whether a key pattern allows the given kind of access to the key. */
  boolean allowsKey(byte[] key, KeyUse use) {
    for (KeyPattern each : keys) {
      boolean sufficient = (each.read || !use.reads()) && (each.write || !use.writes());
      if (each.isAllKeys() || (sufficient && matches(each.pattern, key))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether this selector allows the command and grants read access to every key. */
  boolean mayReadAllKeys(String command) {
    return (allCommands || commands.contains(command) || firstArguments.containsKey(command))
        && keys.stream().anyMatch(key -> key.pattern.equals("*") && key.read);
  }

  /**
   * Returns whether this selector allows access to a channel. If {@code pattern} is true, {@code
   * channel} is itself a pattern, as in {@code PSUBSCRIBE}. Such a pattern is allowed only if it is
   * identical to one of this selector's channel patterns, or if this selector allows all channels.
   */
  boolean allowsChannel(byte[] channel, boolean pattern) {
    for (String each : channels) {
      boolean same = each.equals(new String(channel, StandardCharsets.UTF_8));
      if (each.equals("*") || (pattern ? same : matches(each, channel))) {
        return true;
      }
    }
    return false;
  }

  private static boolean matches(String pattern, byte[] text) {
    return Pattern.matches(
        new View().of(pattern.getBytes(StandardCharsets.UTF_8)), new View().of(text));
  }

  /**
   * Applies a rule for commands, keys or channels.
   *
   * @throws IllegalArgumentException if the rule is invalid
   */
  void apply(String rule) {
    String lower = rule.toLowerCase(Locale.ROOT);
    switch (lower) {
      case "allkeys" -> key(new KeyPattern("*", true, true));
      case "resetkeys" -> keys.clear();
      case "allchannels" -> channel("*");
      case "resetchannels" -> channels.clear();
      case "allcommands", "+@all" -> setAllCommands(true);
      case "nocommands", "-@all" -> setAllCommands(false);
      // Valkey writes this rule for every user. A user always has access to all databases.
      case "alldbs" -> {}
      default -> applyPrefixed(rule, lower);
    }
  }

  private void applyPrefixed(String rule, String lower) {
    if (Rules.hasSpaces(rule)) {
      throw new IllegalArgumentException("Syntax error");
    }
    if (rule.startsWith("~")) {
      key(new KeyPattern(rule.substring(1), true, true));
    } else if (rule.startsWith("%")) {
      key(parseKeyPattern(rule));
    } else if (rule.startsWith("&")) {
      channel(rule.substring(1));
    } else if (lower.equals("-hotkeys|get")) {
      command("hotkeys", false); // HOTKEYS returns the key names that this rule hides in Redis.
    } else if (rule.length() > 1 && (rule.startsWith("+") || rule.startsWith("-"))) {
      command(lower.substring(1), lower.charAt(0) == '+');
    } else if (lower.equals("resetdbs") || lower.startsWith("db=")) {
      throw new IllegalArgumentException("Permissions for individual databases are not supported");
    } else if (lower.startsWith("role=")) {
      throw new IllegalArgumentException(Rules.NO_ROLES);
    } else {
      throw new IllegalArgumentException("Syntax error");
    }
  }

  private static KeyPattern parseKeyPattern(String rule) {
    int tilde = rule.indexOf('~');
    String use = tilde < 0 ? "" : rule.substring(1, tilde).toUpperCase(Locale.ROOT);
    if (use.isEmpty() || !use.chars().allMatch(letter -> letter == 'R' || letter == 'W')) {
      throw new IllegalArgumentException("Syntax error");
    }
    return new KeyPattern(rule.substring(tilde + 1), use.contains("R"), use.contains("W"));
  }

  private void key(KeyPattern added) {
    if (allowsAllKeys() && !added.pattern.equals("*")) {
      throw new IllegalArgumentException(
          "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does not"
              + " have any effect. Try 'resetkeys' to start with an empty list of patterns");
    }
    if (added.isAllKeys()) {
      keys.clear();
    }
    for (int i = 0; i < keys.size(); i++) {
      KeyPattern existing = keys.get(i);
      if (existing.pattern.equals(added.pattern)) {
        keys.set(i, existing.union(added));
        return;
      }
    }
    keys.add(added);
  }

  private void channel(String added) {
    if (channels.contains("*") && !added.equals("*")) {
      throw new IllegalArgumentException(
          "Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and does"
              + " not have any effect. Try 'resetchannels' to start with an empty list of channels");
    }
    if (added.equals("*")) {
      channels.clear();
    }
    if (!channels.contains(added)) {
      channels.add(added);
    }
  }

  private void setAllCommands(boolean allowed) {
    allCommands = allowed;
    commands.clear();
    firstArguments.clear();
    rules.clear();
    rules.add(allowed ? "+@all" : "-@all");
  }

  /**
   * Applies a rule such as {@code +select|0}, which allows a command only with the given first
   * argument. Returns false if the rule has a different form.
   */
  private boolean applyFirstArgumentRule(String name) {
    String[] parts = name.split("\\|", -1);
    CommandSpec spec = parts.length == 2 ? named(parts[0]) : null;
    if (spec == null || !spec.subcommands().isEmpty()) {
      return false;
    }
    if (parts[1].isEmpty()) {
      throw new IllegalArgumentException("Syntax error");
    }
    if (!allCommands
        && !commands.contains(spec.name())
        && firstArguments.computeIfAbsent(spec.name(), _ -> new HashSet<>()).add(parts[1])) {
      rules.add("+" + name);
    }
    return true;
  }

  private @Nullable CommandSpec named(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return table.find(bytes, 0, bytes.length);
  }

  private void command(String name, boolean allowed) {
    if (allowed && applyFirstArgumentRule(name)) {
      return;
    }
    Set<String> named = new HashSet<>();
    for (CommandSpec spec : table.all()) {
      name(spec, name, named);
      spec.subcommands().forEach(sub -> name(sub, name, named));
      if (spec.name().equals(name)) {
        spec.subcommands().forEach(sub -> named.add(sub.name()));
      }
    }
    if (named.isEmpty() && UnsupportedCommands.contains(name)) {
      return; // The rule has no effect, so it is not listed.
    }
    if (named.isEmpty() && !(name.startsWith("@") && Categories.ALL.contains(name.substring(1)))) {
      throw UNKNOWN_COMMAND;
    }
    if (allCommands) {
      expandAllCommands();
    }
    boolean changed = allowed ? commands.addAll(named) : commands.removeAll(named);
    changed |= firstArguments.keySet().removeAll(named);
    if (changed) {
      rules.removeIf(rule -> supersedes(name, rule.substring(1)));
      rules.add((allowed ? "+" : "-") + name);
    }
  }

  /** Returns whether a rule for {@code name} completely overrides a rule for {@code earlier}. */
  private static boolean supersedes(String name, String earlier) {
    return earlier.equals(name) || earlier.startsWith(name + "|");
  }

  private void expandAllCommands() {
    allCommands = false;
    for (CommandSpec spec : table.all()) {
      commands.add(spec.name());
      spec.subcommands().forEach(sub -> commands.add(sub.name()));
    }
  }

  private static void name(CommandSpec spec, String name, Set<String> named) {
    if (spec.name().equals(name)
        || (name.startsWith("@") && Categories.of(spec).contains(name.substring(1)))) {
      named.add(spec.name());
    }
  }

  String commandText() {
    return String.join(" ", rules);
  }

  String keyText() {
    return String.join(" ", keys.stream().map(KeyPattern::text).toList());
  }

  List<String> channels() {
    return channels;
  }

  String channelText() {
    return String.join(" ", channels.stream().map(channel -> "&" + channel).toList());
  }

  /** Formats this selector for {@code ACL LIST}, with the command rules last. */
  String text() {
    List<String> parts = new ArrayList<>();
    if (!keys.isEmpty()) {
      parts.add(keyText());
    }
    if (!channels.contains("*")) {
      parts.add("resetchannels");
    }
    if (!channels.isEmpty()) {
      parts.add(channelText());
    }
    parts.add(commandText());
    return String.join(" ", parts);
  }

  /** Returns the approximate memory of this selector. */
  long bytes() {
    return SHALLOW_BYTES
        + (long) COMMAND_BYTES * commands.size()
        + rules.stream().mapToLong(Selector::textBytes).sum()
        + channels.stream().mapToLong(Selector::textBytes).sum()
        + keys.stream().mapToLong(key -> textBytes(key.pattern())).sum();
  }

  /** Returns the memory of a name or rule, including its copies in the description of its user. */
  static long textBytes(String text) {
    return TEXT_BYTES + 6L * text.length();
  }
}
