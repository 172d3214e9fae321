package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.Command;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * A client that puts new keys at a fixed rate. It does not wait for earlier puts to complete, so a
 * slow or unresponsive server does not delay later puts. An outage ends with the first successful
 * write, so the interval between puts determines how precisely outages are measured.
 */
final class UniqueKeysClient implements Runnable {

  /** The prefix of all unique keys. */
  static final String PREFIX = "unique/";

  private static final int MAX_IN_FLIGHT = 1_000;

  private final int firstProcess;
  private final RecordingClient client;
  private final Duration pace;
  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
  private volatile boolean stopped;

  /**
   * Creates a client.
   *
   * @param firstProcess the process number (the client ID in the history) of the first request.
   *     Each request gets its own number, because the requests of one process must not overlap
   */
  UniqueKeysClient(int firstProcess, RecordingClient client, Duration pace) {
    this.firstProcess = firstProcess;
    this.client = client;
    this.pace = pace;
  }

  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    int number = 0;
    while (!stopped) {
      permits.acquireUninterruptibly();
      String key = PREFIX + String.format(Locale.ROOT, "%08d", number);
      client
          .call(firstProcess + number, new Command.Put(key, "value of " + number))
          .whenComplete((answer, failure) -> permits.release());
      number++;
      LockSupport.parkNanos(pace.toNanos());
    }
    permits.acquireUninterruptibly(MAX_IN_FLIGHT);
  }
}
