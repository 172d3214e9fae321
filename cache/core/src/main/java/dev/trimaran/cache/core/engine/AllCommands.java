package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.bitmap.BitmapCommands;
import dev.trimaran.cache.core.commands.dump.DumpCommands;
import dev.trimaran.cache.core.commands.geo.GeoCommands;
import dev.trimaran.cache.core.commands.hash.HashCommands;
import dev.trimaran.cache.core.commands.hyperloglog.HyperLogLogCommands;
import dev.trimaran.cache.core.commands.keys.KeysCommands;
import dev.trimaran.cache.core.commands.list.ListCommands;
import dev.trimaran.cache.core.commands.set.SetCommands;
import dev.trimaran.cache.core.commands.sort.SortCommands;
import dev.trimaran.cache.core.commands.sortedset.SortedSetCommands;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.stream.StreamCommands;
import dev.trimaran.cache.core.commands.string.StringCommands;
import dev.trimaran.cache.core.store.packed.ValueLimits;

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
    GeoCommands.register(table, limits);
    StreamCommands.register(table, limits);
    DumpCommands.register(table, limits);
    SortCommands.register(table);
    return table;
  }
}
