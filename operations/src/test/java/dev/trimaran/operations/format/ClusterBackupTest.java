package dev.trimaran.operations.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.client.archive.ArchivedEntry;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.archive.BadBackupException;
import dev.trimaran.operations.format.BackupManifest.Contents;
import dev.trimaran.operations.format.BackupManifest.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterBackupTest {

  @TempDir private Path directory = Path.of("");

  /** Writes all files of a backup with {@code events} events, except for the manifest. */
  private static Contents write(ClusterBackupWriter writer, long events) throws IOException {
    Files.writeString(writer.cacheFile(), "cache " + events);
    Files.writeString(writer.storeFile(), "store " + events);
    try (BackupWriter log = Backup.open(writer.eventLog()).write(1)) {
      while (log.lastIndex() < events) {
        log.add(
            7, List.of(new ArchivedEntry(log.lastIndex() + 1, 1, 1, new byte[50])), new byte[1]);
      }
      log.finish(7, events);
    }
    return new Contents(Optional.of(1L), Optional.of(new Store(-7, events)), Optional.of(events));
  }

  private ClusterBackup backUp(long events) throws IOException {
    try (ClusterBackupWriter writer = ClusterBackupWriter.open(directory)) {
      return writer.finish(Instant.EPOCH, write(writer, events), _ -> {});
    }
  }

  private void assertValid(long events) throws IOException {
    ClusterBackup backup = ClusterBackup.open(directory);
    backup.verify(_ -> {});
    assertThat(backup.store().orElseThrow()).hasContent("store " + events);
    assertThat(backup.cache().orElseThrow()).hasContent("cache " + events);
    assertThat(backup.events().isComplete()).isTrue();
    assertThat(backup.events().nextPosition()).isEqualTo(events);
  }

  private ClusterBackup backUpOnlyEvents(long events) throws IOException {
    try (ClusterBackupWriter writer = ClusterBackupWriter.open(directory)) {
      var copied =
          new Contents(Optional.empty(), Optional.empty(), write(writer, events).eventPosition());
      return writer.finish(Instant.ofEpochSecond(99), copied, _ -> {});
    }
  }

  @Test
  void aSystemThatWasNotCopiedKeepsItsPreviousFileUnlessThatIsCorrupt() throws IOException {
    backUp(1);
    ClusterBackup backup = backUpOnlyEvents(2);
    ClusterBackup.open(directory).verify(_ -> {});
    assertThat(backup.cache().orElseThrow()).hasContent("cache 1");
    assertThat(backup.store().orElseThrow()).hasContent("store 1");
    assertThat(backup.events().nextPosition()).isEqualTo(2);
    assertThat(backup.manifest().started()).isEqualTo(Instant.EPOCH);

    Files.writeString(backup.store().orElseThrow(), "store ?");
    assertThatThrownBy(() -> backUpOnlyEvents(3)).hasMessageContaining("corrupt");
  }

  @Test
  void aFailedOrKilledBackupLeavesThePreviousOneValid() throws IOException {
    BackupManifest first = backUp(1).manifest();
    try (ClusterBackupWriter failing = ClusterBackupWriter.open(directory)) {
      write(failing, 2);
      assertValid(1); // A kill at this point would leave exactly these files.
    }
    assertThat(directory.resolve("store-2.db")).doesNotExist();
    assertThat(ClusterBackup.open(directory).manifest()).isEqualTo(first);

    Files.writeString(directory.resolve("store-2.db"), "left by a killed backup");
    Files.writeString(directory.resolve("manifest.new"), "left by a killed backup");
    backUp(3);

    assertValid(3);
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder(
            "manifest", "store-2.db", "cache-2.rdb", "event-log", "backup.lock");
  }

  @Test
  void everyMissingTruncatedOrCorruptFileIsNamed() throws IOException {
    backUp(1);
    for (String name :
        List.of("manifest", "store-1.db", "cache-1.rdb", "event-log/0000000002.part")) {
      Path file = directory.resolve(name);
      byte[] intact = Files.readAllBytes(file);
      byte[] corrupt = intact.clone();
      corrupt[corrupt.length / 2] ^= 1;
      for (byte[] damaged :
          List.of(corrupt, Arrays.copyOf(intact, intact.length - 1), new byte[0])) {
        Files.write(file, damaged);
        assertRejected(name);
      }
      Files.delete(file);
      assertRejected(name);
      Files.write(file, intact);
    }
    assertValid(1);
  }

  private void assertRejected(String name) {
    assertThatThrownBy(() -> ClusterBackup.open(directory).verify(_ -> {}))
        .isInstanceOf(BadBackupException.class)
        .hasMessageContaining(Path.of(name).toString());
  }

  @Test
  void aCorruptOlderPartDoesNotGetANewChecksum() throws IOException {
    backUp(1);
    Path part = directory.resolve("event-log/0000000001.part");
    byte[] bytes = Files.readAllBytes(part);
    bytes[88] ^= 1; // In the data of the first entry, which opening the backup does not read.
    Files.write(part, bytes);

    assertThatThrownBy(() -> backUp(2)).hasMessageContaining("0000000001.part: damaged");
  }

  @Test
  void snapshotsOfOtherJobsAreNeverDeleted() throws IOException {
    Path unrelated = Files.writeString(directory.resolve("store-1.db"), "another job's");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> backUp(1)).hasMessageContaining("contains store-1.db");
    }
    assertThat(unrelated).hasContent("another job's");
    Files.delete(unrelated);
    backUp(1);

    Path dated = Files.createFile(directory.resolve("store-20260301.db"));
    assertThatThrownBy(() -> backUp(2)).hasMessageContaining("contains store-20260301.db");
    assertThat(dated).exists();
    assertValid(1);
  }

  @Test
  void aDirectoryThatIsInUseOrHasOtherFilesIsRejected() throws IOException {
    try (var _ = ClusterBackupWriter.open(directory)) {
      assertThatThrownBy(() -> backUp(1)).hasMessageContaining("another backup is writing");
    }
    Files.writeString(directory.resolve("notes.txt"), "");
    assertThatThrownBy(() -> backUp(1)).hasMessageContaining("contains notes.txt");
  }
}
