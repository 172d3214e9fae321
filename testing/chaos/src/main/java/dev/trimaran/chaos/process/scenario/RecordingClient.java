package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.HistoryRecorder;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands and records them in a history. Each command is recorded before it is sent, and
 * its outcome is recorded as soon as it is known. This class is thread-safe. Each call specifies a
 * process number, which identifies the logical client in the history.
 */
public final class RecordingClient implements AutoCloseable {

  private volatile KvClient client;
  private final HistoryRecorder recorder;
  private final OutageMeter meter;

  /**
   * Creates a recording client.
   *
   * @param client the underlying client, whose exceptions indicate whether a failed request may
   *     have taken effect
   */
  public RecordingClient(KvClient client, HistoryRecorder recorder, OutageMeter meter) {
    this.client = client;
    this.recorder = recorder;
    this.meter = meter;
  }

  /**
   * Executes {@code command}.
   *
   * @return a future with the response, or with null if the request failed or its outcome is
   *     unknown
   */
  public CompletableFuture<@Nullable Answer> call(int process, Command command) {
    long id = recorder.invoke(process, command);
    long invoked = System.nanoTime();
    return send(command)
        .handle((answer, failure) -> {
          if (failure != null) {
            record(id, command, failure);
            return null;
          }
          recorder.ok(id, answer);
          if (!command.isReadOnly()) {
            meter.recordAcknowledgment(invoked, System.nanoTime());
          }
          return answer;
        });
  }

  private CompletableFuture<Answer> send(Command command) {
    return switch (command) {
      case Command.Get get -> client.get(get.key()).thenApply(EtcdMessages::answer);
      case Command.Put put -> client.put(put.key(), put.value()).thenApply(EtcdMessages::answer);
      case Command.CompareAndSet cas ->
          client.txn(EtcdMessages.request(cas)).thenApply(EtcdMessages::answer);
      case Command.Delete delete ->
          client.delete(EtcdMessages.request(delete)).thenApply(EtcdMessages::answer);
    };
  }

  /**
   * Records a failed command. The outcome is FAIL if the command certainly had no effect, which is
   * always true of a read. Otherwise, the outcome is recorded as unknown.
   */
  private void record(long id, Command command, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (command.isReadOnly() || cause instanceof KvException known && known.definite()) {
      recorder.fail(id);
    } else {
      recorder.info(id);
    }
  }

  /** Sends further commands through another client, and returns the previous client. */
  KvClient switchTo(KvClient next) {
    KvClient previous = client;
    client = next;
    return previous;
  }

  @Override
  public void close() {
    client.close();
  }
}
