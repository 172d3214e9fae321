package dev.trimaran.cache.core.commands.hyperloglog;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Registers the HyperLogLog commands. */
public final class HyperLogLogCommands {

  private HyperLogLogCommands() {}

  private static CommandSpec.Builder spec(String name, int arity, Flag... flags) {
    return CommandSpec.named(name)
        .arity(arity)
        .flags(flags)
        .key()
        .group(Group.HYPERLOGLOG, "2.8.9");
  }

  public static void register(CommandTable table, ValueLimits limits) {
    HyperLogLogs handlers = new HyperLogLogs(limits);
    table.add(
        spec("pfadd", -2, WRITE, DENYOOM, FAST)
            .key(KeyUse.INSERT)
            .docs("Adds elements to a HyperLogLog.", "key [element [element ...]]")
            .build(handlers::add));
    table.add(
        spec("pfcount", -2, READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ_AND_CACHE))
            .docs("Estimates the number of distinct elements that were added.", "key [key ...]")
            .build(handlers::count));
    table.add(
        spec("pfmerge", -2, WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.READ_AND_INSERT), KeySpec.range(2, -1, 1, KeyUse.READ))
            .docs("Merges several HyperLogLogs into one.", "destkey [sourcekey [sourcekey ...]]")
            .build(handlers::merge));
    table.add(
        spec("pfdebug", 3, WRITE, DENYOOM, ADMIN)
            .keys(KeySpec.at(2, KeyUse.READ_AND_CACHE))
            .docs("Shows the internal representation of a HyperLogLog.", "subcommand key")
            .build(new HyperLogLogDebug()::run));
  }
}
