package dev.trimaran.raft.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A machine's state, on which a command that throws has no effect.
 *
 * <p>To undo a command, this class keeps an encoded checkpoint and a journal of the commands that
 * have succeeded since. Replaying the journal on the checkpoint always gives the current state. The
 * checkpoint is renewed when the journal outgrows it, so the average cost of a command does not
 * depend on the size of the state.
 */
final class UndoableState<M extends TypedMachine<C, R>, C, R> {

  private static final int MIN_JOURNAL_BYTES = 16 << 10;

  private record Journaled(byte[] command, long timeMs) {}

  private final MachineType<M, C, R> type;
  private final List<Journaled> journal = new ArrayList<>();
  private long journalBytes;
  private byte[] checkpoint;
  private M state;

  UndoableState(MachineType<M, C, R> type, byte[] encoded) {
    this.type = type;
    checkpoint = encoded;
    state = type.states().decode(encoded);
  }

  M get() {
    return state;
  }

  /**
   * Applies a command or undoes it.
   *
   * @param command the decoded form of {@code encoded}
   */
  Outcome apply(C command, byte[] encoded, long timeMs) {
    Outcome outcome = applyOrUndo(command, new Journaled(encoded, timeMs));
    if (journalBytes > Math.max(MIN_JOURNAL_BYTES, checkpoint.length)) {
      encode();
    }
    return outcome;
  }

  private Outcome applyOrUndo(C command, Journaled entry) {
    try {
      return applyAndRecord(command, entry);
    } catch (Exception firstFailure) {
      state = rebuild(checkpoint, journal);
    }
    // Decoding makes collections mutable, so the command may succeed on a node that has restored a
    // snapshot. A second attempt on a decoded state has the same outcome on all nodes.
    state = type.states().decode(encode());
    try {
      return applyAndRecord(type.commands().decode(entry.command()), entry);
    } catch (Exception e) {
      state = type.states().decode(checkpoint);
      return new Outcome.Failed(e.toString(), e);
    }
  }

  private Outcome applyAndRecord(C command, Journaled entry) {
    byte[] result = type.apply(state, command, entry.timeMs());
    journal.add(entry);
    journalBytes += entry.command().length;
    return new Outcome.Returned(result);
  }

  private M rebuild(byte[] encoded, List<Journaled> commands) {
    M rebuilt = type.states().decode(encoded);
    for (Journaled each : commands) {
      type.apply(rebuilt, type.commands().decode(each.command()), each.timeMs());
    }
    return rebuilt;
  }

  /** Encodes the state, and makes the result the checkpoint. */
  byte[] encode() {
    checkpoint = type.states().encode(state);
    journal.clear();
    journalBytes = 0;
    return checkpoint;
  }

  /** Captures the state cheaply. Any thread can later get a copy from the result. */
  Supplier<M> capture() {
    byte[] encoded = checkpoint;
    List<Journaled> commands = List.copyOf(journal);
    return () -> rebuild(encoded, commands);
  }
}
