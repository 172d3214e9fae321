package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.server.Shutdown;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts down the cache after a {@code SHUTDOWN} command or a signal, saving any unsaved changes. A
 * change is unsaved if it is in neither the last snapshot nor the append-only log. Up to two
 * snapshots are written:
 *
 * <ol>
 *   <li>{@code SHUTDOWN} writes a snapshot while the connections are still open, so that it can
 *       report a disk failure to the client.
 *   <li>If unsaved changes remain after all connections have been closed, a final snapshot is
 *       written.
 * </ol>
 */
final class CacheShutdown {

  private static final Logger LOG = LoggerFactory.getLogger(CacheShutdown.class);
  private static final CommandException SHUTDOWN_FAILED =
      new CommandException("ERR Errors trying to SHUTDOWN. Check logs.");

  private final Runnable stopProcess;
  private Shutdown shutdownOptions = Shutdown.DEFAULT;
  private boolean requested;
  private boolean isSnapshotAwaited;
  private @Nullable Connection requester;
  private @Nullable Runnable onClosed;
  private boolean finalSnapshotStarted;
  private volatile boolean isSaving;

  /**
   * Creates the shutdown logic.
   *
   * @param stopProcess initiates the shutdown of the process, without blocking
   */
  CacheShutdown(Runnable stopProcess) {
    this.stopProcess = stopProcess;
  }

  /** Handles {@code SHUTDOWN}. Returns the error that prevents the shutdown, or an empty string. */
  String request(Shutdown options, @Nullable Persistence persistence, @Nullable Connection client) {
    if (persistence == null && options.save() == Shutdown.Save.ALWAYS) {
      return "ERR this cache has no directory to save to";
    }
    shutdownOptions = options;
    isSnapshotAwaited = persistence != null && isSnapshotNeeded(persistence);
    if (persistence != null && isSnapshotAwaited) {
      persistence.snapshot();
      if (isBlockedByFailedSnapshot(persistence)) {
        shutdownOptions = Shutdown.DEFAULT;
        return SHUTDOWN_FAILED.text();
      }
    }
    requested = true;
    requester = client;
    advance(persistence);
    return "";
  }

  /** Handles {@code SHUTDOWN ABORT}. Returns false if no shutdown was in progress. */
  boolean abort() {
    boolean wasRequested = requested;
    if (wasRequested) {
      reject();
    }
    return wasRequested;
  }

  boolean isWaiting(Connection connection) {
    return connection == requester;
  }

  void remove(Connection connection) {
    if (connection == requester) {
      requester = null;
    }
  }

  /** Performs the next step of a pending shutdown, unless it has to wait for a running snapshot. */
  void advance(@Nullable Persistence persistence) {
    boolean isWaiting = !requested || shutdownOptions.save() != Shutdown.Save.NEVER;
    if (persistence != null && persistence.isSaving() && isWaiting) {
      return;
    }
    if (persistence != null && onClosed != null) {
      writeFinalSnapshot(persistence, onClosed);
    } else if (requested && persistence != null && isBlockedByFailedSnapshot(persistence)) {
      reject();
    } else if (requested) {
      requested = false;
      stopProcess.run();
    }
  }

  private boolean isBlockedByFailedSnapshot(Persistence persistence) {
    boolean hasFailed = !persistence.isSaving() && persistence.saved().failedMs() != 0;
    return isSnapshotAwaited && hasFailed && !shutdownOptions.force();
  }

  private void reject() {
    requested = false;
    shutdownOptions = Shutdown.DEFAULT;
    Connection waiting = requester;
    requester = null;
    if (waiting != null) {
      waiting.reply().refused(SHUTDOWN_FAILED);
      waiting.wrote();
      waiting.resume();
    }
  }

  /**
   * Writes the final snapshot if one is needed, and then runs {@code callback}. All connections
   * must already be closed.
   */
  void close(Persistence persistence, Runnable callback) {
    if (!isSnapshotNeeded(persistence)) {
      callback.run();
      return;
    }
    isSaving = true;
    onClosed = callback;
    advance(persistence);
  }

  /** Returns whether the final snapshot is being written. May be called from any thread. */
  boolean isSaving() {
    return isSaving;
  }

  private void writeFinalSnapshot(Persistence persistence, Runnable callback) {
    if (!finalSnapshotStarted && isSnapshotNeeded(persistence)) {
      finalSnapshotStarted = true;
      persistence.snapshot();
      if (persistence.isSaving()) {
        return;
      }
    }
    if (persistence.saved().failedMs() != 0) {
      LOG.error("the final snapshot failed, so changes since the previous snapshot are lost");
    }
    onClosed = null;
    isSaving = false;
    callback.run();
  }

  private boolean isSnapshotNeeded(Persistence persistence) {
    return switch (shutdownOptions.save()) {
      case IF_DUE -> persistence.hasUnsavedChanges();
      case ALWAYS -> persistence.hasChanged();
      case NEVER -> false;
    };
  }
}
