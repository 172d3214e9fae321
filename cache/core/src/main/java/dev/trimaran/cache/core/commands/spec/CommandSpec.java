package dev.trimaran.cache.core.commands.spec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a command: its name, arguments and keys, its documentation for {@code
 * COMMAND}, and its handler. A <i>container</i> is a command that consists of subcommands, such as
 * {@code CLIENT}.
 *
 * @param name the name in lowercase; {@code container|name} for a subcommand
 * @param arity the number of arguments including the name; {@code -n} means at least {@code n}
 * @param flags the properties that determine how the server treats the command
 * @param keys the positions of the keys and how the command accesses them
 * @param group the documentation group
 * @param since the Redis version that introduced the command
 * @param summary a one-sentence description, written for Trimaran rather than copied from Redis
 * @param syntax the argument syntax, such as {@code key [EX seconds|PX milliseconds]}
 * @param subcommands the subcommands in registration order, followed by {@code HELP}
 * @param handler the code that runs the command; each subcommand has a separate handler
 * @param stats call counts and durations
 * @param route where a cluster runs the command
 */
public record CommandSpec(
    String name,
    int arity,
    Set<Flag> flags,
    List<KeySpec> keys,
    Group group,
    String since,
    String summary,
    String syntax,
    List<CommandSpec> subcommands,
    @Nullable Handler handler,
    CommandStats stats,
    AssignedRoute route) {

  public CommandSpec {
    EnumSet<Flag> copy = EnumSet.noneOf(Flag.class);
    copy.addAll(flags);
    // Every request tests several flags. The set is stored without an unmodifiable wrapper, because
    // a wrapper would slow down these tests.
    flags = copy;
    keys = List.copyOf(keys);
    subcommands = List.copyOf(subcommands);
  }

  /** Returns a builder for the command with the given name. */
  public static Builder named(String name) {
    return new Builder(name.toLowerCase(Locale.ROOT));
  }

  /** Returns whether the command accepts this number of arguments, including the name. */
  public boolean acceptsCount(int arguments) {
    return arity >= 0 ? arguments == arity : arguments >= -arity;
  }

  /** Returns whether this is a subcommand of the given container command. */
  public boolean isSubcommandOf(String container) {
    return name.length() > container.length()
        && name.charAt(container.length()) == '|'
        && name.startsWith(container);
  }

  @Override
  public Set<Flag> flags() {
    return Collections.unmodifiableSet(flags);
  }

  public boolean is(Flag flag) {
    return flags.contains(flag);
  }

  /**
   * Returns the key positions as a first index, a last index and a step. Older Redis clients read
   * this form because they do not support key specifications ({@link KeySpec}).
   */
  public KeyRange keyRange() {
    return KeyRange.of(keys);
  }

  /** Returns whether the command runs a script or a function. */
  public boolean runsScript() {
    return group == Group.SCRIPTING && !keys.isEmpty();
  }

  /** Returns whether the command can have key arguments. */
  public boolean hasKeys() {
    return keys.stream().anyMatch(key -> key.use() != KeyUse.CHANNEL);
  }

  /** A builder for a {@link CommandSpec}. */
  public static final class Builder {
    private final String name;
    private int arity = 1;
    private final EnumSet<Flag> flags = EnumSet.noneOf(Flag.class);
    private List<KeySpec> keys = List.of();
    private Group group = Group.GENERIC;
    private String since = "1.0.0";
    private String summary = "";
    private String syntax = "";
    private final List<CommandSpec> subcommands = new ArrayList<>();

    private Builder(String name) {
      this.name = name;
    }

    public Builder arity(int count) {
      arity = count;
      return this;
    }

    public Builder flags(Flag... all) {
      flags.addAll(List.of(all));
      return this;
    }

    /**
     * Declares that the command's only key is the first argument after the command name. If the
     * {@code READONLY} flag has already been set, the key is declared as read. Otherwise, it is
     * declared as read and updated.
     */
    public Builder key() {
      return key(flags.contains(Flag.READONLY) ? KeyUse.READ : KeyUse.READ_AND_UPDATE);
    }

    /** Declares that the command's only key is the first argument after the command name. */
    public Builder key(KeyUse use) {
      return keys(KeySpec.at(1, use));
    }

    /** Declares the key arguments. By default a command has no keys. */
    public Builder keys(KeySpec... all) {
      keys = List.of(all);
      return this;
    }

    public Builder group(Group value, String version) {
      group = value;
      since = version;
      return this;
    }

    /** Sets the command's documentation: a one-sentence summary and the argument syntax. */
    public Builder docs(String description, String arguments) {
      summary = description;
      syntax = arguments;
      return this;
    }

    public Builder with(CommandSpec subcommand) {
      subcommands.add(subcommand);
      return this;
    }

    /** Builds the specification of a command that is implemented by {@code handler}. */
    public CommandSpec build(Handler handler) {
      return buildSpec(handler);
    }

    /** Builds a container command, which consists only of subcommands. */
    public CommandSpec container() {
      return buildSpec(null);
    }

    private CommandSpec buildSpec(@Nullable Handler handler) {
      List<CommandSpec> all = new ArrayList<>(subcommands);
      if (!all.isEmpty()) {
        all.add(Help.of(name, group, since, subcommands));
      }
      return new CommandSpec(
          name,
          arity,
          flags,
          keys,
          group,
          since,
          summary,
          syntax,
          all,
          handler,
          new CommandStats(),
          new AssignedRoute());
    }
  }
}
