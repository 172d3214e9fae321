package dev.trimaran.cache.node.execution;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.server.Shutdown;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts down the cache after {@code SHUTDOWN} or a signal. If there are changes that are in neither
 * the last snapshot nor the append-only log, a new snapshot is written. {@code SHUTDOWN} writes
 * that snapshot while clients are still being served, so that the command can report a disk
 * failure. If clients make further changes while it is being written, a final snapshot is written
 * after all connections are closed.
 */
final class CacheShutdown {

  private static final Logger LOG = LoggerFactory.getLogger(CacheShutdown.class);
  private static final CommandException FAILED =
      new CommandException("ERR Errors trying to SHUTDOWN. Check logs.");

  private final Runnable end;
  private Shutdown how = Shutdown.DEFAULT;
  private boolean requested;
  private boolean isSnapshotAwaited;
  private @Nullable Connection requester;
  private @Nullable Runnable closing;
  private boolean isLastBegun;
  private volatile boolean isSaving;

  /**
   * Creates the shutdown logic.
   *
   * @param end initiates the shutdown of the process, without blocking
   */
  CacheShutdown(Runnable end) {
    this.end = end;
  }

  /** Handles {@code SHUTDOWN}. Returns the error that prevents the shutdown, or an empty string. */
  String request(Shutdown options, @Nullable Persistence persistence, @Nullable Connection client) {
    if (persistence == null && options.save() == Shutdown.Save.ALWAYS) {
      return "ERR this cache has no directory to save to";
    }
    how = options;
    isSnapshotAwaited = persistence != null && isDue(persistence);
    if (persistence != null && isSnapshotAwaited) {
      persistence.snapshot();
      if (isRejected(persistence)) {
        how = Shutdown.DEFAULT;
        return FAILED.text();
      }
    }
    requested = true;
    requester = client;
    settle(persistence);
    return "";
  }

  /** Handles {@code SHUTDOWN ABORT}. Returns false if no shutdown was in progress. */
  boolean abort() {
    boolean was = requested;
    if (was) {
      reject();
    }
    return was;
  }

  boolean waits(Connection connection) {
    return connection == requester;
  }

  void forget(Connection connection) {
    if (connection == requester) {
      requester = null;
    }
  }

  /** Continues the shutdown once no snapshot is running. */
  void settle(@Nullable Persistence persistence) {
    boolean waits = !requested || how.save() != Shutdown.Save.NEVER;
    if (persistence != null && persistence.isSaving() && waits) {
      return;
    }
    if (persistence != null && closing != null) {
      last(persistence, closing);
    } else if (requested && persistence != null && isRejected(persistence)) {
      reject();
    } else if (requested) {
      requested = false;
      end.run();
    }
  }

  private boolean isRejected(Persistence persistence) {
    boolean hasFailed = !persistence.isSaving() && persistence.saved().failedMs() != 0;
    return isSnapshotAwaited && hasFailed && !how.force();
  }

  private void reject() {
    requested = false;
    how = Shutdown.DEFAULT;
    Connection waiting = requester;
    requester = null;
    if (waiting != null) {
      waiting.reply().refused(FAILED);
      waiting.wrote();
      waiting.resume();
    }
  }

  /**
   * Writes the final snapshot if one is needed, and then runs {@code then}. All connections must
   * already be closed.
   */
  void close(Persistence persistence, Runnable then) {
    if (!isDue(persistence)) {
      then.run();
      return;
    }
    isSaving = true;
    closing = then;
    settle(persistence);
  }

  /** Returns whether the final snapshot is being written. May be called from any thread. */
  boolean isSaving() {
    return isSaving;
  }

  private void last(Persistence persistence, Runnable then) {
    if (!isLastBegun && isDue(persistence)) {
      isLastBegun = true;
      persistence.snapshot();
      if (persistence.isSaving()) {
        return;
      }
    }
    if (persistence.saved().failedMs() != 0) {
      LOG.error("the final snapshot failed, so changes since the previous snapshot are lost");
    }
    closing = null;
    isSaving = false;
    then.run();
  }

  private boolean isDue(Persistence persistence) {
    return switch (how.save()) {
      case IF_DUE -> persistence.isBehind();
      case ALWAYS -> persistence.hasChanged();
      case NEVER -> false;
    };
  }
}
