package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.bitmap.BitmapCommands;
import dev.trimaran.cache.core.command.CommandTable;
import dev.trimaran.cache.core.dump.DumpCommands;
import dev.trimaran.cache.core.hash.HashCommands;
import dev.trimaran.cache.core.hyperloglog.HyperLogLogCommands;
import dev.trimaran.cache.core.keys.KeysCommands;
import dev.trimaran.cache.core.list.ListCommands;
import dev.trimaran.cache.core.packed.ValueLimits;
import dev.trimaran.cache.core.set.SetCommands;
import dev.trimaran.cache.core.sort.SortCommands;
import dev.trimaran.cache.core.sortedset.SortedSetCommands;
import dev.trimaran.cache.core.stream.StreamCommands;
import dev.trimaran.cache.core.string.StringCommands;

/** Builds the command table for all data types, such as strings, lists and hashes. */
public final class AllCommands {

  private AllCommands() {}

  /**
   * Creates a command table for one engine. The commands in the table enforce the given value
   * limits.
   */
  public static CommandTable table(ValueLimits limits) {
    CommandTable table = new CommandTable();
    KeysCommands.register(table);
    StringCommands.register(table, limits);
    BitmapCommands.register(table, limits);
    HyperLogLogCommands.register(table, limits);
    ListCommands.register(table);
    HashCommands.register(table, limits);
    SetCommands.register(table, limits);
    SortedSetCommands.register(table, limits);
    StreamCommands.register(table, limits);
    DumpCommands.register(table, limits);
    SortCommands.register(table);
    return table;
  }
}
