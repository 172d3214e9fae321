package dev.trimaran.cache.node.listener;

import static dev.trimaran.cache.node.listener.BusyPolling.MAX_FAILED_POLLS;
import static dev.trimaran.cache.node.listener.BusyPolling.POLL_NANOS;
import static io.netty.channel.SelectStrategy.SELECT;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BusyPollingTest {

  private long now = Long.MAX_VALUE - 10;
  private int ready;
  private final BusyPolling lingering = new BusyPolling(() -> now, true);

  private int next(boolean hasTasks) throws Exception {
    return lingering.calculateStrategy(() -> ready, hasTasks);
  }

  /** Polls without finding work until the polling period expires. */
  private void inVain() throws Exception {
    assertThat(next(false)).isZero();
    now += POLL_NANOS - 1;
    assertThat(next(false)).isZero();
    now += 1;
    assertThat(next(false)).isEqualTo(SELECT);
  }

  private int sleepsAtOnce() throws Exception {
    int sleeps = 0;
    while (next(false) == SELECT) {
      sleeps++;
    }
    now += POLL_NANOS;
    assertThat(next(false)).isEqualTo(SELECT);
    return sleeps;
  }

  @Test
  void pollsBrieflyAndThenSleeps() throws Exception {
    inVain();
  }

  @Test
  void pollsOnlyWhileFewClientsAreActive() throws Exception {
    readFrom(BusyPolling.FEW_CLIENTS + 1);
    assertThat(next(false)).isEqualTo(SELECT);
    assertThat(next(true)).isZero();

    readFrom(BusyPolling.FEW_CLIENTS);
    inVain();
  }

  private void readFrom(int clients) {
    for (int i = 0; i < BusyPolling.SAMPLED_READS; i++) {
      lingering.countRead(i % clients);
    }
  }

  @Test
  void neverPollsOnASingleProcessor() throws Exception {
    assertThat(new BusyPolling(() -> now, false).calculateStrategy(() -> 0, false))
        .isEqualTo(SELECT);
  }

  @Test
  void neverSleepsWhileTasksArePending() throws Exception {
    inVain();
    assertThat(next(true)).isZero();
  }

  @Test
  void backsOffExponentiallyAfterUnsuccessfulPolls() throws Exception {
    inVain();
    assertThat(sleepsAtOnce()).isEqualTo(1);
    assertThat(sleepsAtOnce()).isEqualTo(3);
    for (int i = 0; i < MAX_FAILED_POLLS; i++) {
      sleepsAtOnce();
    }
    assertThat(sleepsAtOnce()).isEqualTo((1 << MAX_FAILED_POLLS) - 1);
  }

  @Test
  void aSuccessfulPollResetsTheBackoff() throws Exception {
    inVain();
    sleepsAtOnce();
    while (next(false) == SELECT) {
      continue;
    }
    ready = 3;
    assertThat(next(false)).isEqualTo(3);
    ready = 0;
    inVain();
    assertThat(sleepsAtOnce()).isEqualTo(1);
  }
}
