package dev.trimaran.events.client.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests backups, including the detection of torn, corrupt, missing and foreign files. */
class BackupTest {

  private static final long CLUSTER = 7;
  private static final long PART_BYTES = 1000;

  @TempDir private Path directory = Path.of("");

  private static ArchivedEntry entry(long index) {
    byte[] data = new byte[(int) (index * 37 % 300)];
    Arrays.fill(data, (byte) index);
    return new ArchivedEntry(index, 1 + index / 10, (int) (index % 3), data);
  }

  /** Adds entries up to the given index, and optionally marks the backup as complete. */
  private void add(long last, boolean finish) throws IOException {
    try (BackupWriter writer = Backup.open(directory).write(PART_BYTES)) {
      while (writer.lastIndex() < last) {
        long next = writer.lastIndex() + 1;
        writer.add(CLUSTER, List.of(entry(next)), new byte[] {(byte) next});
      }
      if (finish) {
        writer.finish(CLUSTER, 100 + last);
      }
    }
  }

  private long read() throws IOException {
    long last = 0;
    try (BackupReader reader = Backup.open(directory).read()) {
      for (ArchivedEntry next = reader.next(); next != null; next = reader.next()) {
        ArchivedEntry expected = entry(++last);
        assertThat(next).usingRecursiveComparison().isEqualTo(expected);
      }
    }
    return last;
  }

  @Test
  void anIncrementalBackupAddsOnlyNewEntries() throws IOException {
    assertThat(Backup.open(directory.resolve("none")).isEmpty()).isTrue();
    add(30, true);
    Backup first = Backup.open(directory);
    assertThat(first.isComplete()).isTrue();
    assertThat(first.nextPosition()).isEqualTo(130);
    assertThat(first.resume()).containsExactly(30);
    assertThat(first.parts()).isGreaterThan(2);
    add(30, true);
    assertThat(Backup.open(directory).parts()).as("nothing new").isEqualTo(first.parts());
    add(31, true);
    assertThat(Backup.open(directory).parts()).isEqualTo(first.parts() + 1);
    assertThat(read()).isEqualTo(31);
  }

  @Test
  void anInterruptedBackupIsIncompleteAndResumesAfterItsLastPart() throws IOException {
    add(30, false);
    Backup broken = Backup.open(directory);
    assertThat(broken.isComplete()).isFalse();
    assertThat(broken.lastIndex()).isBetween(10L, 29L);
    assertThat(read()).isEqualTo(broken.lastIndex());
    add(broken.lastIndex(), true);
    assertThat(Backup.open(directory).isComplete()).as("an empty part ends it").isTrue();
    add(40, true);
    assertThat(read()).isEqualTo(40);
  }

  static LongStream seeds() {
    return Seeds.range(1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void detectsFlippedBitsAndTruncatedParts(long seed) throws IOException {
    add(30, true);

    Random random = new Random(seed);
    List<Path> parts = new ArrayList<>();
    try (var files = Files.list(directory)) {
      files.filter(file -> file.toString().endsWith(".part")).sorted().forEach(parts::add);
    }
    for (int i = 0; i < 100; i++) {
      Path part = parts.get(random.nextInt(parts.size()));
      byte[] sound = Files.readAllBytes(part);
      byte[] bad = sound.clone();
      int at = random.nextInt(bad.length);
      if (i % 3 == 0) {
        bad = Arrays.copyOf(bad, at);
      } else {
        bad[at] ^= (byte) (1 << random.nextInt(8));
      }
      Files.write(part, bad);
      assertThatThrownBy(this::read)
          .as("seed %d, round %d, %s at %d", seed, i, part, at)
          .isInstanceOf(BadBackupException.class)
          .hasMessageContaining(".part");
      Files.write(part, sound);
    }
    assertThat(read()).isEqualTo(30);
  }

  @Test
  void rejectsMissingPartsAndForeignFiles() throws IOException {
    add(30, true);
    Path second = directory.resolve("0000000002.part");
    byte[] sound = Files.readAllBytes(second);
    Files.delete(second);
    assertThatThrownBy(() -> Backup.open(directory))
        .hasMessageContaining("part 0000000002.part is missing");
    Files.copy(directory.resolve("0000000001.part"), second);
    assertThatThrownBy(() -> Backup.open(directory)).isInstanceOf(BadBackupException.class);
    Files.write(second, sound);
    Files.writeString(directory.resolve("notes.txt"), "mine");
    assertThatThrownBy(() -> Backup.open(directory))
        .hasMessageContaining("it contains notes.txt, which is not part of a backup");
  }

  @Test
  void reportsAnUnsupportedFormatVersion() throws IOException {
    add(3, true);
    Path part = directory.resolve("0000000001.part");
    byte[] bytes = Files.readAllBytes(part);
    bytes[11] = 2;
    Files.write(part, bytes);
    assertThatThrownBy(() -> Backup.open(directory))
        .hasMessageContaining("format version 2, but this release reads only version 1");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void backupFilesAreReadableOnlyByTheirOwner() throws IOException {
    directory = directory.resolve("new/backup");
    add(3, false);
    Files.writeString(directory.resolve(PartWriter.TEMPORARY), "left behind, for all to read");
    add(3, true);
    assertThat(permissions(directory)).isEqualTo("rwx------");
    assertThat(permissions(directory.resolve("0000000001.part"))).isEqualTo("rw-------");
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void rejectsASecondConcurrentWriter() throws IOException {
    add(3, true);
    try (BackupWriter first = Backup.open(directory).write(PART_BYTES)) {
      assertThat(first.lastIndex()).isEqualTo(3);
      assertThatThrownBy(() -> Backup.open(directory).write(PART_BYTES))
          .isInstanceOf(BadBackupException.class);
    }
  }
}
