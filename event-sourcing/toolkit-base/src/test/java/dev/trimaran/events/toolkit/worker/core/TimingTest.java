package dev.trimaran.events.toolkit.worker.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Timeouts;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TimingTest {
  private static final long LEASE_MS = 10_000;

  /** The call waits for the log, so that it cannot time out. */
  private static boolean hangs(long callTimeoutMs, long ageMs) {
    var core =
        new WorkerCore(
            new Settings(
                Settings.Mode.SERIAL,
                List.of("event"),
                Versions.UNKNOWN,
                LEASE_MS,
                callTimeoutMs,
                LEASE_MS,
                attempts -> Settings.NEVER));
    var call = new Activity(1, "a", 0, 0, Settings.NEVER);
    core.step(new WorkerInput.Tick(List.of(call), Set.of()), ageMs, 0);
    return !core.hung().isEmpty();
  }

  @Test
  void aCallHangsOnlyAfterBothTheLeaseAndAnyCallTimeout() {
    assertThat(hangs(Timeouts.MAX.toMillis(), LEASE_MS)).isTrue();
    assertThat(hangs(20_000, 14_000)).isFalse();
    assertThat(hangs(20_000, 20_000)).isTrue();
    assertThat(hangs(1_000, LEASE_MS - 1)).isFalse();
  }

  @Test
  void aProjectionStoresItsPositionWhileOnlyOtherEventsKeepArriving() {
    var shell = new ScriptedShell(Settings.Mode.TRANSACTIONAL, 1);
    shell.ignoresEvents = true;
    for (int i = 0; i < 10; i++) {
      shell.append("other").tick(0);
    }
    assertThat(shell.position).isBetween(7L, 10L);
  }
}
