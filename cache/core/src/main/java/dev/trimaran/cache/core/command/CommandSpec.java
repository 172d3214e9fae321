package dev.trimaran.cache.core.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a command: its name and arguments, its keys, its documentation for {@code
 * COMMAND}, and its handler.
 *
 * @param name in lower case; a subcommand's is {@code container|name}
 * @param arity how many arguments, the name included; negative: at least so many
 * @param flags its properties, by which the server treats it
 * @param keys where its keys are, and what it does to them
 * @param group under which it is documented
 * @param since the version of Redis that had it first
 * @param summary one sentence, ours
 * @param syntax its arguments, as in {@code key [EX seconds|PX milliseconds]}
 * @param subcommands in the order of their registration, and then {@code HELP}
 * @param handler runs it; the handler of a container does not run subcommands
 * @param stats counts and times of its calls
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
    CommandStats stats) {

  public CommandSpec {
    EnumSet<Flag> own = EnumSet.noneOf(Flag.class);
    own.addAll(flags);
    flags = own; // Without a wrapper: each request asks for several.
    keys = List.copyOf(keys);
    subcommands = List.copyOf(subcommands);
  }

  /** The spec of a command by that name, to be completed. */
  public static Draft named(String name) {
    return new Draft(name.toLowerCase(Locale.ROOT));
  }

  /** Whether so many arguments, the name included, are as many as it takes. */
  public boolean takes(int arguments) {
    return arity >= 0 ? arguments == arity : arguments >= -arity;
  }

  /** Whether it is a subcommand of that container. */
  public boolean inside(String container) {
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

  /** Its keys as clients without {@link KeySpec}s know them. */
  public KeyRange keyRange() {
    return KeyRange.of(keys);
  }

  /** Whether it runs a script or a function. */
  public boolean runsScript() {
    return group == Group.SCRIPTING && !keys.isEmpty();
  }

  /** Whether it may name keys. */
  public boolean hasKeys() {
    return keys.stream().anyMatch(key -> key.use() != KeyUse.CHANNEL);
  }

  /** A spec in the making. */
  public static final class Draft {
    private final String name;
    private int arity = 1;
    private final EnumSet<Flag> flags = EnumSet.noneOf(Flag.class);
    private List<KeySpec> keys = List.of();
    private Group group = Group.GENERIC;
    private String since = "1.0.0";
    private String summary = "";
    private String syntax = "";
    private final List<CommandSpec> subcommands = new ArrayList<>();

    private Draft(String name) {
      this.name = name;
    }

    public Draft arity(int count) {
      arity = count;
      return this;
    }

    public Draft flags(Flag... all) {
      flags.addAll(List.of(all));
      return this;
    }

    /** One key, the first argument, with the use that is usual after its {@link #flags}. */
    public Draft key() {
      return key(flags.contains(Flag.READONLY) ? KeyUse.READ : KeyUse.READ_AND_UPDATE);
    }

    /** One key, the first argument. */
    public Draft key(KeyUse use) {
      return keys(KeySpec.at(1, use));
    }

    /** Where its keys are among the arguments; nowhere without any. */
    public Draft keys(KeySpec... all) {
      keys = List.of(all);
      return this;
    }

    public Draft group(Group which, String version) {
      group = which;
      since = version;
      return this;
    }

    /** What it does in one sentence, and its arguments. */
    public Draft does(String sentence, String arguments) {
      summary = sentence;
      syntax = arguments;
      return this;
    }

    public Draft with(CommandSpec subcommand) {
      subcommands.add(subcommand);
      return this;
    }

    /** The spec of a command that {@code handler} runs. */
    public CommandSpec runs(Handler handler) {
      return made(handler);
    }

    /** The spec of a command that only holds subcommands. */
    public CommandSpec contains() {
      return made(null);
    }

    private CommandSpec made(@Nullable Handler handler) {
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
          new CommandStats());
    }
  }
}
