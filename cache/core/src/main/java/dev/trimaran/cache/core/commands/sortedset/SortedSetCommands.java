package dev.trimaran.cache.core.commands.sortedset;

import static dev.trimaran.cache.core.commands.spec.Flag.BLOCKING;
import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Registers the sorted set commands. */
public final class SortedSetCommands {

  private SortedSetCommands() {}

  /** Registers the commands with Redis's default limits for compact encodings. */
  public static void register(CommandTable table) {
    register(table, new ValueLimits());
  }

  /** Registers the commands with the given limits for compact encodings. */
  public static void register(CommandTable table, ValueLimits limits) {
    writes(table, new SortedSetWrites(limits));
    reads(table, new SortedSetReads());
    SortedSetRanges ranges = new SortedSetRanges(limits);
    ranges(table, ranges);
    removals(table, ranges);
    pops(table, new SortedSetPops());
    SortedSetAlgebra algebra = new SortedSetAlgebra(limits);
    algebra(table, algebra);
    algebraStores(table, algebra);
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.SORTED_SET, since);
  }

  private static void writes(CommandTable table, SortedSetWrites writes) {
    table.add(
        spec("zadd", -4, "1.2.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Adds members, or changes their scores.",
                "key [NX|XX] [GT|LT] [CH] [INCR] score member [score member ...]")
            .build(writes::add));
    table.add(
        spec("zincrby", 4, "1.2.0", WRITE, DENYOOM, FAST)
            .docs("Increments the score of a member.", "key increment member")
            .build(writes::increment));
    table.add(
        spec("zrem", -3, "1.2.0", WRITE, FAST)
            .key(KeyUse.DELETE)
            .docs(
                "Removes members. Deletes the sorted set if no members remain.",
                "key member [member ...]")
            .build(writes::remove));
  }

  private static void reads(CommandTable table, SortedSetReads reads) {
    table.add(
        spec("zscore", 3, "1.2.0", READONLY, FAST)
            .docs("Returns the score of a member.", "key member")
            .build(reads::score));
    table.add(
        spec("zmscore", -3, "6.2.0", READONLY, FAST)
            .docs("Returns the scores of several members.", "key member [member ...]")
            .build(reads::scores));
    table.add(
        spec("zcard", 2, "1.2.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the number of members.", "key")
            .build(reads::size));
    table.add(
        spec("zcount", 4, "2.0.0", READONLY, FAST)
            .docs("Counts the members in a range of scores.", "key min max")
            .build(reads::countScores));
    table.add(
        spec("zlexcount", 4, "2.8.9", READONLY, FAST)
            .docs("Counts the members in a lexicographic range.", "key min max")
            .build(reads::countMembers));
    table.add(
        spec("zrank", -3, "2.0.0", READONLY, FAST)
            .docs(
                "Returns the rank of a member in ascending score order.", "key member [WITHSCORE]")
            .build(reads::rank));
    table.add(
        spec("zrevrank", -3, "2.0.0", READONLY, FAST)
            .docs(
                "Returns the rank of a member in descending score order.", "key member [WITHSCORE]")
            .build(reads::reverseRank));
    table.add(
        spec("zscan", -3, "2.8.0", READONLY)
            .docs(
                "Iterates incrementally over members and scores.",
                "key cursor [MATCH pattern] [COUNT count]")
            .build(reads::scan));
    table.add(
        spec("zrandmember", -2, "6.2.0", READONLY)
            .docs("Returns random members.", "key [count [WITHSCORES]]")
            .build(reads::random));
  }

  private static void ranges(CommandTable table, SortedSetRanges ranges) {
    table.add(
        spec("zrange", -4, "1.2.0", READONLY)
            .docs(
                "Returns the members in a range by rank, by score or lexicographically.",
                "key start stop [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]")
            .build(ranges::range));
    table.add(
        spec("zrangestore", -5, "6.2.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.at(2, KeyUse.READ))
            .docs(
                "Stores the members in a range.",
                "dst src min max [BYSCORE|BYLEX] [REV] [LIMIT offset count]")
            .build(ranges::store));
    table.add(
        spec("zrevrange", -4, "1.2.0", READONLY)
            .docs(
                "Returns the members in a range of ranks, in descending order.",
                "key start stop [WITHSCORES]")
            .build(ranges::reverse));
    table.add(
        spec("zrangebyscore", -4, "1.0.5", READONLY)
            .docs(
                "Returns the members in a range of scores.",
                "key min max [WITHSCORES] [LIMIT offset count]")
            .build(ranges::byScore));
    table.add(
        spec("zrevrangebyscore", -4, "2.2.0", READONLY)
            .docs(
                "Returns the members in a range of scores, in descending order.",
                "key max min [WITHSCORES] [LIMIT offset count]")
            .build(ranges::reverseByScore));
    table.add(
        spec("zrangebylex", -4, "2.8.9", READONLY)
            .docs(
                "Returns the members in a lexicographic range.", "key min max [LIMIT offset count]")
            .build(ranges::byLex));
    table.add(
        spec("zrevrangebylex", -4, "2.8.9", READONLY)
            .docs(
                "Returns the members in a lexicographic range, in descending order.",
                "key max min [LIMIT offset count]")
            .build(ranges::reverseByLex));
  }

  private static void removals(CommandTable table, SortedSetRanges ranges) {
    table.add(
        spec("zremrangebyrank", 4, "2.0.0", WRITE)
            .key(KeyUse.DELETE)
            .docs("Removes the members in a range of ranks.", "key start stop")
            .build(ranges::removeByRank));
    table.add(
        spec("zremrangebyscore", 4, "1.2.0", WRITE)
            .key(KeyUse.DELETE)
            .docs("Removes the members in a range of scores.", "key min max")
            .build(ranges::removeByScore));
    table.add(
        spec("zremrangebylex", 4, "2.8.9", WRITE)
            .key(KeyUse.DELETE)
            .docs("Removes the members in a lexicographic range.", "key min max")
            .build(ranges::removeByLex));
  }

  private static void pops(CommandTable table, SortedSetPops pops) {
    table.add(
        spec("zpopmin", -2, "5.0.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs("Removes and returns the members with the lowest scores.", "key [count]")
            .build(pops::popMin));
    table.add(
        spec("zpopmax", -2, "5.0.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs("Removes and returns the members with the highest scores.", "key [count]")
            .build(pops::popMax));
    table.add(
        spec("bzpopmin", -3, "5.0.0", WRITE, NOSCRIPT, BLOCKING, FAST)
            .keys(KeySpec.range(1, -2, 1, KeyUse.READ_AND_DELETE))
            .docs(
                "Pops the member with the lowest score, blocking until one is available.",
                "key [key ...] timeout")
            .build(pops::awaitMin));
    table.add(
        spec("bzpopmax", -3, "5.0.0", WRITE, NOSCRIPT, BLOCKING, FAST)
            .keys(KeySpec.range(1, -2, 1, KeyUse.READ_AND_DELETE))
            .docs(
                "Pops the member with the highest score, blocking until one is available.",
                "key [key ...] timeout")
            .build(pops::awaitMax));
    table.add(
        spec("zmpop", -4, "7.0.0", WRITE, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ_AND_DELETE))
            .docs(
                "Pops members from the first non-empty sorted set.",
                "numkeys key [key ...] MIN|MAX [COUNT count]")
            .build(pops::popMany));
    table.add(
        spec("bzmpop", -5, "7.0.0", WRITE, BLOCKING, MOVABLEKEYS)
            .keys(KeySpec.counted(2, KeyUse.READ_AND_DELETE))
            .docs(
                "Like ZMPOP, but blocks until a member is available.",
                "timeout numkeys key [key ...] MIN|MAX [COUNT count]")
            .build(pops::awaitMany));
  }

  private static void algebra(CommandTable table, SortedSetAlgebra algebra) {
    table.add(
        spec("zunion", -3, "6.2.0", READONLY, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ))
            .docs(
                "Returns the union of sorted sets.",
                "numkeys key [key ...] [WEIGHTS weight [weight ...]]"
                    + " [AGGREGATE SUM|MIN|MAX] [WITHSCORES]")
            .build(algebra::unite));
    table.add(
        spec("zinter", -3, "6.2.0", READONLY, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ))
            .docs(
                "Returns the intersection of sorted sets.",
                "numkeys key [key ...] [WEIGHTS weight [weight ...]]"
                    + " [AGGREGATE SUM|MIN|MAX] [WITHSCORES]")
            .build(algebra::intersect));
    table.add(
        spec("zdiff", -3, "6.2.0", READONLY, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ))
            .docs(
                "Returns the members of the first sorted set that are in none of the others.",
                "numkeys key [key ...] [WITHSCORES]")
            .build(algebra::subtract));
    table.add(
        spec("zintercard", -3, "7.0.0", READONLY, MOVABLEKEYS)
            .keys(KeySpec.counted(1, KeyUse.READ))
            .docs(
                "Returns the size of the intersection of sorted sets, up to a limit.",
                "numkeys key [key ...] [LIMIT limit]")
            .build(algebra::countIntersection));
  }

  private static void algebraStores(CommandTable table, SortedSetAlgebra algebra) {
    table.add(
        spec("zunionstore", -4, "2.0.0", WRITE, DENYOOM, MOVABLEKEYS)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.counted(2, KeyUse.READ))
            .docs(
                "Stores the union of sorted sets.",
                "destination numkeys key [key ...] [WEIGHTS weight [weight ...]]"
                    + " [AGGREGATE SUM|MIN|MAX]")
            .build(algebra::storeUnion));
    table.add(
        spec("zinterstore", -4, "2.0.0", WRITE, DENYOOM, MOVABLEKEYS)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.counted(2, KeyUse.READ))
            .docs(
                "Stores the intersection of sorted sets.",
                "destination numkeys key [key ...] [WEIGHTS weight [weight ...]]"
                    + " [AGGREGATE SUM|MIN|MAX]")
            .build(algebra::storeIntersection));
    table.add(
        spec("zdiffstore", -4, "6.2.0", WRITE, DENYOOM, MOVABLEKEYS)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.counted(2, KeyUse.READ))
            .docs(
                "Stores the members of the first sorted set that are in none of the others.",
                "destination numkeys key [key ...]")
            .build(algebra::storeDifference));
  }
}
