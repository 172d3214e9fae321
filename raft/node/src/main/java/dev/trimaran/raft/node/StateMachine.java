package dev.trimaran.raft.node;

import dev.trimaran.raft.core.model.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;

/**
 * The application's replicated state machine. {@link #apply} must be deterministic: the same
 * commands in the same order must produce the same state and results on every node. It must not
 * perform I/O, block, read a clock or use random numbers. The methods {@code apply}, {@link
 * #snapshot} and {@link #restore} are never called concurrently.
 */
public interface StateMachine {

  /**
   * The result of a command. The node keeps the result until the node that proposed the command has
   * received it, so that a retried command returns the same result.
   */
  interface Result {

    /** Serializes this result. Called only when a snapshot is taken. */
    byte[] encode();
  }

  /**
   * Applies one committed command and returns its result.
   *
   * @param index the log index of the command
   * @param term the term of the command's log entry
   * @param command the command as it was proposed; must not be modified
   */
  Result apply(long index, long term, byte[] command);

  /**
   * Applies a command that is still inside its log entry. The node calls this method, which by
   * default copies the command and calls {@link #apply(long, long, byte[])}. Override it to avoid
   * the copy. The array never changes, so the state machine may keep a reference to it.
   *
   * @param entry the data of the log entry; must not be modified
   * @param offset the start of the command, which extends to the end of {@code entry}
   */
  default Result applyInPlace(long index, long term, byte[] entry, int offset) {
    return apply(index, term, Arrays.copyOfRange(entry, offset, entry.length));
  }

  /**
   * Called before committed entries are applied, and returns how many of them to apply as the next
   * batch. By default, all of them. A machine whose state is on disk overrides this method to load
   * what the commands need, and to postpone them while it cannot keep up.
   *
   * <p>Unlike {@link #apply}, this method may read from disk, but it must not change the replicated
   * state. It is never called concurrently with {@code apply}, {@link #snapshot} or {@link
   * #restore}.
   *
   * @param entries the next entries, at least one. They include entries that {@code apply} will not
   *     receive, such as duplicate commands. {@link LogReader#command} returns an entry's command.
   * @param retry after a result of 0, makes the node call this method again. Any thread may run it.
   *     The node may also try again earlier.
   */
  default int prepare(List<Entry> entries, Runnable retry) {
    return entries.size();
  }

  /** Deserializes a result that was written by {@link Result#encode}. */
  Result decodeResult(byte[] encoded);

  /**
   * Called after a batch of commands has been applied. Override this method to make the new state
   * visible to readers once per batch.
   */
  default void batchApplied(long index) {}

  /**
   * Captures the current state. This method should return quickly. The node writes the snapshot to
   * disk while it continues to apply commands, so later commands must not change the captured
   * state.
   */
  Snapshot snapshot();

  /**
   * Replaces the state with a snapshot. The stream contains the concatenated chunks from {@link
   * Snapshot#next}.
   *
   * @throws dev.trimaran.raft.node.model.ReplayNeededException if the snapshot is unusable. Before
   *     throwing this exception, discard all state, including anything partly restored. If the
   *     group uses {@code Retention.KEEP}, the node then replays the log from its first entry.
   *     Otherwise the node fails to start.
   */
  void restore(InputStream snapshot) throws IOException;

  /**
   * The state that {@link StateMachine#snapshot} has captured. It is read in chunks by a single
   * thread, which may differ from the thread that applies commands.
   */
  interface Snapshot extends AutoCloseable {

    /**
     * Returns the next chunk, or an empty array at the end. A chunk should be at most a few hundred
     * KiB.
     */
    byte[] next();

    @Override
    void close();
  }
}
