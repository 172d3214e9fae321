package dev.trimaran.raft.typed;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.typed.encoding.DeepCopy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's instance of a typed machine, as a state machine of the Raft library.
 *
 * <p>To undo a command that throws, the replica keeps an encoded checkpoint and a journal of the
 * commands that have succeeded since. Replaying the journal on the checkpoint always gives the
 * current state. The checkpoint is renewed when the journal outgrows it, so the average cost of a
 * command does not depend on the size of the state.
 */
final class Replica<M extends TypedMachine<C, R>, C, R> implements StateMachine {

  private static final Logger LOG = LoggerFactory.getLogger(TypedNode.class);
  private static final int MIN_JOURNAL_BYTES = 16 << 10;
  private static final int CHUNK_BYTES = 256 << 10;

  /** Observes each command after it has been applied or undone, while the state is locked. */
  interface Listener<M> {
    void applied(long index, M state, Outcome outcome);
  }

  private final MachineType<M, C, R> type;
  private final Listener<M> listener;

  /** Guards the fields below. It is fair, so that queries and commands cannot starve each other. */
  private final ReentrantLock lock = new ReentrantLock(true);

  private final List<byte[]> journal = new ArrayList<>();
  private long journalBytes;
  private byte[] checkpoint;
  private M state;

  /** False while a command runs, and forever if an error has left the state partly changed. */
  private boolean consistent = true;

  /** Whether the log has had no command yet. A snapshot records this with a mark. */
  private boolean isInitial = true;

  private long snapshots;
  private boolean hasWarned;

  Replica(MachineType<M, C, R> type, Listener<M> listener) {
    this.type = type;
    this.listener = listener;
    state = type.initial();
    checkpoint = type.states().encode(state);
    warn(type.initialProblem());
  }

  /**
   * A state is encoded after its commands have committed, so rejecting it would stop every node.
   */
  private void warn(@Nullable String problem) {
    if (problem != null) {
      hasWarned = true;
      LOG.warn(
          "The state of {} does not survive a snapshot: {}", type.type().getSimpleName(), problem);
    }
  }

  @Override
  public Outcome apply(long index, long term, byte[] encoded) {
    C command;
    try {
      command = type.commands().decode(encoded);
    } catch (IllegalArgumentException e) {
      // Skipping the command would make this node diverge from the nodes that can read it.
      throw new IllegalStateException(unreadable("the command at index " + index, e), e);
    }
    lock.lock();
    try {
      consistent = false;
      if (isInitial && type.marksCommands() && !MachineType.isMarked(encoded)) {
        setCheckpoint(type.unmarkedInitial());
        state = type.states().decode(checkpoint);
      }
      isInitial = false;
      Outcome outcome = applyOrUndo(index, command, encoded);
      consistent = true;
      if (journalBytes > Math.max(MIN_JOURNAL_BYTES, checkpoint.length)) {
        setCheckpoint(type.states().encode(state));
      }
      listener.applied(index, state, outcome);
      return outcome;
    } finally {
      lock.unlock();
    }
  }

  private Outcome applyOrUndo(long index, C command, byte[] encoded) {
    try {
      return applyAndRecord(command, encoded);
    } catch (Exception firstFailure) {
      state = type.states().decode(checkpoint);
      for (byte[] earlier : journal) {
        state.apply(type.commands().decode(earlier));
      }
    }
    // Decoding makes collections mutable, so the command may succeed on a node that has restored a
    // snapshot.
    // A second attempt on a decoded state has the same outcome on all nodes.
    setCheckpoint(type.states().encode(state));
    state = type.states().decode(checkpoint);
    try {
      return applyAndRecord(type.commands().decode(encoded), encoded);
    } catch (Exception e) {
      LOG.error(
          "{} failed to apply the {} at index {}; undoing the command",
          type.type().getSimpleName(),
          command.getClass().getSimpleName(),
          index,
          e);
      state = type.states().decode(checkpoint);
      return new Outcome.Failed(e.toString(), e);
    }
  }

  private Outcome applyAndRecord(C command, byte[] encoded) {
    byte[] result = type.apply(state, command);
    journal.add(encoded);
    journalBytes += encoded.length;
    return new Outcome.Returned(result);
  }

  private void setCheckpoint(byte[] encoded) {
    checkpoint = encoded;
    journal.clear();
    journalBytes = 0;
  }

  /** Runs a query between two commands, and returns a copy of its answer. */
  <T extends @Nullable Object> T query(Function<? super M, T> query) {
    lock.lock();
    try {
      if (!consistent) {
        throw new RaftException(
            RaftException.Reason.STOPPED, "an error in apply has stopped this node; see its log");
      }
      return DeepCopy.of(query.apply(state));
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether the calling thread is inside a query or a command. */
  boolean isLockedByCaller() {
    return lock.isHeldByCurrentThread();
  }

  @Override
  public Outcome decodeResult(byte[] encoded) {
    return Outcome.decode(encoded);
  }

  @Override
  public Snapshot snapshot() {
    lock.lock();
    try {
      Checks.that(consistent, "a partly changed state must not be stored");
      setCheckpoint(type.states().encode(state));
      // The check costs more than the snapshot, so the intervals between checks double.
      if (!hasWarned && Long.bitCount(++snapshots) == 1) {
        warn(type.states().restoreProblem(state, checkpoint, true));
      }
      return new Chunks(ByteBuffer.wrap(isInitial ? type.mark(checkpoint) : checkpoint));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    byte[] encoded = snapshot.readAllBytes();
    lock.lock();
    try {
      state = type.states().decode(encoded);
      setCheckpoint(encoded);
      isInitial = MachineType.isMarked(encoded);
    } catch (IllegalArgumentException e) {
      throw new IOException(unreadable("the snapshot", e), e);
    } finally {
      lock.unlock();
    }
  }

  private String unreadable(String what, IllegalArgumentException cause) {
    return "%s cannot read %s: %s; start this node with a version of the application that can read it"
        .formatted(type.type().getSimpleName(), what, cause.getMessage());
  }

  private record Chunks(ByteBuffer remaining) implements Snapshot {
    @Override
    public byte[] next() {
      byte[] chunk = new byte[Math.min(CHUNK_BYTES, remaining.remaining())];
      remaining.get(chunk);
      return chunk;
    }

    @Override
    public void close() {}
  }
}
