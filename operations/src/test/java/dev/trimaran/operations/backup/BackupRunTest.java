package dev.trimaran.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.operations.format.BackupManifest.Store;
import org.junit.jupiter.api.Test;

class BackupRunTest {

  @Test
  void aForeignWipedOrRecoveredStoreDoesNotReplaceTheBackup() {
    Store previous = new Store(7, 5000);

    assertThat(BackupRun.continues(previous, previous)).isTrue();
    assertThat(BackupRun.continues(previous, new Store(7, 90_000_000))).isTrue();
    assertThat(BackupRun.continues(previous, new Store(8, 6000))).isFalse();
    assertThat(BackupRun.continues(previous, new Store(7, 1))).isFalse();
    assertThat(BackupRun.continues(previous, new Store(7, 1_000_000_001))).isFalse();
  }
}
