package dev.trimaran.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {

  private static final long FILES = 1_024;

  private final AtomicLong open = new AtomicLong(100);
  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE); // it may run over

  private ConnectionLimit connections(long maxConnections) {
    return new ConnectionLimit(FILES, maxConnections, open::get, now::get);
  }

  /** Each connection that is taken opens a file. */
  private int takeAll(ConnectionLimit connections) {
    int taken = 0;
    while (taken < 10 * FILES && connections.tryAcquire()) {
      taken++;
      open.incrementAndGet();
    }
    return taken;
  }

  @Test
  void theNodeKeepsFilesForItself() {
    ConnectionLimit connections = connections(Long.MAX_VALUE);
    assertThat(takeAll(connections)).isEqualTo(774);
    assertThat(open).hasValue(FILES - ConnectionLimit.RESERVED_FILES);
  }

  @Test
  void whatIsClosedMakesRoomAfterAWhile() {
    ConnectionLimit connections = connections(Long.MAX_VALUE);
    takeAll(connections);
    for (int i = 0; i < 5; i++) {
      connections.release();
      open.decrementAndGet();
    }
    assertThat(takeAll(connections)).as("files are not counted for each refusal").isZero();
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThat(takeAll(connections)).isEqualTo(5);
  }

  @Test
  void filesOfOthersCount() {
    ConnectionLimit connections = connections(Long.MAX_VALUE);
    assertThat(connections.tryAcquire()).isTrue();
    open.addAndGet(700); // clients of the cache, say
    takeAll(connections);
    assertThat(open.get()).isLessThan(FILES - ConnectionLimit.RESERVED_FILES + 100);
  }

  @Test
  void memoryIsALimitToo() {
    ConnectionLimit connections = connections(10);
    assertThat(takeAll(connections)).isEqualTo(10);
    connections.release();
    assertThat(takeAll(connections)).isEqualTo(1);
  }
}
