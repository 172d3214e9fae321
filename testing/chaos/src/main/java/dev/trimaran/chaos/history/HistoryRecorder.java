package dev.trimaran.chaos.history;

import dev.trimaran.linearizability.Call;
import dev.trimaran.linearizability.Recorder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Records the history of client operations during a test run. Invocations are recorded before the
 * request is sent, and completions after the response has arrived, so the recorded order is
 * consistent with real time. This class is thread-safe.
 */
public final class HistoryRecorder {

  private record Request(long id, int process, Command command) {}

  private final Recorder<Request, Answer> recorder;
  private final Map<Long, Recorder<Request, Answer>.PendingCall> open = new HashMap<>();
  private long nextId;

  /**
   * Creates a recorder.
   *
   * @param clock supplies the nanoseconds since the start of the run, in real or simulated time
   */
  public HistoryRecorder(LongSupplier clock) {
    this.recorder = new Recorder<>(_ -> false, clock);
  }

  /**
   * Records that a client is about to send a request.
   *
   * @return the operation ID, to be passed to {@link #ok}, {@link #fail} or {@link #info}
   */
  public synchronized long invoke(int process, Command command) {
    long id = nextId++;
    open.put(id, recorder.invoke("", new Request(id, process, command)));
    return id;
  }

  /** Records that the client received {@code answer}. */
  public synchronized void ok(long id, Answer answer) {
    end(id).ok(answer);
  }

  /** Records that the operation has certainly not taken effect and never will. */
  public synchronized void fail(long id) {
    end(id).failed();
  }

  /**
   * Records that the client stopped waiting for a response. The operation may still take effect at
   * any time, or never. Jepsen calls this outcome "info".
   */
  public synchronized void info(long id) {
    end(id).unknown();
  }

  /** Returns the history so far. Operations still in progress have an unknown outcome. */
  public synchronized History history() {
    return new History(recorder.history().stream().map(HistoryRecorder::toOperation).toList());
  }

  private Recorder<Request, Answer>.PendingCall end(long id) {
    var call = open.remove(id);
    if (call == null) {
      throw new IllegalArgumentException("operation " + id + " is not in progress");
    }
    return call;
  }

  private static Operation toOperation(Call<Request, Answer> call) {
    Request request = call.operation();
    return new Operation(
        request.id(),
        request.process(),
        request.command(),
        call.invoked(),
        call.completed(),
        call.invokedNanos(),
        call.completedNanos(),
        switch (call.outcome()) {
          case OK -> Outcome.OK;
          case FAILED -> Outcome.FAIL;
          case UNKNOWN -> Outcome.INFO;
        },
        call.result());
  }
}
