package dev.trimaran.cache.core.commands.stream;

import static dev.trimaran.cache.core.commands.spec.Flag.BLOCKING;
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
    deletions(table, journal);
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
            .docs(
                "Appends an entry, and optionally trims the stream.",
                "key [NOMKSTREAM] [MAXLEN "
                    + TRIM
                    + "|MINID "
                    + TRIM
                    + "] id field value [field value ...]")
            .build(writes::add));
    table.add(
        spec("xtrim", -4, KeyUse.DELETE, WRITE)
            .docs("Removes the oldest entries.", "key MAXLEN|MINID " + TRIM)
            .build(writes::trim));
    table.add(
        spec("xdel", -3, KeyUse.DELETE, WRITE, FAST)
            .docs("Removes entries by ID.", "key id [id ...]")
            .build(writes::delete));
    table.add(
        spec("xsetid", -3, KeyUse.UPDATE, WRITE, DENYOOM, FAST)
            .docs(
                "Sets the stream's last ID. New entries must have a higher ID.",
                "key last-id [ENTRIESADDED entries-added] [MAXDELETEDID max-deleted-id]")
            .build(writes::setId));
  }

  private static void deletions(CommandTable table, StreamJournal journal) {
    String ids = "[KEEPREF|DELREF|ACKED] IDS numids id [id ...]";
    table.add(
        spec("xdelex", -5, KeyUse.DELETE, WRITE, FAST)
            .group(Group.STREAM, "8.2.0")
            .docs("Removes entries, optionally only if no group needs them.", "key " + ids)
            .build(call -> new EntryDeletion(call, journal).run(false)));
    table.add(
        spec("xackdel", -6, KeyUse.UPDATE_AND_DELETE, WRITE, FAST)
            .group(Group.STREAM, "8.2.0")
            .docs("Acknowledges pending entries and removes them.", "key group " + ids)
            .build(call -> new EntryDeletion(call, journal).run(true)));
  }

  private static void reads(CommandTable table, StreamJournal journal) {
    table.add(
        spec("xlen", 2, KeyUse.METADATA, READONLY, FAST)
            .docs("Returns the number of entries.", "key")
            .build(StreamRanges::length));
    table.add(
        spec("xrange", -4, KeyUse.READ, READONLY)
            .docs("Returns the entries in a range of IDs.", "key first last [COUNT count]")
            .build(call -> StreamRanges.range(call, false)));
    table.add(
        spec("xrevrange", -4, KeyUse.READ, READONLY)
            .docs(
                "Returns the entries in a range of IDs, in descending order.",
                "key last first [COUNT count]")
            .build(call -> StreamRanges.range(call, true)));
    table.add(
        spec("xread", -4, KeyUse.READ, READONLY, BLOCKING, MOVABLEKEYS)
            .keys(KeySpec.after("STREAMS", 1, KeyUse.READ))
            .docs(
                "Returns the entries after an ID, optionally blocking until one is available.",
                READ + " " + STREAMS)
            .build(call -> StreamRead.run(call, journal, false)));
    table.add(
        spec("xreadgroup", -7, KeyUse.READ, WRITE, BLOCKING, MOVABLEKEYS)
            .keys(KeySpec.after("STREAMS", 4, KeyUse.READ))
            .docs(
                "Delivers new entries to a consumer of a group, or redelivers its pending entries.",
                "GROUP group consumer " + READ + " [NOACK] " + STREAMS)
            .build(call -> StreamRead.run(call, journal, true)));
  }

  private static void pending(CommandTable table, Claims claims) {
    table.add(
        spec("xack", -4, KeyUse.UPDATE, WRITE, FAST)
            .docs("Acknowledges pending entries.", "key group id [id ...]")
            .build(PendingCommands::acknowledge));
    table.add(
        spec("xpending", -3, KeyUse.READ, READONLY)
            .docs(
                "Returns the entries that were delivered and not acknowledged.",
                "key group [[IDLE milliseconds] first last count [consumer]]")
            .build(PendingCommands::pending));
    table.add(
        spec("xclaim", -6, KeyUse.UPDATE, WRITE, FAST)
            .docs(
                "Transfers pending entries to another consumer.",
                "key group consumer min-idle-time id [id ...] [IDLE milliseconds]"
                    + " [TIME unix-time-milliseconds] [RETRYCOUNT count] [FORCE] [JUSTID]"
                    + " [LASTID last-id]")
            .build(claims::claim));
    table.add(
        spec("xautoclaim", -6, KeyUse.DELETE, WRITE, FAST)
            .group(Group.STREAM, "6.2.0")
            .docs(
                "Finds idle pending entries and transfers them to a consumer.",
                "key group consumer min-idle-time first [COUNT count] [JUSTID]")
            .build(claims::claimIdle));
  }

  private static CommandSpec groups(GroupCommands groups) {
    return CommandSpec.named("xgroup")
        .arity(-2)
        .group(Group.STREAM, "5.0.0")
        .docs("Manages consumer groups and their consumers.", "")
        .with(
            spec("xgroup|create", -5, KeyUse.INSERT, WRITE, DENYOOM)
                .docs(
                    "Creates a consumer group that reads the entries after an ID.",
                    "key group id [MKSTREAM] [ENTRIESREAD entries-read]")
                .build(groups::create))
        .with(
            spec("xgroup|setid", -5, KeyUse.UPDATE, WRITE)
                .docs(
                    "Sets the last delivered ID of a group.",
                    "key group id [ENTRIESREAD entries-read]")
                .build(groups::setId))
        .with(
            spec("xgroup|destroy", 4, KeyUse.DELETE, WRITE)
                .docs("Removes a group.", "key group")
                .build(groups::destroy))
        .with(
            spec("xgroup|createconsumer", 5, KeyUse.INSERT, WRITE, DENYOOM)
                .group(Group.STREAM, "6.2.0")
                .docs("Adds a consumer to a group.", "key group consumer")
                .build(groups::createConsumer))
        .with(
            spec("xgroup|delconsumer", 5, KeyUse.DELETE, WRITE)
                .docs("Removes a consumer with its pending entries.", "key group consumer")
                .build(groups::deleteConsumer))
        .container();
  }

  private static CommandSpec info() {
    return CommandSpec.named("xinfo")
        .arity(-2)
        .group(Group.STREAM, "5.0.0")
        .docs("Describes streams, groups and consumers.", "")
        .with(
            spec("xinfo|stream", -3, KeyUse.READ, READONLY)
                .docs("Describes a stream.", "key [FULL [COUNT count]]")
                .build(call -> new StreamInfo(call).stream()))
        .with(
            spec("xinfo|groups", 3, KeyUse.READ, READONLY)
                .docs("Describes the groups of a stream.", "key")
                .build(call -> new StreamInfo(call).groups()))
        .with(
            spec("xinfo|consumers", 4, KeyUse.READ, READONLY)
                .docs("Describes the consumers of a group.", "key group")
                .build(call -> new StreamInfo(call).consumers()))
        .container();
  }
}
