package dev.trimaran.apichaos.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.linearizability.Call.Outcome;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the operations of one process, as lines of JSON. A call is written twice: with an unknown
 * outcome before it starts, and with its outcome afterwards. Nothing is buffered, so the file of a
 * killed process has every call that may have taken effect.
 */
public final class HistoryWriter implements AutoCloseable {

  static final String SUFFIX = ".history.jsonl";

  private final String process;
  private final AtomicLong lastId = new AtomicLong();

  /** Unlike a channel, this stream stays open if a job's thread is interrupted. */
  private final FileOutputStream file;

  public HistoryWriter(Path directory, String process) throws IOException {
    this.process = process;
    this.file = new FileOutputStream(directory.resolve(process + SUFFIX).toFile(), true);
  }

  /** Records the start of a call. */
  public Operation invoke(Request request) {
    long id = lastId.incrementAndGet();
    return write(new Operation(process, id, request, Outcome.UNKNOWN, 0, System.nanoTime(), 0));
  }

  /** Records the outcome of a call. */
  public Operation complete(Operation call, Outcome outcome, long result) {
    return write(
        new Operation(
            process,
            call.id(),
            call.request(),
            outcome,
            result,
            call.invoked(),
            System.nanoTime()));
  }

  /** Records a notification. */
  public void note(Request request) {
    long now = System.nanoTime();
    write(new Operation(process, lastId.incrementAndGet(), request, Outcome.OK, 0, now, now));
  }

  private Operation write(Operation operation) {
    try {
      file.write((JsonMapper.shared().writeValueAsString(operation) + "\n").getBytes(UTF_8));
      return operation;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
