package dev.trimaran.chaos.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Records the history of client operations during a test run. Invocations are recorded before the
 * request is sent, and completions after the response has arrived, so the recorded order is
 * consistent with real time. This class is thread-safe.
 */
public final class HistoryRecorder {

  private record Call(int process, Command command, long position, long nanos) {}

  private final LongSupplier clock;
  private final List<Operation> ended = new ArrayList<>();
  private final Map<Long, Call> open = new LinkedHashMap<>();
  private long position;
  private long nextId;

  /**
   * Creates a recorder.
   *
   * @param clock supplies the nanoseconds since the start of the run, in real or simulated time
   */
  public HistoryRecorder(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Records that a client is about to send a request.
   *
   * @return the operation ID, to be passed to {@link #ok}, {@link #fail} or {@link #info}
   */
  public synchronized long invoke(int process, Command command) {
    long id = nextId++;
    open.put(id, new Call(process, command, position++, clock.getAsLong()));
    return id;
  }

  /** Records that the client received {@code answer}. */
  public synchronized void ok(long id, Answer answer) {
    Call call = end(id);
    ended.add(
        new Operation(
            id,
            call.process,
            call.command,
            call.position,
            position++,
            call.nanos,
            clock.getAsLong(),
            Outcome.OK,
            answer));
  }

  /** Records that the operation has certainly not taken effect and never will. */
  public synchronized void fail(long id) {
    Call call = end(id);
    ended.add(
        new Operation(
            id,
            call.process,
            call.command,
            call.position,
            position++,
            call.nanos,
            clock.getAsLong(),
            Outcome.FAIL,
            null));
  }

  /**
   * Records that the client stopped waiting for a response. The operation may still take effect at
   * any time, or never. Jepsen calls this outcome "info".
   */
  public synchronized void info(long id) {
    ended.add(withUnknownOutcome(id, end(id)));
  }

  /** Returns the history so far. Operations still in progress have an unknown outcome. */
  public synchronized History history() {
    List<Operation> all = new ArrayList<>(ended);
    open.forEach((id, call) -> all.add(withUnknownOutcome(id, call)));
    return new History(all);
  }

  private Call end(long id) {
    Call call = open.remove(id);
    if (call == null) {
      throw new IllegalArgumentException("operation " + id + " is not in progress");
    }
    return call;
  }

  private static Operation withUnknownOutcome(long id, Call call) {
    return new Operation(
        id,
        call.process,
        call.command,
        call.position,
        Operation.NEVER,
        call.nanos,
        -1,
        Outcome.INFO,
        null);
  }
}
