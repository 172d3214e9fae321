package dev.trimaran.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FileLimitTest {

  private static final long FILES = 1_024;

  private final AtomicLong open = new AtomicLong(100);
  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE); // may overflow

  private FileLimit connections() {
    return new FileLimit(FILES, open::get, now::get);
  }

  /** Accepts connections up to the limit. Each connection uses one file descriptor. */
  private int takeAll(FileLimit connections) {
    int taken = 0;
    while (taken < 10 * FILES && connections.tryAcquire()) {
      taken++;
      open.incrementAndGet();
    }
    return taken;
  }

  @Test
  void connectionsCannotUseTheReservedFileDescriptors() {
    FileLimit connections = connections();
    assertThat(takeAll(connections)).isEqualTo(774);
    assertThat(open).hasValue(FILES - FileLimit.RESERVED_FILES);
  }

  @Test
  void closedFileDescriptorsBecomeAvailableAfterARecount() {
    FileLimit connections = connections();
    takeAll(connections);
    for (int i = 0; i < 5; i++) {

      open.decrementAndGet();
    }
    assertThat(takeAll(connections)).as("files are not counted for each refusal").isZero();
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThat(takeAll(connections)).isEqualTo(5);
  }

  @Test
  void fileDescriptorsOfOtherComponentsCountTowardTheLimit() {
    FileLimit connections = connections();
    assertThat(connections.tryAcquire()).isTrue();
    open.addAndGet(700); // for example, cache clients
    takeAll(connections);
    assertThat(open.get()).isLessThan(FILES - FileLimit.RESERVED_FILES + 100);
  }
}
