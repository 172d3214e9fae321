package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.List;
import java.util.Set;

/**
 * Checks the heap before each command, also inside a script. A rejected command is not journaled,
 * so replicas and replays have the same outcome without any check. A transaction cannot be rolled
 * back, so all that its requests determine is checked once, before its first command.
 *
 * <ol>
 *   <li>The memory that grows with the request must fit: the stored form of the arguments, their
 *       temporary copies, and the change records. Memory that grows with the stored data is
 *       declared by each command through {@code Call.memory()}.
 *   <li>{@code maxmemory} applies neither within a transaction or script, nor to commands such as
 *       {@code XREADGROUP}. They may exceed the entries' share of the heap by only a sixth.
 * </ol>
 */
final class Admission {

  /** A request up to this size, with a byte for each argument, needs no estimate. */
  private static final int SMALL_BYTES = 4096;

  private static final int OVERDRAFT_DIVISOR = 6;

  /** The commands that can add any amount of data although they lack the flag {@code denyoom}. */
  private static final Set<String> GROWING =
      Set.of(
          ("hexpire hexpireat hgetex hpexpire hpexpireat pfdebug rename renamenx smove softexpire"
                  + " softexpireat xautoclaim xclaim xreadgroup")
              .split(" "));

  /** The commands with the flag {@code denyoom} that store little more than their arguments. */
  private static final Set<String> PLAIN =
      Set.of(
          ("append decr decrby geoadd getset hincrby hincrbyfloat hmset hset hsetex hsetnx incr"
                  + " incrby incrbyfloat linsert lpush lpushx lset mset msetnx psetex rpush rpushx"
                  + " increx sadd set setex setnx xadd zadd zincrby")
              .split(" "));

  /** The overhead of a new entry. */
  private static final int ENTRY_BYTES = 64;

  /** Where a command runs. A blocked request that resumes counts as {@code NESTED}. */
  enum Scope {
    REQUEST,
    TRANSACTION,
    NESTED
  }

  /** The peak memory of a command, as copies of its arguments plus bytes for each argument. */
  private record Cost(int copies, int argumentBytes) {}

  private static final Cost NONE = new Cost(0, 0);

  /** Decoded text takes two bytes per byte, and is then converted or quoted in an error. */
  private static final Cost TEXT = new Cost(12, 96);

  private final Databases databases;
  private final ValueLimits limits;

  /** The size of the change records of the current request, which are buffered until it ends. */
  private long journaledBytes;

  /** The size of the entries when the current request began. */
  private long initialBytes;

  Admission(Databases databases, ValueLimits limits) {
    this.databases = databases;
    this.limits = limits;
  }

  void journaled(Arguments record) {
    journaledBytes += recordBytes(record);
  }

  /** Throws the {@code OOM} error if a transaction, whose entries have room, must not start. */
  void check(List<Client.Queued> queue, Journal journal) {
    long storedBytes = 0;
    long temporaryBytes = 0;
    long recordBytes = 0;
    for (Client.Queued each : queue) {
      Arguments request = each.request();
      temporaryBytes = Math.max(temporaryBytes, estimate(each.spec(), request));
      recordBytes += each.spec().is(Flag.WRITE) ? recordBytes(request) : 0;
      if (each.spec().is(Flag.DENYOOM)) {
        long overhead = (long) cost(each.spec(), request).argumentBytes * request.count();
        storedBytes += ENTRY_BYTES + request.span() + overhead;
      }
    }
    if (recordBytes > 0) {
      journal.admit(recordBytes, storedBytes > 0);
    }
    limits.checkRoom(storedBytes + temporaryBytes + limits.journalCopies() * recordBytes);
    limits.checkReplicas(storedBytes > 0 ? storedBytes + temporaryBytes : 0);
  }

