package dev.trimaran.raft.typed;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.typed.encoding.DeepCopy;
import dev.trimaran.raft.typed.encoding.ValueCodec;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's instance of a typed machine, as a state machine of the Raft library. An entry first
 * fires the timers that are due at its time, and then applies its command unless its ID is known.
 *
 * <p>The first entry in the current version of values switches the state, its results and its
 * timers to that version. All nodes therefore change their rules at the same index, and write no
 * snapshot before it that release 0.8.0 could not read.
 */
final class Replica<M extends TypedMachine<C, R>, C, R> implements StateMachine {

  /** The value of {@link #timerMs} without a timer. */
  static final long NEVER = Long.MAX_VALUE;

  /** The maximum number of timers that one entry fires. This is part of the log's format. */
  static final int MAX_TIMERS = 1000;

  /** How long timers wait after one of them has failed. This is part of the log's format. */
  static final long TIMER_PAUSE_MS = Duration.ofMinutes(1).toMillis();

  /**
   * Up to this index, a command fails if it leaves a state that cannot be stored, so that a
   * developer's first test finds such a state. This is part of the log's format.
   */
  static final long MAX_CHECKED_INDEX = 1000;

  private static final Logger LOG = LoggerFactory.getLogger(TypedNode.class);
  private static final int CHUNK_BYTES = 256 << 10;

  /** The check of a snapshot builds a second state, for which a large state leaves no room. */
  private static final int MAX_CHECKED_BYTES =
      Math.clamp(Runtime.getRuntime().maxMemory() / 64, 0, 1 << 30);

  /** Observes each command after it has been applied or undone, while the state is locked. */
  interface Listener<M> {
    void applied(Step step, M state, Outcome outcome);
  }

  /** The command that is applied as number {@code ordinal} of a log entry, counted from 0. */
  record Step(long index, int ordinal, LogEntry.@Nullable Id id) {}

  private final MachineType<M, C, R> type;
  private final MachineType<M, C, R> version1;
  private final Listener<M> listener;
  private final DeterminismCheck<M, C, R> check;
  private final List<Feed<M, C, R>> feeds = new CopyOnWriteArrayList<>();
  private volatile long timerMs;
  private volatile Runnable onTimerChange = () -> {};

  /** Guards the fields below. It is fair, so that queries and commands cannot starve each other. */
  private final ReentrantLock lock = new ReentrantLock(true);

  private UndoableState<M, C, R> state;
  private KnownIds ids = new KnownIds();

  /** The latest time in the log, or 0 if no entry has had a time. */
  private volatile long timeMs;

  private long timersPausedUntilMs;

  /** False while a command runs, and forever if an error has left the state partly changed. */
  private boolean consistent = true;

  /** Whether the log has had no command yet. A snapshot records this with a mark. */
  private boolean isInitial = true;

  /** Whether the state is still that of the constructor. */
  private boolean isNew = true;

  private long snapshots;
  private boolean hasWarned;

  Replica(MachineType<M, C, R> type, Listener<M> listener) {
    this.type = type;
    this.listener = listener;
    check = new DeterminismCheck<>(type);
    version1 = type.inVersion1();
    state = initialState(version1);
    publishTimer();
  }

  private UndoableState<M, C, R> initialState(MachineType<M, C, R> codecs) {
    return new UndoableState<>(codecs, Checkpoint.of(codecs.states().encode(codecs.initial())));
  }

  /** This check depends on the node's heap, so it cannot change the outcome of a command. */
  private void warnIfUnrestorable() {
    ValueCodec<M> codec = state.type().states();
    if (!hasWarned && codec.fitsInto(MAX_CHECKED_BYTES, state.get())) {
      String problem = codec.restoreProblem(state.get());
      if (problem != null) {
        hasWarned = true;
        LOG.warn("The state of {} does not survive a snapshot: {}", type.name(), problem);
      }
    }
  }

