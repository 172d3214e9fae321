package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;

/** Finds all keys that a write command may read or change, each with its database. */
final class CommandKeys {

  private static final int MOVE_DATABASE = 2;
  private static final int FIRST_COPY_DATABASE = 4;

  private CommandKeys() {}

  /**
   * Returns the keys of a request that runs in {@code database}.
   *
   * @param databases the number of databases
   */
  static List<DatabaseKey> of(CommandSpec spec, int database, Arguments request, int databases) {
    int other = otherDatabase(spec, request, databases);
    List<DatabaseKey> keys = new ArrayList<>();
    for (KeyArgument each : KeyPositions.of(spec, request)) {
      byte[] name = request.copy(each.index());
      keys.add(new DatabaseKey(database, name));
      if (other >= 0) {
        keys.add(new DatabaseKey(other, name));
      }
    }
    return keys;
  }

  /** Returns the destination database of {@code MOVE} or {@code COPY}, or -1 if there is none. */
  private static int otherDatabase(CommandSpec spec, Arguments request, int databases) {
    int first =
        switch (spec.name()) {
          case "move" -> MOVE_DATABASE;
          case "copy" -> FIRST_COPY_DATABASE;
          default -> request.count();
        };
    int found = -1;
    View argument = new View();
    for (int i = first; i < request.count(); i++) {
      argument.of(request, i);
      if (argument.isInteger() && argument.integer() >= 0 && argument.integer() < databases) {
        found = (int) argument.integer();
      }
    }
    return found;
  }
}
