package dev.trimaran.cache.core.server;

import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.model.CommandException;
import org.jspecify.annotations.Nullable;

/** The process around the engine: figures, files and actions that the engine cannot have itself. */
public interface HostProcess {

  /** A process without any figures, files or actions. */
  HostProcess NONE = new HostProcess() {};

  /** The value of a field of {@code INFO}, such as {@code process_id}; null: the engine's own. */
  default @Nullable String info(String field) {
    return null;
  }

  /** Bytes of memory the process holds. */
  default long residentBytes() {
    return 0;
  }

  /**
   * Microseconds since the epoch.
   *
   * @param nowMs the time of the command, in milliseconds
   */
  default long micros(long nowMs) {
    return nowMs * 1000;
  }

  /** Sets the counters to 0 ({@code CONFIG RESETSTAT}). */
  default void resetCounters() {}

  /** The reasons why changes that are made now could be lost. */
  enum Danger {
    NONE,
    /** There are save points, and the last snapshot has failed. */
    SNAPSHOT_FAILED,
    /** The disk of the append log has so little room that it may soon have none. */
    LITTLE_ROOM,
    /** The disk is full, and the append log could not be written. */
    NO_ROOM
  }

  default Danger danger() {
    return Danger.NONE;
  }

  /**
   * A script has run for too long: lets the engine answer the requests that wait, and does nothing
   * else with it. Returns false where the script must end, because the process does.
   */
  default boolean serveOthers() {
    return true;
  }

  /** The script has ended for which {@link #serveOthers} was called. */
  default void scriptEnded() {}

  /** Whether the process is about to end. */
  default boolean isEnding() {
    return false;
  }

  /** Whether the requests come from the disk: what was accepted once has no time limit then. */
  default boolean isReplaying() {
    return false;
  }

  /** Stops the whole server for a while ({@code DEBUG SLEEP}). */
  default void sleep(long micros) {}

  /**
   * Replays the append log from the disk, with all changes so far, into databases of its own. All
   * clients wait meanwhile.
   *
   * @throws CommandException where there is no log, or it cannot be read
   */
  default Databases loadLog() {
    throw new CommandException(
        "ERR the append-only log is disabled, so there is nothing to load; enable it with CONFIG"
            + " SET appendonly yes");
  }

  /**
   * Ends the process, after a last snapshot if one is needed. Returns the error that prevents it,
   * or an empty text.
   */
  default String shutdown(Shutdown how) {
    return "ERR Errors trying to SHUTDOWN. Check logs.";
  }

  /** Takes {@link #shutdown} back; false where it was not asked for. */
  default boolean abortShutdown() {
    return false;
  }

  /** Whether the process has a directory for texts. */
  default boolean hasDirectory() {
    return false;
  }

  /**
   * The text that was kept under a name; null where there is none.
   *
   * @throws CommandException where it cannot be read
   */
  default @Nullable String readText(String name) {
    return null;
  }

  /**
   * Keeps a text durably, in place of the one before.
   *
   * @throws CommandException where that fails: the one before is still there
   */
  default void writeText(String name, String text) {
    throw new CommandException("ERR this cache has no data directory to save to");
  }
}
