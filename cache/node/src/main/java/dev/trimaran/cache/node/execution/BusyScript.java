package dev.trimaran.cache.node.execution;

import static java.util.Objects.requireNonNull;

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
 * Keeps the loop going while a script has run for too long. The script is still on the loop's
 * stack, and the keys hold half of its work. So the loop only answers clients: all else that needs
 * the engine or the log comes through this class, and waits for the script's end.
 */
final class BusyScript implements Executor {

  private static final Logger LOG = LoggerFactory.getLogger(BusyScript.class);

  private final Executor loop;
  private final Predicate<Connection> mustFreeze;
  private final Consumer<Throwable> onFailure;
  private final SequencedSet<Runnable> deferred = new LinkedHashSet<>();
  private @Nullable CacheListener listener;
  private final Set<Connection> frozen = new LinkedHashSet<>();
  private boolean busy;
  private boolean cutShort;
  private volatile boolean ending;

  /**
   * @param mustFreeze whether a connection gets nothing until the script has ended
   * @param onFailure called with an exception of a task, which is a bug and stops the node
   */
  BusyScript(Executor loop, Predicate<Connection> mustFreeze, Consumer<Throwable> onFailure) {
    this.loop = loop;
    this.mustFreeze = mustFreeze;
    this.onFailure = onFailure;
  }

  void serve(CacheListener serving) {
    listener = serving;
  }

  boolean isBusy() {
    return busy;
  }

  /** Runs a task on the loop, when no script is busy; on any thread. */
  @Override
  public void execute(Runnable task) {
    loop.execute(() -> runOrDefer(task));
  }

  /** Runs a task now, or after the script; there, one that repeats itself runs once. */
  void runOrDefer(Runnable task) {
    if (busy) {
      deferred.add(task);
      return;
    }
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /** Answers the clients that wait; returns whether the script may go on. */
  boolean serveOthers() {
    CacheListener serving = requireNonNull(listener, "scripts run only after startup");
    if (!busy) {
      LOG.warn("a script has run for too long; clients get BUSY until it ends or is killed");
      for (Connection connection : serving.connections()) {
        if (mustFreeze.test(connection) && frozen.add(connection)) {
          connection.freeze();
        }
      }
      busy = true;
    }
    serving.serveMeanwhile();
    return !cutShort;
  }

  /** Its request may still be running, so all that has waited follows in a task. */
  void ended() {
    busy = false;
    execute(this::thaw);
    deferred.forEach(this::execute);
    deferred.clear();
  }

  private void thaw() {
    frozen.forEach(Connection::thaw);
    frozen.clear();
  }

  /** Ends the script, because the process ends; {@code then} runs before all that has waited. */
  void cutShort(Runnable then) {
    cutShort = true;
    deferred.addFirst(then);
  }

  boolean isCutShort() {
    return cutShort;
  }

  void ending() {
    ending = true;
  }

  boolean isEnding() {
    return ending;
  }
}
