package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.Databases;
import org.jspecify.annotations.Nullable;

/**
 * The process that hosts the engine. It provides the statistics, files and actions that the engine
 * cannot access itself.
 */
public interface HostProcess {

  /** A host without statistics, files or actions. */
  HostProcess NONE = new HostProcess() {};

  /**
   * Returns the value of an {@code INFO} field such as {@code process_id}. Returns null if the host
   * process has no value for the field; the engine then uses its own value, if it has one.
   */
  default @Nullable String info(String field) {
    return null;
  }

  /** Returns the resident memory of the process, in bytes. */
  default long residentBytes() {
    return 0;
  }

  /**
   * Returns the current time in microseconds since the Unix epoch.
   *
   * @param nowMs the time of the current command, in milliseconds
   */
  default long micros(long nowMs) {
    return nowMs * 1000;
  }

  /** Sets the counters to 0 ({@code CONFIG RESETSTAT}). */
  default void resetCounters() {}

  /** A persistence problem that could cause new writes to be lost. */
  enum DiskProblem {
    NONE,
    /**
     * Periodic snapshots are configured (the {@code save} parameter), and the last snapshot failed.
     */
    SNAPSHOT_FAILED,
    /** The disk that holds the append-only log is almost full. */
    ALMOST_FULL,
    /** The disk is full, and the append-only log could not be written. */
    FULL
  }

  default DiskProblem diskProblem() {
    return DiskProblem.NONE;
  }

  /**
   * Processes other clients' requests while a script runs longer than {@code busy-reply-threshold}.
   * The implementation passes waiting requests to the engine, and must not use the engine in any
   * other way. Returns false if the script must be killed because the process is shutting down.
   */
  default boolean serveOthers() {
    return true;
  }

  /** Called when a script has finished, if {@link #serveOthers} was called while it was running. */
  default void scriptEnded() {}

  /** Returns whether the process is shutting down. */
  default boolean isShuttingDown() {
    return false;
  }

  /**
   * Returns whether requests are being replayed from disk. Timeouts do not apply to replayed
   * requests, because those requests have already been accepted once.
   */
  default boolean isReplaying() {
    return false;
  }

  /** Blocks the whole server for the given time ({@code DEBUG SLEEP}). */
  default void sleep(long micros) {}

  /**
   * Replays the append-only log, including all changes so far, into a separate set of databases.
   * All clients are blocked until the replay has finished.
   *
   * @throws CommandException if the log is disabled or cannot be read
   */
  default Databases loadLog() {
    throw new CommandException(
        "ERR the append-only log is disabled, so there is nothing to load; enable it with CONFIG"
            + " SET appendonly yes");
  }

  /**
   * Shuts the process down, after writing a final snapshot if necessary. Returns an empty string on
   * success, or the text of the error that prevented the shutdown.
   */
  default String shutdown(Shutdown options) {
    return "ERR Errors trying to SHUTDOWN. Check logs.";
  }

  /** Cancels a pending {@link #shutdown}. Returns false if none is pending. */
  default boolean abortShutdown() {
    return false;
  }

  /** Returns whether the process has a data directory for text files. */
  default boolean hasDirectory() {
    return false;
  }

  /**
   * Returns the contents of the named text file, or null if it does not exist.
   *
   * @throws CommandException if the file cannot be read
   */
  default @Nullable String readText(String name) {
    return null;
  }

  /**
   * Durably replaces the contents of the named text file.
   *
   * @throws CommandException if writing fails, in which case the previous contents remain
   */
  default void writeText(String name, String text) {
    throw new CommandException("ERR this cache has no directory to save to");
  }
}