  @Override
  public Outcome apply(long index, long term, byte[] encoded) {
    LogEntry entry;
    C command;
    try {
      entry = LogEntry.decode(encoded);
      Checks.argument(type.isTimed() || !entry.firesTimers(), "it is for a TimedMachine");
      command = entry.isTick() ? null : type.commands().decode(entry.command());
    } catch (IllegalArgumentException e) {
      // Skipping the command would make this node diverge from the nodes that can read it.
      throw new IllegalStateException(unreadable("the command at index " + index, e), e);
    }
    lock.lock();
    try {
      consistent = false;
      selectVersion(entry);
      isInitial = false;
      isNew = false;
      int fired = entry.firesTimers() ? fireTimers(index, Math.max(timeMs, entry.timeMs())) : 0;
      timeMs = Math.max(timeMs, entry.timeMs());
      Outcome outcome =
          command == null
              ? Outcome.NONE
              : applyOnce(new Step(index, fired, entry.id()), command, entry.command());
      consistent = true;
      publishTimer();
      return outcome;
    } finally {
      lock.unlock();
    }
  }

  private void selectVersion(LogEntry entry) {
    if (entry.isCurrent() && isInitial) {
      state = initialState(type);
    } else if (entry.isCurrent() && !state.type().isCurrent()) {
      warnIfUnrestorable();
      state.upgrade(type);
    } else if (isInitial
        && version1.marksCommands()
        && !entry.hasTime()
        && !MachineType.isMarked(entry.command())) {
      state = new UndoableState<>(version1, Checkpoint.of(type.unmarkedInitial()));
    }
  }

  private Outcome applyOnce(Step step, C command, byte[] encoded) {
    LogEntry.Id id = step.id();
    Outcome outcome = id == null ? null : ids.admit(id, timeMs);
    if (outcome == null) {
      outcome = run(step, command, encoded);
      if (id != null) {
        ids.add(id, timeMs, outcome);
      }
    }
    return outcome;
  }

  private Outcome run(Step step, C command, byte[] encoded) {
    boolean isChecked = state.type().isCurrent() && step.index() <= MAX_CHECKED_INDEX;
    Outcome outcome = state.apply(command, encoded, timeMs, isChecked);
    if (outcome instanceof Outcome.Failed failed) {
      LOG.error(
          "{} failed to apply the {} at index {}; undoing the command",
          type.name(),
          command.getClass().getSimpleName(),
          step.index(),
          failed.cause());
    } else {
      feeds.forEach(feed -> feed.add(step.index(), encoded, outcome.encode()));
    }
    listener.applied(step, state.get(), outcome);
    return outcome;
  }

  /** Returns the number of steps taken. */
  private int fireTimers(long index, long untilMs) {
    int steps = 0;
    MachineType.Due previous = null;
    while (steps < MAX_TIMERS && untilMs >= timersPausedUntilMs) {
      MachineType.Due due;
      try {
        due = state.type().due(state.get(), untilMs, previous);
      } catch (RuntimeException e) {
        LOG.error("the timers of {} wait for a minute after index {}", type.name(), index, e);
        timersPausedUntilMs = untilMs + TIMER_PAUSE_MS;
        listener.applied(
            new Step(index, steps, null), state.get(), new Outcome.Failed(e.toString(), e));
        return steps + 1;
      }
      if (due == null) {
        break;
      }
      timeMs = Math.max(timeMs, due.timeMs());
      C command = type.commands().decode(due.command());
      if (run(new Step(index, steps, null), command, due.command()) instanceof Outcome.Failed) {
        timersPausedUntilMs = untilMs + TIMER_PAUSE_MS;
        LOG.error(
            "all timers of {} wait for a minute, and the failed timer is then repeated. Deploying"
                + " a plain fix would make the nodes diverge; see \"Fix a failing command or"
                + " timer\" in the manual",
            type.name());
      }
      previous = due;
      steps++;
    }
    return steps;
  }

  private void publishTimer() {
    long dueMs;
    try {
      dueMs = type.nextTimerMs(state.get());
    } catch (RuntimeException e) {
      dueMs = 0; // The next entry fails in the same way on every node, and reports that.
    }
    dueMs = Math.max(dueMs, timersPausedUntilMs);
    long next = dueMs <= timeMs ? 0 : dueMs;
    if (next != timerMs) {
      timerMs = next;
      onTimerChange.run();
    }
  }

  /** Returns when an entry would fire a timer: 0 if any entry would, and else a time or NEVER. */
  long timerMs() {
    return timerMs;
  }

  /** Returns the latest time in the log, or 0. */
  long timeMs() {
    return timeMs;
  }

  /** Sets the action that runs when {@link #timerMs} has changed. It must not block. */
  void onTimerChange(Runnable action) {
    onTimerChange = action;
  }

