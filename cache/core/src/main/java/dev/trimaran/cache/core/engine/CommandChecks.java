package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.connection.SubscribedMode;
import dev.trimaran.cache.core.commands.server.HostProcess;
import dev.trimaran.cache.core.commands.server.Shutdown;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.MaintainedDatabases;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks that a request must pass before it runs or is queued in a transaction. The checks run
 * in the same order as in Redis.
 */
final class CommandChecks {

  private static final CommandException NOT_AUTHENTICATED =
      new CommandException("NOAUTH Authentication required.");
  private static final CommandException FORBIDDEN_IN_TRANSACTION =
      new CommandException("ERR Command not allowed inside a transaction");
  private static final CommandException QUEUE_TOO_LARGE =
      new CommandException("OOM the transaction is larger than 'client-query-buffer-limit' allows");

  /** Follows Redis's text, which clients match as a prefix. */
  private static final String EVICTION_ADVICE =
      " To evict keys instead, set maxmemory-policy (--cache-max-memory-policy) to allkeys-s3fifo"
          + " for any key, or to volatile-lru for keys with a TTL.";

  private static final CommandException FORBIDDEN_FOR_MONITOR =
      new CommandException("ERR Replica can't interact with the keyspace");
  private static final long LARGE_BYTES = 64 << 10;
  private static final Set<String> PUBLISHING = Set.of("publish", "spublish");
  private static final Set<String> ALLOWED_WHEN_SUBSCRIBED =
      Set.of(
          "ping",
          "subscribe",
          "ssubscribe",
          "psubscribe",
          "unsubscribe",
          "sunsubscribe",
          "punsubscribe",
          "quit",
          "reset");

  private final MaintainedDatabases databases;
  private final ValueLimits limits;
  private final Users users;
  private final Settings settings;
  private final HostProcess process;
  private final Supplier<String> growthAdvice;
  private boolean wasFull;

  CommandChecks(
      MaintainedDatabases databases,
      ValueLimits limits,
      Users users,
      Settings settings,
      HostProcess process,
      Supplier<String> growthAdvice) {
    this.growthAdvice = growthAdvice;
    this.databases = databases;
    this.limits = limits;
    this.users = users;
    this.settings = settings;
    this.process = process;
  }

  /**
   * Checks authentication and permissions, and throws the error reply if a check fails. If a
   * transaction is open, this method also checks that the command is allowed in a transaction. If a
   * script is busy (has run longer than {@code busy-reply-threshold}), it also checks that the
   * command is allowed while a script is running.
   *
   * @param busyError the error to throw while a script is busy, or null if no script is busy
   */
  void checkUser(
      Client client, CommandSpec spec, Arguments request, @Nullable CommandException busyError) {
    Session session = client.session;
    if (!session.authenticated() && !spec.is(Flag.NO_AUTH)) {
      throw NOT_AUTHENTICATED;
    }
    if (client.queueing && spec.is(Flag.NO_MULTI)) {
      throw FORBIDDEN_IN_TRANSACTION;
    }
    if (!session.identity().isUnrestricted()) {
      users.check(session, spec, request, databases.now());
    }
    if (busyError != null && !isAllowedWhileBusy(spec, request)) {
      throw busyError;
    }
  }

  /**
   * Checks that this node has enough memory and disk space for a request, and throws the error
   * reply if not.
   */
  void checkNode(Client client, CommandSpec spec, Arguments request) {
    boolean mayGrowMemory = client.runsMatching(spec, each -> each.is(Flag.DENYOOM));
    if (mayGrowMemory) {
      checkSize(request);
    }
    // Nothing is evicted during CLIENT PAUSE. Writes are postponed and checked again when the pause
    // ends.
    if (!databases.frozen()
        && (mayGrowMemory || client.runsMatching(spec, CommandSpec::runsScript))) {
      wasFull = !databases.makeRoom(largeBytes(client, request));
      if (wasFull && mayGrowMemory) {
        throw outOfMemory();
      }
    }
    CommandException writeError = writeError();
    if (writeError != null
        && (client.runsMatching(spec, each -> each.is(Flag.WRITE)) || spec.name().equals("ping"))) {
      throw writeError;
    }
  }

  /**
   * Rejects a value that would not fit even into an empty cache. This check runs before eviction,
   * so that no keys are evicted for a write that is bound to fail.
   */
  private void checkSize(Arguments request) {
    long limit = databases.maxBytes();
    if (limit == 0 || request.span() <= Math.max(limit, LARGE_BYTES)) {
      return;
    }
    for (int i = 1; i < request.count(); i++) {
      if (request.length(i) > limit) {
        throw new CommandException(
            CommandErrors.OUT_OF_MEMORY.text()
                + " A value of "
                + request.length(i)
                + " bytes is larger than the whole cache, whose limit is "
                + limit
                + " bytes.");
      }
    }
  }

