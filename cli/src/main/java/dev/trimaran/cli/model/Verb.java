package dev.trimaran.cli.model;

import java.util.List;
import java.util.function.Supplier;

/**
 * A subcommand and its own subcommands. The command object is created only when it is needed,
 * because picocli's reflection on it takes longer than running it.
 */
public record Verb(String name, Supplier<Object> command, List<Verb> verbs) {

  public static Verb leaf(String name, Supplier<Object> command) {
    return new Verb(name, command, List.of());
  }
}