  /** Runs a query between two commands, and returns a copy of its answer. */
  <T extends @Nullable Object> T query(Function<? super M, T> query) {
    return locked(() -> {
      requireConsistent();
      try (var _ = check.guardQuery(query.getClass(), state.get(), this::undoQuery)) {
        return DeepCopy.of(query.apply(state.get()));
      }
    });
  }

  private void undoQuery() {
    consistent = false;
    state.rebuild();
    consistent = true;
  }

  /** Returns whether a command of this class needs {@link #checkCommand} before its proposal. */
  boolean needsCheck(Class<?> kind) {
    return check.covers(kind);
  }

  /**
   * Runs the {@link DeterminismCheck}, unless the command is a repetition. The lock keeps it from
   * calling the machine concurrently with a command, and makes a nested call of the node fail.
   */
  void checkCommand(Class<?> kind, LogEntry.@Nullable Id id, byte[] command, long nowMs) {
    lock.lock();
    try {
      requireConsistent();
      if (id == null || !ids.contains(id)) {
        check.checkCommand(kind, state.get(), command, nowMs);
      }
    } finally {
      lock.unlock();
    }
  }

  private void requireConsistent() {
    if (!consistent) {
      throw new RaftException(
          RaftException.Reason.STOPPED, "an error has stopped this node; see its log");
    }
  }

  /** Starts to add changes to a feed, which begins with a gap if there have been any. */
  void attach(Feed<M, C, R> feed) {
    locked(() -> {
      if (!isNew) {
        feed.addGap();
      }
      return feeds.add(feed);
    });
  }

  void detach(Feed<M, C, R> feed) {
    feeds.remove(feed);
  }

  /** Captures the state, and runs an action before any further command. */
  Supplier<M> capture(Runnable action) {
    return locked(() -> {
      action.run();
      requireConsistent();
      return state.capture();
    });
  }

  private <T extends @Nullable Object> T locked(Supplier<T> task) {
    lock.lock();
    try {
      return task.get();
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
    return locked(() -> {
      requireConsistent();
      consistent = false;
      Checkpoint encoded = state.encode();
      consistent = true;
      // The check costs more than the snapshot, so the intervals between checks double.
      if (encoded.size() <= MAX_CHECKED_BYTES && Long.bitCount(++snapshots) == 1) {
        warnIfUnrestorable();
      }
      Encoder header = new Encoder(64);
      if (timeMs != 0) {
        ids.write(header.u8(LogEntry.VERSION).i64(timeMs).i64(timersPausedUntilMs));
      }
      byte[] mark = isInitial ? new byte[] {MachineType.MARK} : new byte[0];
      List<InputStream> parts =
          List.of(
              new ByteArrayInputStream(header.copy()),
              encoded.read(),
              new ByteArrayInputStream(mark));
      return new Chunks(new SequenceInputStream(Collections.enumeration(parts)));
    });
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    var in = new DataInputStream(new BufferedInputStream(snapshot));
    lock.lock();
    try {
      consistent = false;
      state = initialState(version1); // The heap may have no room for two states.
      in.mark(1);
      boolean hasTime = in.read() == LogEntry.VERSION;
      if (!hasTime) {
        in.reset();
      }
      timeMs = hasTime ? in.readLong() : 0;
      timersPausedUntilMs = hasTime ? in.readLong() : 0;
      ids = hasTime ? KnownIds.read(in) : new KnownIds();
      var encoded = new Checkpoint();
      in.transferTo(encoded);
      state = new UndoableState<>(encoded.isCurrent() ? type : version1, encoded);
      consistent = true;
      isInitial = encoded.isMarked();
      isNew = false;
      feeds.forEach(Feed::addGap);
      publishTimer();
    } catch (IllegalArgumentException e) {
      throw new IOException(unreadable("the snapshot", e), e);
    } finally {
      lock.unlock();
    }
  }

  private String unreadable(String what, Exception cause) {
    return "%s cannot read %s: %s. If a newer version of the application wrote it, upgrade this node"
        .formatted(type.name(), what, cause.getMessage());
  }

  private record Chunks(InputStream bytes) implements Snapshot {
    @Override
    public byte[] next() {
      try {
        return bytes.readNBytes(CHUNK_BYTES);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {}
  }
}