  /** Checks that the connection's state allows a request, and throws the error reply if not. */
  void checkConnection(Client client, CommandSpec spec, Arguments request, Reply reply) {
    Session session = client.session;
    if (client.queueing
        && !Transactions.runsImmediately(spec)
        && exceedsQueueLimit(client, Client.bytes(request))) {
      client.takeQueue(); // Free the queued requests, because the transaction will fail anyway.
      throw QUEUE_TOO_LARGE;
    }
    if (SubscribedMode.isActive(session, reply) && !ALLOWED_WHEN_SUBSCRIBED.contains(spec.name())) {
      throw new CommandException(
          "ERR Can't execute '%s': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are"
                  .formatted(spec.name())
              + " allowed in this context");
    }
    if (session.isMonitoring() && accessesKeyspace(spec)) {
      throw FORBIDDEN_FOR_MONITOR;
    }
  }

  private static boolean isAllowedWhileBusy(CommandSpec spec, Arguments request) {
    return spec.name().equals("shutdown")
        ? Shutdown.isWithoutSave(request)
        : spec.is(Flag.ALLOW_BUSY);
  }

  /**
   * Returns the result of the memory check that ran before the current script started: true if
   * memory was full. The check is not repeated during the script, because no keys are evicted while
   * a script runs.
   */
  boolean wasFull() {
    return wasFull;
  }

  /** Throws the error reply if the node currently rejects writes. */
  void checkWritable() {
    CommandException writeError = writeError();
    if (writeError != null) {
      throw writeError;
    }
  }

  private boolean exceedsQueueLimit(Client client, long extraBytes) {
    long bytes = client.queuedBytes() + extraBytes;
    boolean fits =
        bytes <= ClientBudget.SMALL_BYTES
            ? client.session.budget().hasRoomForSmall(extraBytes)
            : limits.hasRoom(extraBytes);
    return bytes > limits.queuedBytes() || !fits;
  }

  /**
   * Returns the number of bytes that a large request is about to store, or 0 if the request is
   * small.
   */
  private static long largeBytes(Client client, Arguments request) {
    long bytes = request.span() + client.queuedBytes();
    return bytes < LARGE_BYTES ? 0 : bytes;
  }

  CommandException outOfMemory() {
    if (databases.isFullOnlyOnReplica()) {
      return new CommandException(
          CommandErrors.OUT_OF_MEMORY.text()
              + " A node that holds a replica of this key has reached its memory limit. Raise the"
              + " limit of that node, or delete keys."
              + growthAdvice.get());
    }
    long limit = databases.maxBytes();
    String advice =
        growthAdvice.get() + (databases.policy() == Policy.NOEVICTION ? EVICTION_ADVICE : "");
    if (limit > 0 && limit <= databases.heapBudget()) {
      return new CommandException(CommandErrors.OUT_OF_MEMORY.text() + advice);
    }
    return new CommandException(
        CommandErrors.OUT_OF_MEMORY.text()
            + " The limit is set by the Java heap, which has room for "
            + databases.heapBudget()
            + " bytes of entries. Increase the heap size (-Xmx)."
            + advice);
  }

  /**
   * Returns the error for rejecting writes because of a disk problem, or null if writes are
   * allowed.
   */
  private @Nullable CommandException writeError() {
    return switch (process.diskProblem()) {
      case NONE -> null;
      case SNAPSHOT_FAILED -> stopsWritesOnError() ? CommandErrors.CANNOT_SAVE : null;
      case ALMOST_FULL -> stopsWritesOnError() ? CommandErrors.CANNOT_LOG : null;
      case FULL -> CommandErrors.CANNOT_LOG;
    };
  }

  private boolean stopsWritesOnError() {
    return settings.text("stop-writes-on-bgsave-error").equals("yes");
  }

  /** Returns whether the command reads keys, writes keys or publishes a message. */
  private static boolean accessesKeyspace(CommandSpec spec) {
    return spec.is(Flag.READONLY) || spec.is(Flag.WRITE) || publishes(spec);
  }

  /**
   * Returns whether Redis would replicate the command even though it is not a write command. This
   * applies to the publishing commands and to {@code PFCOUNT}, which caches its estimate in the
   * value.
   */
  static boolean mayReplicate(CommandSpec spec) {
    return publishes(spec) || spec.name().equals("pfcount");
  }

  private static boolean publishes(CommandSpec spec) {
    return PUBLISHING.contains(spec.name());
  }
}
