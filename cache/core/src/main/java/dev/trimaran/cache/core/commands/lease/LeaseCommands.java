package dev.trimaran.cache.core.commands.lease;

import static dev.trimaran.cache.core.commands.spec.Flag.BLOCKING;
import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeyUse;

/**
 * Registers {@code GETLEASE}, {@code SETLEASE}, {@code DELLEASE} and the soft TTL commands. A lease
 * gives one client the exclusive right to load the value of a key. A soft TTL is the time after
 * which a value is stale but still readable. These commands do not exist in Redis, but any Redis
 * client can send them and parse their replies.
 */
public final class LeaseCommands {

  private LeaseCommands() {}

  public static void register(CommandTable table, Leases leases) {
    LeaseRequests loads = new LeaseRequests(leases);
    table.add(
        spec("getlease", -3, WRITE, FAST, BLOCKING)
            .docs(
                "Returns a value, or grants one client a lease to load it.",
                "key lease-milliseconds [WAIT milliseconds] [EARLY milliseconds]")
            .build(loads::get));
    table.add(
        spec("setlease", -4, WRITE, DENYOOM, FAST)
            .key(KeyUse.OVERWRITE)
            .docs(
                "Stores a loaded value, unless the key was changed or deleted since the lease was"
                    + " granted.",
                "key token value [EX seconds|PX milliseconds|EXAT unix-time-seconds|"
                    + "PXAT unix-time-milliseconds] [SOFT milliseconds]")
            .build(loads::set));
    table.add(
        spec("dellease", 3, WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Releases a lease, so that the next waiting client can load the key.", "key token")
            .build(loads::release));
    table.add(
        spec("softexpire", 3, WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the soft TTL, after which a value is stale, in milliseconds.",
                "key milliseconds")
            .build(call -> SoftExpireCommands.set(call, true)));
    table.add(
        spec("softexpireat", 3, WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the Unix time in milliseconds at which a value becomes stale.",
                "key unix-time-milliseconds")
            .build(call -> SoftExpireCommands.set(call, false)));
    table.add(
        spec("softttl", 2, READONLY, FAST)
            .docs("Returns the milliseconds until a value is stale.", "key")
            .build(SoftExpireCommands::reply));
    table.add(leases);
  }

  /**
   * Returns a specification builder for a lease or soft TTL command. Redis does not have these
   * commands, so the version reported as "since" is the Trimaran version that introduced them.
   */
  private static CommandSpec.Builder spec(String name, int arity, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.STRING, "0.1.0");
  }
}
