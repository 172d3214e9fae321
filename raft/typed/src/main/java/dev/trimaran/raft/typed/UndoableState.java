package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A machine's state, on which a command that throws has no effect.
 *
 * <p>To undo a command, this class keeps an encoded checkpoint and a journal of the commands that
 * have succeeded since. Replaying the journal on the checkpoint always gives the current state. The
 * checkpoint is renewed when the journal reaches half of its size, so the average cost of a command
 * does not depend on the size of the state.
 *
 * <p>The state and the checkpoint may each fill a quarter of the heap. Each is therefore discarded
 * before its successor is created, and this object is unusable if that fails.
 */
final class UndoableState<M extends TypedMachine<C, R>, C, R> {

  private static final int MIN_JOURNAL_BYTES = 32 << 10;

  /** The heap that a command uses in the journal, apart from its bytes. */
  private static final int JOURNALED_BYTES = 48;

  private record Journaled(byte[] command, long timeMs) {}

  private final MachineType<M, C, R> type;
  private final List<Journaled> journal = new ArrayList<>();
  private long journalBytes;
  private Checkpoint checkpoint;
  private @Nullable M state;

  UndoableState(MachineType<M, C, R> type, Checkpoint encoded) {
    this.type = type;
    checkpoint = encoded;
    rebuild();
  }

  M get() {
    return requireNonNull(state);
  }

  /**
   * Applies a command or undoes it.
   *
   * @param command the decoded form of {@code encoded}
   */
  Outcome apply(C command, byte[] encoded, long timeMs) {
    Outcome outcome = applyOrUndo(command, new Journaled(encoded, timeMs));
    if (journalBytes > Math.max(MIN_JOURNAL_BYTES, checkpoint.size() / 2)) {
      encode();
    }
    return outcome;
  }

  private Outcome applyOrUndo(C command, Journaled entry) {
    try {
      return applyAndRecord(command, entry);
    } catch (Exception firstFailure) {
      rebuild();
    }
    // Decoding makes collections mutable, so the command may succeed on a node that has restored a
    // snapshot. A second attempt on a decoded state has the same outcome on all nodes.
    encode();
    rebuild();
    try {
      return applyAndRecord(type.commands().decode(entry.command()), entry);
    } catch (Exception e) {
      rebuild();
      return new Outcome.Failed(e.toString(), e);
    }
  }

  private Outcome applyAndRecord(C command, Journaled entry) {
    byte[] result = type.apply(get(), command, entry.timeMs());
    journal.add(entry);
    journalBytes += JOURNALED_BYTES + entry.command().length;
    return new Outcome.Returned(result);
  }

  private void rebuild() {
    state = null;
    state = replay(checkpoint, journal);
  }

  private M replay(Checkpoint encoded, List<Journaled> commands) {
    M rebuilt = type.states().decode(encoded.read());
    for (Journaled each : commands) {
      type.apply(rebuilt, type.commands().decode(each.command()), each.timeMs());
    }
    return rebuilt;
  }

  /** Encodes the state, and makes the result the checkpoint. */
  Checkpoint encode() {
    journal.clear();
    journalBytes = 0;
    checkpoint = new Checkpoint();
    type.states().encodeState(get(), checkpoint);
    return checkpoint;
  }

  /** Captures the state cheaply. Any thread can later get a copy from the result. */
  Supplier<M> capture() {
    Checkpoint encoded = checkpoint;
    List<Journaled> commands = List.copyOf(journal);
    return () -> replay(encoded, commands);
  }
}
