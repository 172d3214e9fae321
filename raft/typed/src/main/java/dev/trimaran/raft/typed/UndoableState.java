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

  private final List<Journaled> journal = new ArrayList<>();
  private MachineType<M, C, R> type;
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

  /** Returns the codecs in whose version the state, its results and its timers are encoded. */
  MachineType<M, C, R> type() {
    return type;
  }

  /**
   * Leaves version 1. Its snapshots split shared objects, and the nodes have loaded them at
   * different indexes, so every node first splits the objects that it still shares.
   */
  void upgrade(MachineType<M, C, R> current) {
    encode();
    rebuild();
    type = current;
  }

  /**
   * Applies a command or undoes it.
   *
   * @param command the decoded form of {@code encoded}
   * @param isChecked whether the command also fails if it leaves a state that cannot be stored
   */
  Outcome apply(C command, byte[] encoded, long timeMs, boolean isChecked) {
    Outcome outcome = applyOrUndo(command, new Journaled(encoded, timeMs), isChecked);
    if (journalBytes > Math.max(MIN_JOURNAL_BYTES, checkpoint.size() / 2)) {
      encode();
    }
    return outcome;
  }

  private Outcome applyOrUndo(C command, Journaled entry, boolean isChecked) {
    try {
      return applyAndRecord(command, entry, isChecked);
    } catch (Exception firstFailure) {
      rebuild();
    }
    // Decoding makes collections mutable, so the command may succeed on a node that has restored a
    // snapshot. A second attempt on a decoded state has the same outcome on all nodes.
    encode();
    rebuild();
    try {
      return applyAndRecord(type.commands().decode(entry.command()), entry, isChecked);
    } catch (Exception e) {
      rebuild();
      return new Outcome.Failed(e.toString(), e);
    }
  }

  private Outcome applyAndRecord(C command, Journaled entry, boolean isChecked) {
    byte[] result =
        isChecked
            ? type.applyChecked(get(), command, entry.timeMs())
            : type.apply(get(), command, entry.timeMs());
    journal.add(entry);
    journalBytes += JOURNALED_BYTES + entry.command().length;
    return new Outcome.Returned(result);
  }

  /** Discards all changes that no successful command has made. */
  void rebuild() {
    state = null;
    state = replay(type, checkpoint, journal);
  }

  private M replay(MachineType<M, C, R> type, Checkpoint encoded, List<Journaled> commands) {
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
    checkpoint = new Checkpoint(); // Discards the old bytes first.
    checkpoint = type.states().encodeState(get(), Checkpoint::new);
    return checkpoint;
  }

  /** Captures the state cheaply. Any thread can later get a copy from the result. */
  Supplier<M> capture() {
    Checkpoint encoded = checkpoint;
    List<Journaled> commands = List.copyOf(journal);
    MachineType<M, C, R> codecs = type;
    return () -> replay(codecs, encoded, commands);
  }
}