  /** Throws the {@code OOM} error if the command must not start. */
  void check(CommandSpec spec, Call call, Scope scope) {
    if (scope == Scope.REQUEST) {
      journaledBytes = 0;
      initialBytes = databases.usedBytes();
    }
    boolean isUnforeseen =
        scope == Scope.NESTED || (scope == Scope.TRANSACTION && !PLAIN.contains(spec.name()));
    limits.requestGrowth(isUnforeseen ? databases.usedBytes() - initialBytes : 0);
    if (spec.is(Flag.DENYOOM)) {
      call.expectInsertion();
      limits.checkReplicas(0);
      if (isUnforeseen && isOverdrawn()) {
        throw overdrawn();
      }
    } else if (spec.is(Flag.WRITE) && isOverdrawn() && GROWING.contains(spec.name())) {
      throw overdrawn();
    }
    Arguments request = call.arguments();
    if (journaledBytes + request.span() + request.count() > SMALL_BYTES
        && scope != Scope.TRANSACTION) {
      // The request of a script is in no client's buffer, so it has not been counted yet.
      long scriptBytes = call.session().inScript() ? request.span() : 0;
      long bytes = estimate(spec, request);
      limits.checkRoom(bytes + scriptBytes + journalBytes(spec, request));
      if (spec.is(Flag.DENYOOM)) {
        limits.checkReplicas(bytes);
      }
    }
  }

  private boolean isOverdrawn() {
    long budget = databases.heapBudget();
    return databases.usedBytes() + limits.tableBytes() - budget > budget / OVERDRAFT_DIVISOR
        && !limits.isReplaying();
  }

  private CommandException overdrawn() {
    return new CommandException(
        CommandErrors.OUT_OF_MEMORY.text()
            + " The limit is set by the Java heap, which has room for "
            + databases.heapBudget()
            + " bytes of entries. Delete keys, or increase the heap size (-Xmx).");
  }

  private static long estimate(CommandSpec spec, Arguments request) {
    long total = 0;
    long longest = 0;
    for (int i = 1; i < request.count(); i++) {
      long bytes = Bytes.padded(request.length(i));
      total += bytes;
      longest = Math.max(longest, bytes);
    }
    Cost cost = cost(spec, request);
    // Looking up a key in the tables of watches, leases and blocked clients copies the key.
    long lookup = spec.keys().isEmpty() ? 0 : longest;
    return Math.max(lookup, cost.copies * total) + (long) cost.argumentBytes * request.count();
  }

  private long journalBytes(CommandSpec spec, Arguments request) {
    return spec.is(Flag.WRITE)
        ? limits.journalCopies() * (journaledBytes + recordBytes(request))
        : 0;
  }

  private static long recordBytes(Arguments record) {
    return (long) record.span() + record.count();
  }

  private static Cost cost(CommandSpec spec, Arguments request) {
    return switch (spec.name()) {
      case "echo",
          "ping",
          "del",
          "unlink",
          "exists",
          "touch",
          "mget",
          "hdel",
          "hmget",
          "srem",
          "smismember",
          "zrem",
          "zmscore",
          "pfadd",
          "pfcount" ->
          NONE;
      case "append", "setrange", "setnx", "getset", "mset", "msetnx" -> new Cost(1, 32);
      case "set" -> new Cost(request.count() == 3 ? 1 : 3, 0);
      case "lpush", "rpush", "lpushx", "rpushx" -> new Cost(1, 4);
      case "sadd", "hset", "hmset", "hsetnx" -> new Cost(1, 20);
      case "xadd" -> new Cost(3, 24);
      case "eval", "eval_ro", "evalsha", "evalsha_ro", "fcall", "fcall_ro" -> NONE;
      case "script|load", "function|load", "function|restore" -> new Cost(4, 0);
      default -> costInGroup(spec);
    };
  }

  /** A write may journal a rewritten request, which takes two copies besides the stored form. */
  private static Cost costInGroup(CommandSpec spec) {
    boolean writes = spec.is(Flag.WRITE);
    return switch (spec.group()) {
      case PUBSUB, TRANSACTIONS -> NONE; // Their memory counts toward the client.
      case SERVER, CONNECTION, CLUSTER, SCRIPTING -> TEXT;
      case GENERIC, STRING, LIST, SET, BITMAP, HYPERLOGLOG -> new Cost(writes ? 3 : 1, 32);
      case SORTED_SET -> new Cost(writes ? 4 : 1, 40);
      case GEO -> writes ? new Cost(6, 24) : NONE;
      case HASH -> writes ? new Cost(6, 96) : NONE;
      case STREAM -> new Cost(writes ? 3 : 1, 48);
    };
  }
}
