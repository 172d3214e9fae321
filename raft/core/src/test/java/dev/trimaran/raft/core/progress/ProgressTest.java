package dev.trimaran.raft.core.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.model.ProgressState;
import dev.trimaran.raft.core.model.RaftLimits;
import org.junit.jupiter.api.Test;

class ProgressTest {

  private static final RaftLimits LIMITS = new RaftLimits(10, 2, 100, 10, 3, 50, 1000, 10);

  private final Progress progress = new Progress(5, LIMITS);

  @Test
  void oneProbeAtATimeUntilItIsAnswered() {
    assertThat(progress.isReady()).isTrue();
    progress.recordSent(4, 0);
    assertThat(progress.isReady()).isFalse();
    progress.recordAcknowledgment(4);
    assertThat(progress.state()).isEqualTo(ProgressState.REPLICATE);
    assertThat(progress.next()).isEqualTo(5);
  }

  @Test
  void anAcknowledgmentBelowTheProbedIndexDoesNotEndProbing() {
    progress.recordSent(4, 0);
    assertThat(progress.recordAcknowledgment(2)).isTrue();
    assertThat(progress.state()).isEqualTo(ProgressState.PROBE);
    assertThat(progress.next()).isEqualTo(5);
  }

  @Test
  void anUnansweredProbeIsRepeatedWithoutEntries() {
    progress.recordSent(4, 0);
    progress.heartbeatTick();
    assertThat(progress.isReady()).isTrue();
    assertThat(progress.isEmptyProbe()).isTrue();
  }

  @Test
  void thePipelineIsBoundedByMessages() {
    replicate();
    for (int i = 5; i < 8; i++) {
      assertThat(progress.isReady()).isTrue();
      progress.recordSent(i, 1);
    }
    assertThat(progress.isReady()).isFalse();
    progress.recordAcknowledgment(6);
    assertThat(progress.isReady()).isTrue();
  }

  @Test
  void thePipelineIsBoundedByBytes() {
    replicate();
    progress.recordSent(5, 50);
    assertThat(progress.isReady()).isFalse();
    progress.recordAcknowledgment(5);
    assertThat(progress.isReady()).isTrue();
  }

  @Test
  void aRejectionOfAMatchedIndexIsStale() {
    replicate();
    progress.recordSent(5, 1);
    progress.recordAcknowledgment(5);
    assertThat(progress.recordRejection(5, 0)).isFalse();
    assertThat(progress.state()).isEqualTo(ProgressState.REPLICATE);
  }

  @Test
  void aRejectionOfAnotherProbeIsStale() {
    assertThat(progress.recordRejection(3, 1)).isFalse();
    assertThat(progress.recordRejection(4, 1)).isTrue();
    assertThat(progress.next()).isEqualTo(2);
  }

  @Test
  void aRejectionAlwaysLowersTheNextIndex() {
    assertThat(progress.recordRejection(4, 9)).isTrue();
    assertThat(progress.next()).as("never past what was refused").isEqualTo(4);
  }

  @Test
  void aPipelineWithoutProgressIsStalled() {
    replicate();
    progress.recordSent(5, 1);
    progress.heartbeatTick();
    assertThat(progress.isStalled()).isFalse();
    progress.heartbeatTick();
    assertThat(progress.isStalled()).isTrue();
  }

  @Test
  void replicationPausesDuringASnapshotTransfer() {
    progress.becomeSnapshot(9);
    assertThat(progress.isReady()).isFalse();
    assertThat(progress.recordRejection(4, 1)).isFalse();
    assertThat(progress.snapshotTick(2)).isFalse();
    assertThat(progress.snapshotTick(2)).as("the chunk is taken for lost").isTrue();
  }

  private void replicate() {
    progress.recordSent(4, 0);
    progress.recordAcknowledgment(4);
  }
}
