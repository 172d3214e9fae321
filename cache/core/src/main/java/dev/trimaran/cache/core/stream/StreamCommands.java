package dev.trimaran.cache.core.stream;

import static dev.trimaran.cache.core.command.Flag.BLOCKING;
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

/** Registers the stream commands. */
public final class StreamCommands {

  private static final String TRIM = "[=|~] threshold [LIMIT count]";
  private static final String READ = "[COUNT count] [BLOCK milliseconds]";
  private static final String STREAMS = "STREAMS key [key ...] id [id ...]";

  private StreamCommands() {}

  public static void register(CommandTable table, ValueLimits limits) {
    StreamJournal journal = new StreamJournal();
    writes(table, new StreamWrites(limits, journal));
    reads(table, journal);
    pending(table, new Claims(journal));
    table.add(groups(new GroupCommands(journal)));
    table.add(info());
  }

  /**
   * Returns a builder for a stream command. The key is argument 1, or argument 2 for a subcommand.
   */
  private static CommandSpec.Builder spec(String name, int arity, KeyUse use, Flag... flags) {
    return CommandSpec.named(name)
        .arity(arity)
        .flags(flags)
        .keys(KeySpec.at(name.contains("|") ? 2 : 1, use))
        .group(Group.STREAM, "5.0.0");
  }

  private static void writes(CommandTable table, StreamWrites writes) {
    table.add(
        spec("xadd", -5, KeyUse.UPDATE, WRITE, DENYOOM, FAST)
            .does(
                "Appends an entry, and optionally trims the stream.",
                "key [NOMKSTREAM] [MAXLEN "
                    + TRIM
                    + "|MINID "
                    + TRIM
                    + "] id field value [field value ...]")
            .runs(writes::add));
    table.add(
        spec("xtrim", -4, KeyUse.DELETE, WRITE)
            .does("Removes the oldest entries.", "key MAXLEN|MINID " + TRIM)
            .runs(writes::trim));
    table.add(
        spec("xdel", -3, KeyUse.DELETE, WRITE, FAST)
            .does("Removes entries by ID.", "key id [id ...]")
            .runs(writes::delete));
    table.add(
        spec("xsetid", -3, KeyUse.UPDATE, WRITE, DENYOOM, FAST)
            .does(
                "Sets the stream's last ID. New entries must have a higher ID.",
                "key last-id [ENTRIESADDED entries-added] [MAXDELETEDID max-deleted-id]")
            .runs(writes::setId));
  }

  private static void reads(CommandTable table, StreamJournal journal) {
    table.add(
        spec("xlen", 2, KeyUse.METADATA, READONLY, FAST)
            .does("Returns the number of entries.", "key")
            .runs(StreamRanges::length));
    table.add(
        spec("xrange", -4, KeyUse.READ, READONLY)
            .does("Returns the entries in a range of IDs.", "key first last [COUNT count]")
            .runs(call -> StreamRanges.range(call, false)));
    table.add(
        spec("xrevrange", -4, KeyUse.READ, READONLY)
            .does(
                "Returns the entries in a range of IDs, in descending order.",
                "key last first [COUNT count]")
            .runs(call -> StreamRanges.range(call, true)));
    table.add(
        spec("xread", -4, KeyUse.READ, READONLY, BLOCKING, MOVABLEKEYS)
            .keys(KeySpec.after("STREAMS", 1, KeyUse.READ))
            .does(
                "Returns the entries after an ID, optionally blocking until one is available.",
                READ + " " + STREAMS)
            .runs(call -> StreamRead.run(call, journal, false)));
    table.add(
        spec("xreadgroup", -7, KeyUse.READ, WRITE, BLOCKING, MOVABLEKEYS)
            .keys(KeySpec.after("STREAMS", 4, KeyUse.READ))
            .does(
                "Delivers new entries to a consumer of a group, or redelivers its pending entries.",
                "GROUP group consumer " + READ + " [NOACK] " + STREAMS)
            .runs(call -> StreamRead.run(call, journal, true)));
  }

  private static void pending(CommandTable table, Claims claims) {
    table.add(
        spec("xack", -4, KeyUse.UPDATE, WRITE, FAST)
            .does("Acknowledges pending entries.", "key group id [id ...]")
            .runs(PendingCommands::acknowledge));
    table.add(
        spec("xpending", -3, KeyUse.READ, READONLY)
            .does(
                "Returns the entries that were delivered and not acknowledged.",
                "key group [[IDLE milliseconds] first last count [consumer]]")
            .runs(PendingCommands::pending));
    table.add(
        spec("xclaim", -6, KeyUse.UPDATE, WRITE, FAST)
            .does(
                "Transfers pending entries to another consumer.",
                "key group consumer min-idle-time id [id ...] [IDLE milliseconds]"
                    + " [TIME unix-time-milliseconds] [RETRYCOUNT count] [FORCE] [JUSTID]"
                    + " [LASTID last-id]")
            .runs(claims::claim));
    table.add(
        spec("xautoclaim", -6, KeyUse.DELETE, WRITE, FAST)
            .group(Group.STREAM, "6.2.0")
            .does(
                "Finds idle pending entries and transfers them to a consumer.",
                "key group consumer min-idle-time first [COUNT count] [JUSTID]")
            .runs(claims::claimIdle));
  }

  private static CommandSpec groups(GroupCommands groups) {
    return CommandSpec.named("xgroup")
        .arity(-2)
        .group(Group.STREAM, "5.0.0")
        .does("Manages consumer groups and their consumers.", "")
        .with(
            spec("xgroup|create", -5, KeyUse.INSERT, WRITE, DENYOOM)
                .does(
                    "Creates a consumer group that reads the entries after an ID.",
                    "key group id [MKSTREAM] [ENTRIESREAD entries-read]")
                .runs(groups::create))
        .with(
            spec("xgroup|setid", -5, KeyUse.UPDATE, WRITE)
                .does(
                    "Sets the last delivered ID of a group.",
                    "key group id [ENTRIESREAD entries-read]")
                .runs(groups::setId))
        .with(
            spec("xgroup|destroy", 4, KeyUse.DELETE, WRITE)
                .does("Removes a group.", "key group")
                .runs(groups::destroy))
        .with(
            spec("xgroup|createconsumer", 5, KeyUse.INSERT, WRITE, DENYOOM)
                .group(Group.STREAM, "6.2.0")
                .does("Adds a consumer to a group.", "key group consumer")
                .runs(groups::createConsumer))
        .with(
            spec("xgroup|delconsumer", 5, KeyUse.DELETE, WRITE)
                .does("Removes a consumer with its pending entries.", "key group consumer")
                .runs(groups::deleteConsumer))
        .container();
  }

  private static CommandSpec info() {
    return CommandSpec.named("xinfo")
        .arity(-2)
        .group(Group.STREAM, "5.0.0")
        .does("Describes streams, groups and consumers.", "")
        .with(
            spec("xinfo|stream", -3, KeyUse.READ, READONLY)
                .does("Describes a stream.", "key [FULL [COUNT count]]")
                .runs(call -> new StreamInfo(call).stream()))
        .with(
            spec("xinfo|groups", 3, KeyUse.READ, READONLY)
                .does("Describes the groups of a stream.", "key")
                .runs(call -> new StreamInfo(call).groups()))
        .with(
            spec("xinfo|consumers", 4, KeyUse.READ, READONLY)
                .does("Describes the consumers of a group.", "key group")
                .runs(call -> new StreamInfo(call).consumers()))
        .container();
  }
}
