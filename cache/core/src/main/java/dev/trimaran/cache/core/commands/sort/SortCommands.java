package dev.trimaran.cache.core.commands.sort;

import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;

/** Implements {@code SORT} and {@code SORT_RO}. */
public final class SortCommands {

  private static final String SYNTAX =
      "key [BY pattern] [LIMIT offset count] [GET pattern [GET pattern ...]] [ASC|DESC] [ALPHA]";

  private SortCommands() {}

  public static void register(CommandTable table) {
    table.add(
        CommandSpec.named("sort")
            .arity(-2)
            .flags(WRITE, DENYOOM, MOVABLEKEYS)
            .keys(
                KeySpec.at(1, KeyUse.READ),
                KeySpec.anywhere(KeyUse.READ),
                KeySpec.anywhere(KeyUse.OVERWRITE))
            .group(Group.GENERIC, "1.0.0")
            .docs(
                "Sorts the elements of a list, set or sorted set, and optionally stores the"
                    + " result.",
                SYNTAX + " [STORE destination]")
            .build(call -> Sort.run(call, true)));
    table.add(
        CommandSpec.named("sort_ro")
            .arity(-2)
            .flags(READONLY, MOVABLEKEYS)
            .keys(KeySpec.at(1, KeyUse.READ), KeySpec.anywhere(KeyUse.READ))
            .group(Group.GENERIC, "7.0.0")
            .docs("Returns the sorted elements of a list, set or sorted set.", SYNTAX)
            .build(call -> Sort.run(call, false)));
  }
}
