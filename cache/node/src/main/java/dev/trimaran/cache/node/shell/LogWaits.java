package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.server.LogWait;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import io.netty.channel.EventLoop;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code WAITAOF} on a standalone node. Unlike Redis, which waits for the next periodic
 * fsync, the command starts one. Concurrent waits share it.
 */
final class LogWaits {

  private record Waiter(BooleanSupplier isSynced, @Nullable Future<?> timeout) {}

  private final EventLoop loop;
  private final BusyScript script;
  private final Supplier<@Nullable Connection> current;
  private final Supplier<@Nullable Persistence> persistence;
  private final Map<Connection, Waiter> waiting = new LinkedHashMap<>();

  /**
   * Creates the command.
   *
   * @param current supplies the connection whose request is running, or null for an in-process
   *     request
   */
  LogWaits(
      EventLoop loop,
      BusyScript script,
      Supplier<@Nullable Connection> current,
      Supplier<@Nullable Persistence> persistence) {
    this.loop = loop;
    this.script = script;
    this.current = current;
    this.persistence = persistence;
  }

  void register(CommandTable table) {
    table.add(
        CommandSpec.named(LogWait.NAME)
            .arity(4)
            .flags(Flag.NOSCRIPT)
            .group(Group.GENERIC, "7.2.0")
            .docs(
                "Waits until this client's writes are synced to the append-only log.",
                "numlocal numreplicas timeout")
            .build(this::await));
  }

  private void await(Call call) {
    LogWait wait = LogWait.of(call.arguments());
    Persistence active = persistence.get();
    boolean isLogging = active != null && active.durability().appendOnly();
    if (wait.isLocal() && !isLogging) {
      throw LogWait.NO_LOG;
    }
    Connection requester = current.get();
    // In a transaction, the log must not be written before the remaining commands have run.
    if (active == null || !isLogging || !call.mayBlock() || requester == null) {
      LogWait.reply(call.reply(), false);
      return;
    }
    BooleanSupplier isSynced = active.syncBarrier();
    boolean isDone = isSynced.getAsBoolean();
    if (isDone || !wait.isLocal()) {
      LogWait.reply(call.reply(), isDone);
      return;
    }
    Runnable expire = () -> script.runOrDefer(() -> expire(requester, isSynced));
    Future<?> timeout =
        wait.timeoutMs() == 0
            ? null
            : loop.schedule(expire, wait.timeoutMs(), TimeUnit.MILLISECONDS);
    waiting.put(requester, new Waiter(isSynced, timeout));
  }

  private void expire(Connection connection, BooleanSupplier isSynced) {
    Waiter waiter = waiting.get(connection);
    if (waiter != null && waiter.isSynced().equals(isSynced)) {
      finish(connection, false);
    }
  }

  boolean isWaiting(Connection connection) {
    return !waiting.isEmpty() && waiting.containsKey(connection);
  }

  void remove(Connection connection) {
    Waiter waiter = waiting.remove(connection);
    if (waiter != null && waiter.timeout() != null) {
      waiter.timeout().cancel(false);
    }
  }

  /** Replies to the clients whose writes are synced, or to all if the log has been turned off. */
  void settle() {
    Persistence active = persistence.get();
    if (waiting.isEmpty() || active == null) {
      return;
    }
    for (Connection connection : List.copyOf(waiting.keySet())) {
      Waiter waiter = waiting.get(connection);
      boolean isSynced = waiter != null && waiter.isSynced().getAsBoolean();
      if (isSynced || (waiter != null && !active.durability().appendOnly())) {
        finish(connection, isSynced);
      }
    }
  }

  private void finish(Connection connection, boolean isSynced) {
    remove(connection);
    LogWait.reply(connection.reply(), isSynced);
    connection.wrote();
    connection.resume();
  }
}
