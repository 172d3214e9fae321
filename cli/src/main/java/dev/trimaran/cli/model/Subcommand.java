package dev.trimaran.cli.model;

import java.util.List;
import java.util.function.Supplier;

/**
 * A subcommand and its nested subcommands. The command object is created only when it is needed,
 * because picocli takes longer to inspect a command by reflection than the command takes to run.
 */
public record Subcommand(String name, Supplier<Object> command, List<Subcommand> subcommands) {

  /** Pass a lambda, because a constructor reference would load the class at every start. */
  public static Subcommand leaf(String name, Supplier<Object> command) {
    return new Subcommand(name, command, List.of());
  }
}
