package dev.trimaran.cache.core.commands.string;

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

/** Registers the string commands. */
public final class StringCommands {

  private static final Flag[] WRITE_FLAGS = {WRITE, DENYOOM};
  private static final Flag[] FAST_WRITE_FLAGS = {WRITE, DENYOOM, FAST};

  private StringCommands() {}

  public static void register(CommandTable table, ValueLimits limits) {
    GetSetCommands values = new GetSetCommands();
    single(table, values);
    conditional(table, values);
    many(table, values);
    counters(table, new IntegerCounter());
    ranges(table, new StringRanges(limits));
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.STRING, since);
  }

  private static void conditional(CommandTable table, GetSetCommands values) {
    table.add(
        spec("delex", -2, "8.4.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs(
                "Removes a key if its value satisfies a condition.",
                "key [IFEQ value|IFNE value|IFDEQ digest|IFDNE digest]")
            .build(values::removeIf));
    table.add(
        spec("delifeq", 3, "9.0.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs("Removes a key if its value equals the given value.", "key value")
            .build(values::removeIfEqual));
    table.add(
        spec("digest", 2, "8.4.0", READONLY, FAST)
            .docs("Returns the XXH3 hash of a value.", "key")
            .build(values::digest));
  }

  private static void single(CommandTable table, GetSetCommands values) {
    table.add(
        spec("get", 2, "1.0.0", READONLY, FAST).docs("Returns a value.", "key").build(values::get));
    table.add(
        spec("set", -3, "1.0.0", WRITE_FLAGS)
            .key(KeyUse.BY_OPTIONS)
            .docs(
                "Sets a value.",
                "key value [NX|XX|IFEQ value|IFNE value|IFDEQ digest|IFDNE digest] [GET]"
                    + " [EX seconds|PX milliseconds|EXAT unix-time-seconds|"
                    + "PXAT unix-time-milliseconds|KEEPTTL]")
            .build(values::set));
    table.add(
        spec("setex", 4, "2.0.0", WRITE_FLAGS)
            .key(KeyUse.OVERWRITE)
            .docs("Sets a value with a TTL in seconds.", "key seconds value")
            .build(call -> values.setExpiring(call, 1000, "setex")));
    table.add(
        spec("psetex", 4, "2.6.0", WRITE_FLAGS)
            .key(KeyUse.OVERWRITE)
            .docs("Sets a value with a TTL in milliseconds.", "key milliseconds value")
            .build(call -> values.setExpiring(call, 1, "psetex")));
    table.add(
        spec("setnx", 3, "1.0.0", FAST_WRITE_FLAGS)
            .key(KeyUse.CREATE)
            .docs("Sets a value only if the key does not exist.", "key value")
            .build(values::setNew));
    table.add(
        spec("getset", 3, "1.0.0", FAST_WRITE_FLAGS)
            .docs("Sets a value and returns the previous value.", "key value")
            .build(values::getAndSet));
    table.add(
        spec("getdel", 2, "6.2.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs("Returns a value and removes its key.", "key")
            .build(values::getAndRemove));
    table.add(
        spec("getex", -2, "6.2.0", WRITE, FAST)
            .docs(
                "Returns a value and optionally changes its TTL.",
                "key [EX seconds|PX milliseconds|EXAT unix-time-seconds|"
                    + "PXAT unix-time-milliseconds|PERSIST]")
            .build(values::getAndExpire));
  }

  private static void many(CommandTable table, GetSetCommands values) {
    table.add(
        spec("mget", -2, "1.0.0", READONLY, FAST)
            .keys(KeySpec.range(1, -1, 1, KeyUse.READ))
            .docs("Returns several values.", "key [key ...]")
            .build(values::getMany));
    table.add(
        spec("mset", -3, "1.0.1", WRITE_FLAGS)
            .keys(KeySpec.range(1, -1, 2, KeyUse.OVERWRITE))
            .docs("Sets several values.", "key value [key value ...]")
            .build(values::setMany));
    table.add(
        spec("msetnx", -3, "1.0.1", WRITE_FLAGS)
            .keys(KeySpec.range(1, -1, 2, KeyUse.CREATE))
            .docs(
                "Sets several values only if none of the keys exists.", "key value [key value ...]")
            .build(values::setManyNew));
    table.add(
        spec("msetex", -4, "8.4.0", WRITE, DENYOOM, Flag.MOVABLEKEYS)
            .keys(KeySpec.countedPairs(1, KeyUse.OVERWRITE))
            .docs(
                "Sets several values with one TTL, optionally only if all or none of the keys exist.",
                "numkeys key value [key value ...] [NX|XX] [EX seconds|PX milliseconds|EXAT"
                    + " unix-time-seconds|PXAT unix-time-milliseconds|KEEPTTL]")
            .build(values::setManyExpiring));
  }

  private static void counters(CommandTable table, IntegerCounter counters) {
    table.add(
        spec("incr", 2, "1.0.0", FAST_WRITE_FLAGS)
            .docs("Increments an integer value by one.", "key")
            .build(counters::increment));
    table.add(
        spec("decr", 2, "1.0.0", FAST_WRITE_FLAGS)
            .docs("Decrements an integer value by one.", "key")
            .build(counters::decrement));
    table.add(
        spec("incrby", 3, "1.0.0", FAST_WRITE_FLAGS)
            .docs("Increments an integer value by the given amount.", "key increment")
            .build(counters::incrementBy));
    table.add(
        spec("decrby", 3, "1.0.0", FAST_WRITE_FLAGS)
            .docs("Decrements an integer value by the given amount.", "key decrement")
            .build(counters::decrementBy));
    table.add(
        spec("incrbyfloat", 3, "2.6.0", FAST_WRITE_FLAGS)
            .docs("Increments a floating-point value by the given amount.", "key increment")
            .build(new FloatCounter()::incrementBy));
    table.add(
        spec("increx", -2, "8.8.0", FAST_WRITE_FLAGS)
            .docs(
                "Increments a number within optional bounds, and optionally changes its TTL.",
                "key [BYFLOAT float|BYINT integer] [SATURATE] [LBOUND lowerbound]"
                    + " [UBOUND upperbound] [EX seconds|PX milliseconds|EXAT unix-time-seconds|"
                    + "PXAT unix-time-milliseconds|PERSIST] [ENX]")
            .build(call -> new BoundedIncrement(call).run()));
  }

  private static void ranges(CommandTable table, StringRanges ranges) {
    table.add(
        spec("lcs", -3, "7.0.0", READONLY)
            .keys(KeySpec.range(1, 2, 1, KeyUse.READ))
            .docs(
                "Returns the longest common subsequence of two values.",
                "key1 key2 [LEN] [IDX] [MINMATCHLEN min-match-len] [WITHMATCHLEN]")
            .build(new CommonSubsequence()::run));
    table.add(
        spec("strlen", 2, "2.2.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the length of a value.", "key")
            .build(ranges::length));
    table.add(
        spec("append", 3, "2.0.0", FAST_WRITE_FLAGS)
            .key(KeyUse.INSERT)
            .docs("Appends to a value.", "key value")
            .build(ranges::append));
    table.add(
        spec("getrange", 4, "2.4.0", READONLY)
            .docs("Returns a part of a value.", "key start end")
            .build(ranges::get));
    table.add(
        spec("substr", 4, "1.0.0", READONLY)
            .docs("Returns a part of a value.", "key start end")
            .build(ranges::get));
    table.add(
        spec("setrange", 4, "2.2.0", WRITE_FLAGS)
            .key(KeyUse.UPDATE)
            .docs("Overwrites a part of a value.", "key offset value")
            .build(ranges::set));
  }
}
