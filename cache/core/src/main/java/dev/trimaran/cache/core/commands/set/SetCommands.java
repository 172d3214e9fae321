package dev.trimaran.cache.core.commands.set;

import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.store.packed.ValueLimits;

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
            .docs("Adds members.", "key member [member ...]")
            .build(members::add));
    table.add(
        spec("srem", -3, "1.0.0", WRITE, FAST)
            .key(KeyUse.DELETE)
            .docs(
                "Removes members. Deletes the set if no members remain.", "key member [member ...]")
            .build(members::remove));
    table.add(
        spec("smove", 4, "1.0.0", WRITE, FAST)
            .keys(KeySpec.at(1, KeyUse.READ_AND_DELETE), KeySpec.at(2, KeyUse.INSERT))
            .docs("Moves a member to another set.", "source destination member")
            .build(members::move));
    table.add(
        spec("sismember", 3, "1.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns whether a value is a member of the set.", "key member")
            .build(members::has));
    table.add(
        spec("smismember", -3, "6.2.0", READONLY, FAST)
            .docs("Returns whether each value is a member of the set.", "key member [member ...]")
            .build(members::hasMany));
    table.add(
        spec("scard", 2, "1.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the number of members.", "key")
            .build(members::size));
    table.add(
        spec("smembers", 2, "1.0.0", READONLY)
            .docs("Returns all members.", "key")
            .build(members::all));
  }

  private static void samples(CommandTable table, SetSamples samples) {
    table.add(
        spec("spop", -2, "1.0.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs("Removes and returns random members.", "key [count]")
            .build(samples::pop));
    table.add(
        spec("srandmember", -2, "1.0.0", READONLY)
            .docs("Returns random members.", "key [count]")
            .build(samples::random));
    table.add(
        spec("sscan", -3, "2.8.0", READONLY)
            .docs(
                "Iterates incrementally over the members.",
                "key cursor [MATCH pattern] [COUNT count]")
            .build(samples::scan));
  }

  private static void algebra(CommandTable table, SetAlgebra algebra) {
    table.add(
        spec("sinter", -2, "1.0.0", READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .docs("Returns the intersection of sets.", "key [key ...]")
            .build(algebra::intersect));
    table.add(
        spec("sunion", -2, "1.0.0", READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .docs("Returns the union of sets.", "key [key ...]")
            .build(algebra::unite));
    table.add(
        spec("sdiff", -2, "1.0.0", READONLY)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .docs(
                "Returns the members of the first set that are in none of the others.",
                "key [key ...]")
            .build(algebra::subtract));
    table.add(
        spec("sinterstore", -3, "1.0.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.UPDATE), KeySpec.range(2, -1, 1, KeyUse.READ))
            .docs("Stores the intersection of sets.", "destination key [key ...]")
            .build(algebra::storeIntersection));
    table.add(
        spec("sunionstore", -3, "1.0.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.range(2, -1, 1, KeyUse.READ))
            .docs("Stores the union of sets.", "destination key [key ...]")
            .build(algebra::storeUnion));
    table.add(
        spec("sdiffstore", -3, "1.0.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.range(2, -1, 1, KeyUse.READ))
            .docs(
                "Stores the members of the first set that are in none of the others.",
                "destination key [key ...]")
            .build(algebra::storeDifference));
    table.add(
        spec("sintercard", -3, "7.0.0", READONLY, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ))
            .docs(
                "Returns the size of the intersection of sets, up to a limit.",
                "numkeys key [key ...] [LIMIT limit]")
            .build(algebra::countIntersection));
  }
}
