package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.server.Shutdown;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code SAVE}, {@code BGSAVE}, {@code BGREWRITEAOF} and {@code LASTSAVE}. Unlike in
 * Redis, {@code SAVE} blocks only the client that sent it.
 */
final class Saves {

  private static final Word SCHEDULE = Word.of("SCHEDULE");
  private static final CommandException BUSY =
      new CommandException("ERR Background save already in progress");
  private static final CommandException NO_DISK =
      new CommandException("ERR this cache has no directory to save to");
  private static final CommandException FAILED =
      new CommandException("ERR the snapshot failed; see the server log for the reason");

  private final CacheShutdown shutdown;
  private final Supplier<@Nullable Connection> current;
  private final Set<Connection> waiting = new LinkedHashSet<>();
  private @Nullable Persistence persistence;
  private @Nullable AppendOnlySwitch appendOnlySwitch;
  private boolean snapshotScheduled;

  /**
   * Creates the commands.
   *
   * @param current supplies the connection whose request is running, or null for an in-process
   *     request
   */
  Saves(CacheShutdown shutdown, Supplier<@Nullable Connection> current) {
    this.shutdown = shutdown;
    this.current = current;
  }

  void attach(Persistence active, DurabilityQueue durabilityQueue) {
    persistence = active;
    appendOnlySwitch = new AppendOnlySwitch(active, durabilityQueue);
    active.whenSaved(this::settle);
  }

  void register(CommandTable table) {
    table.add(
        spec("save", 1, Flag.NO_MULTI)
            .docs("Writes a snapshot and replies when it is durable.", "")
            .build(this::save));
    table.add(
        spec("bgsave", -1)
            .docs("Starts writing a snapshot in the background.", "[SCHEDULE]")
            .build(this::saveInBackground));
    table.add(
        spec("bgrewriteaof", 1)
            .docs("Compacts the append-only log by writing a snapshot in the background.", "")
            .build(call -> {
              startOrSchedule(
                  call,
                  true,
                  "Background append only file rewriting started",
                  "Background append only file rewriting scheduled");
            }));
    table.add(
        CommandSpec.named("lastsave")
            .arity(1)
            .flags(Flag.LOADING, Flag.STALE, Flag.FAST)
            .group(Group.SERVER, "1.0.0")
            .docs("Returns the Unix time at which the last successful snapshot started.", "")
            .build(call -> call.reply().integer(requirePersistence().saved().lastMs() / 1000)));
  }

  private static CommandSpec.Builder spec(String name, int arity, Flag... extraFlags) {
    return CommandSpec.named(name)
        .arity(arity)
        .flags(Flag.ADMIN, Flag.NOSCRIPT, Flag.NO_ASYNC_LOADING)
        .flags(extraFlags)
        .group(Group.SERVER, "1.0.0");
  }

  private Persistence requirePersistence() {
    Persistence active = persistence;
    if (active == null) {
      throw NO_DISK;
    }
    return active;
  }

  private void startSnapshot() {
    if (!requirePersistence().snapshot()) {
      throw BUSY;
    }
    if (!requirePersistence().isSaving() && requirePersistence().saved().failedMs() != 0) {
      throw FAILED;
    }
  }

  private void saveInBackground(Call call) {
    boolean schedule = call.count() == 2 && call.arguments().is(1, SCHEDULE);
    if (call.count() > 1 && !schedule) {
      throw CommandErrors.SYNTAX;
    }
    startOrSchedule(call, schedule, "Background saving started", "Background saving scheduled");
  }

  /** Starts a snapshot now, or schedules it to follow the running snapshot. */
  private void startOrSchedule(Call call, boolean schedule, String started, String scheduled) {
    if (schedule && requirePersistence().isSaving()) {
      snapshotScheduled = true;
      call.reply().simple(scheduled);
    } else {
      startSnapshot();
      call.reply().simple(started);
    }
  }

  private void save(Call call) {
    startSnapshot();
    Connection requester = current.get();
    if (requester == null || !requirePersistence().isSaving()) {
      call.reply().ok();
    } else {
      waiting.add(requester);
    }
  }

  /** Returns whether another snapshot is scheduled after the running one. */
  boolean isScheduled() {
    return snapshotScheduled;
  }

  /** Handles {@code CONFIG SET appendonly}. */
  void setAppendOnly(boolean on) {
    if (appendOnlySwitch != null) {
      appendOnlySwitch.setAppendOnly(on, current.get());
    }
  }

  /** Handles {@code SHUTDOWN}. Returns the error that prevents the shutdown, or an empty string. */
  String shutdown(Shutdown options) {
    return shutdown.request(options, persistence, current.get());
  }

  /** Handles {@code SHUTDOWN ABORT}. Returns false if no shutdown was in progress. */
  boolean abortShutdown() {
    return shutdown.abort();
  }

  /**
   * Returns whether the connection's replies are held until the append-only log has been turned on
   * or off.
   */
  boolean holdsReplies(Connection connection) {
    return appendOnlySwitch != null && appendOnlySwitch.isWaiting(connection);
  }

  boolean isWaiting(Connection connection) {
    return waiting.contains(connection) || shutdown.isWaiting(connection);
  }

  void remove(Connection connection) {
    waiting.remove(connection);
    shutdown.remove(connection);
    if (appendOnlySwitch != null) {
      appendOnlySwitch.remove(connection);
    }
  }

  /**
   * Replies to clients whose snapshot has finished, and starts the next snapshot if one is
   * scheduled.
   */
  void settle() {
    Persistence active = persistence;
    if (appendOnlySwitch != null) {
      appendOnlySwitch.replyIfComplete();
    }
    if (active == null || active.isSaving()) {
      return;
    }
    replyToWaiters(active);
    shutdown.advance(active);
    if (snapshotScheduled && !active.isSaving()) {
      snapshotScheduled = false;
      active.snapshot();
    }
  }

  private void replyToWaiters(Persistence active) {
    List<Connection> waiters = List.copyOf(waiting);
    waiting.clear();
    for (Connection connection : waiters) {
      if (active.saved().failedMs() == 0) {
        connection.reply().ok();
      } else {
        connection.reply().refused(FAILED);
      }
      connection.wrote();
      connection.resume();
    }
  }
}
