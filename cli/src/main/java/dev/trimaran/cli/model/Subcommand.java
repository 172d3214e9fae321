package dev.trimaran.cli.model;

import java.util.List;
import java.util.function.Supplier;

/**
 * A subcommand and its own subcommands. The command object is created only when it is needed,
 * because picocli's reflection on it takes longer than running it.
 */
public record Subcommand(String name, Supplier<Object> command, List<Subcommand> subcommands) {

  public static Subcommand leaf(String name, Supplier<Object> command) {
    return new Subcommand(name, command, List.of());
  }
}
