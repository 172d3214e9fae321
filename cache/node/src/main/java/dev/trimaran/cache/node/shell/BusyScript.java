package dev.trimaran.cache.node.shell;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.node.execution.StoreLock;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.Connection;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node responsive while a Lua script is <em>busy</em>, that is, still running after its
 * time limit. The script occupies the event loop's thread, so it periodically calls {@link
 * #serveOthers} to reply to other clients, mostly with a {@code BUSY} error.
 *
 * <p>The script may have applied only some of its writes, so nothing else may use the cache's data
 * or the append-only log in the meantime. Such work is submitted to this executor, which defers it
 * until the script ends.
 */
final class BusyScript implements Executor {

  private static final Logger LOG = LoggerFactory.getLogger(BusyScript.class);

  private final Executor loop;
  private final StoreLock lock;
  private final Predicate<Connection> mustFreeze;
  private final Consumer<Throwable> onFailure;
  private final SequencedSet<Runnable> deferred = new LinkedHashSet<>();
  private @Nullable CacheListener listener;
  private final Set<Connection> frozen = new LinkedHashSet<>();
  private boolean busy;
  private boolean abort;
  private volatile boolean ending;

  /**
   * Creates the executor.
   *
   * @param mustFreeze selects the connections that are suspended until the script ends
   * @param onFailure receives any exception from a task; such an exception is a bug and stops the
   *     node
   */
  BusyScript(
      Executor loop,
      StoreLock lock,
      Predicate<Connection> mustFreeze,
      Consumer<Throwable> onFailure) {
    this.loop = loop;
    this.lock = lock;
    this.mustFreeze = mustFreeze;
    this.onFailure = onFailure;
  }

  void setListener(CacheListener cacheListener) {
    listener = cacheListener;
  }

  boolean isBusy() {
    return busy;
  }

  /**
   * Schedules a task to run on the event loop when no script is busy. May be called from any
   * thread.
   */
  @Override
  public void execute(Runnable task) {
    loop.execute(() -> runOrDefer(task));
  }

  /**
   * Runs a task now, or defers it until the script ends. A task that is deferred repeatedly runs
   * only once.
   */
  void runOrDefer(Runnable task) {
    if (busy) {
      deferred.add(task);
      return;
    }
    try {
      lock.exclusively(task);
    } catch (RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /** Replies to waiting clients. Returns whether the script may continue. */
  boolean serveOthers() {
    CacheListener cacheListener = requireNonNull(listener, "scripts run only after startup");
    if (!busy) {
      LOG.warn("a script has run for too long; clients get BUSY until it ends or is killed");
      for (Connection connection : cacheListener.connections()) {
        if (mustFreeze.test(connection) && frozen.add(connection)) {
          connection.freeze();
        }
      }
      busy = true;
    }
    cacheListener.serveOtherClients();
    return !abort;
  }

  /**
   * Called when the script ends. The command that ran the script may not have returned yet, so the
   * deferred work is scheduled as new tasks instead of being run directly.
   */
  void onScriptEnded() {
    busy = false;
    execute(this::thaw);
    deferred.forEach(this::execute);
    deferred.clear();
  }

  private void thaw() {
    frozen.forEach(Connection::thaw);
    frozen.clear();
  }

  /** Aborts the script for a shutdown. {@code callback} runs before all other deferred work. */
  void abort(Runnable callback) {
    abort = true;
    deferred.addFirst(callback);
  }

  boolean isAborted() {
    return abort;
  }

  void ending() {
    ending = true;
  }

  boolean isShuttingDown() {
    return ending;
  }
}
