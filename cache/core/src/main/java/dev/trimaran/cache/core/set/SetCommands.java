package dev.trimaran.cache.core.set;

import static dev.trimaran.cache.core.command.Flag.DENYOOM;
import static dev.trimaran.cache.core.command.Flag.FAST;
import static dev.trimaran.cache.core.command.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.command.Flag.READONLY;
import static dev.trimaran.cache.core.command.Flag.WRITE;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.command.CommandTable;
import dev.trimaran.cache.core.command.Flag;
import dev.trimaran.cache.core.command.Group;
import dev.trimaran.cache.core.command.KeySpec;
import dev.trimaran.cache.core.command.KeyUse;
import dev.trimaran.cache.core.packed.ValueLimits;

/** Registers the set commands. */
public final class SetCommands {

  private SetCommands() {}

  /** Registers the commands with Redis's default limits for compact encodings. */
  public static void register(CommandTable table) {
    register(table, new ValueLimits());
  }

  /** Registers the commands with the given limits for compact encodings. */
  public static void register(CommandTable table, ValueLimits limits) {
    members(table, new SetMembers(limits));
    samples(table, new SetSamples());
    algebra(table, new SetAlgebra(limits));
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.SET, since);
  }

  private static void members(CommandTable table, SetMembers members) {
    table.add(
        spec("sadd", -3, "1.0.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.INSERT)
            .does("Adds members.", "key member [member ...]")
            .runs(members::add));
    table.add(
        spec("srem", -3, "1.0.0", WRITE, FAST)
            .key(KeyUse.DELETE)
            .does(
                "Removes members. Deletes the set if no members remain.", "key member [member ...]")
            .runs(members::remove));
    table.add(
        spec("smove", 4, "1.0.0", WRITE, FAST)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.INSERT))
            .does("Moves a member to another set.", "source destination member")
            .runs(members::move));
    table.add(
        spec("sismember", 3, "1.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .does("Returns whether a value is a member of the set.", "key member")
            .runs(members::has));
    table.add(
        spec("smismember", -3, "6.2.0", READONLY, FAST)
            .does("Returns whether each value is a member of the set.", "key member [member ...]")
            .runs(members::hasMany));
    table.add(
        spec("scard", 2, "1.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .does("Returns the number of members.", "key")
            .runs(members::size));
    table.add(
        spec("smembers", 2, "1.0.0", READONLY)
            .does("Returns all members.", "key")
            .runs(members::all));
  }

  private static void samples(CommandTable table, SetSamples samples) {
    table.add(
        spec("spop", -2, "1.0.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .does("Removes and returns random members.", "key [count]")
            .runs(samples::pop));
    table.add(
        spec("srandmember", -2, "1.0.0", READONLY)
            .does("Returns random members.", "key [count]")
            .runs(samples::random));
    table.add(
        spec("sscan", -3, "2.8.0", READONLY)
            .does(
                "Iterates incrementally over the members.",
                "key cursor [MATCH pattern] [COUNT count]")
            .runs(samples::scan));
  }

  private static void algebra(CommandTable table, SetAlgebra algebra) {
    table.add(
        spec("sinter", -2, "1.0.0", READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .does("Returns the intersection of sets.", "key [key ...]")
            .runs(algebra::intersect));
    table.add(
        spec("sunion", -2, "1.0.0", READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .does("Returns the union of sets.", "key [key ...]")
            .runs(algebra::unite));
    table.add(
        spec("sdiff", -2, "1.0.0", READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .does(
                "Returns the members of the first set that are in none of the others.",
                "key [key ...]")
            .runs(algebra::subtract));
    table.add(
        spec("sinterstore", -3, "1.0.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.UPDATE), KeySpec.range(2, -1, 1, KeyUse.READ))
            .does("Stores the intersection of sets.", "destination key [key ...]")
            .runs(algebra::storeIntersection));
    table.add(
        spec("sunionstore", -3, "1.0.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.range(2, -1, 1, KeyUse.READ))
            .does("Stores the union of sets.", "destination key [key ...]")
            .runs(algebra::storeUnion));
    table.add(
        spec("sdiffstore", -3, "1.0.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.range(2, -1, 1, KeyUse.READ))
            .does(
                "Stores the members of the first set that are in none of the others.",
                "destination key [key ...]")
            .runs(algebra::storeDifference));
    table.add(
        spec("sintercard", -3, "7.0.0", READONLY, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ))
            .does(
                "Returns the size of the intersection of sets, up to a limit.",
                "numkeys key [key ...] [LIMIT limit]")
            .runs(algebra::countIntersection));
  }
}
