package dev.trimaran.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One tick represents 250 ms. */
class ConnectionMonitorTest {
  private final List<Link> spares = new ArrayList<>();
  private final List<Link> replaced = new ArrayList<>();
  private final List<Runnable> timer = new ArrayList<>();
  private final Link first = new Link();
  private final ConnectionMonitor<Link> monitor =
      new ConnectionMonitor<>(
          first, Duration.ofSeconds(10), Duration.ofSeconds(2), (tick, nanos) -> timer.add(tick));
  private boolean isNodePaused;

  private final class Link implements Replaceable<Link> {
    long received;
    int pings;
    boolean isSilent;
    boolean isClosed;

    @Override
    public long received() {
      return received;
    }

    @Override
    public void ping() {
      pings++;
      if (!isSilent && !isNodePaused) {
        received++;
      }
    }

    @Override
    public Link another() {
      spares.add(new Link());
      return spares.getLast();
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private void tick(int count) {
    for (int i = 0; i < count && !timer.isEmpty(); i++) {
      timer.removeFirst().run();
    }
  }

  private ConnectionMonitor<Link>.Use call() {
    return monitor.use(false, replaced::add);
  }

  @BeforeEach
  void completeOneCall() {
    call().end();
    first.received++;
    tick(1);
  }

  @Test
  void replacesASilentConnectionButClosesItOnlyAfterItsCalls() {
    first.isSilent = true;
    var call = call();
    tick(5);
    assertThat(replaced).containsExactly(first);
    assertThat(spares).containsExactly(monitor.current());
    assertThat(first.isClosed).isFalse();
    call.end();
    assertThat(first.isClosed).isTrue();
  }

  @Test
  void replacesAConnectionWhoseCallHasTimedOut() {
    first.isSilent = true;
    call().end();
    tick(100);
    assertThat(spares).containsExactly(monitor.current());
    assertThat(timer).isEmpty();
  }

  @Test
  void keepsTheConnectionToAPausedNode() {
    isNodePaused = true;
    call();
    tick(20);
    first.received++;
    spares.getLast().received++;
    tick(1);
    assertThat(replaced).isEmpty();
    assertThat(spares).allMatch(link -> link.isClosed);
  }

  @Test
  void waitsLongerBeforeReplacingAConnectionWithALargeRequest() {
    first.isSilent = true;
    call().setRequestBytes(1_000_000);
    tick(40);
    assertThat(spares).isEmpty();
    tick(5);
    assertThat(replaced).containsExactly(first);
  }

  @Test
  void pingsInfrequentlyDuringAWatchAndStopsWhenIdle() {
    var watch = monitor.use(true, replaced::add);
    tick(40);
    assertThat(first.pings).isEqualTo(8);
    assertThat(spares).isEmpty();
    isNodePaused = true;
    watch.end();
    tick(40);
    assertThat(timer).isEmpty();
  }

  @Test
  void limitsAndClosesTheReplacedConnections() {
    for (int i = 0; i < 10; i++) {
      call().connection().isSilent = true;
      tick(20);
    }
    monitor.close();
    tick(1);
    assertThat(spares).hasSize(4).allMatch(link -> link.isClosed);
    assertThat(first.isClosed).isTrue();
    assertThat(timer).isEmpty();
  }
}
