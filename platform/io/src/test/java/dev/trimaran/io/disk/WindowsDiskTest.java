package dev.trimaran.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Disk.IoQueue;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.io.conformance.DiskConformance;
import dev.trimaran.simulation.windows.WindowsFileSystem;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk port keeps its contract on a file system with the rules of Windows. */
class WindowsDiskTest extends DiskConformance {

  private final WindowsFileSystem windows = new WindowsFileSystem();
  @TempDir Path temporary;
  private Path root;
  private FileDisk disk;

  @BeforeEach
  void open() throws IOException {
    root = windows.view(temporary.resolve("data/node"));
    disk = FileDisk.open(root, "test");
  }

  @AfterEach
  void closesEveryFile() {
    disk.close();
    assertThat(windows.openFiles()).isEmpty();
  }

  @Override
  protected Disk disk() {
    return disk;
  }

  @Override
  protected void await(BooleanSupplier condition) {
    Await.until("the disk operations complete", condition::getAsBoolean);
  }

  private static void succeeds(Consumer<Completion> operation) {
    CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
    operation.accept(outcome::complete);
    assertThat((Throwable) outcome.join()).isNull();
  }

  /** Writes a file and leaves it open for reading. */
  private DiskFile openWith(String path, String content) throws IOException {
    DiskFile file = disk.open(path, IoQueue.BULK);
    succeeds(done -> file.write(0, UTF_8.encode(content), done));
    assertThat(contentOf(file)).isEqualTo(content);
    return file;
  }

  private static String contentOf(DiskFile file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(100);
    file.read(0, bytes);
    return UTF_8.decode(bytes.flip()).toString();
  }

  @Test
  void theSimulationRejectsWhatWindowsRejects() throws IOException {
    openWith("target", "old");
    Path source = Files.writeString(root.resolve("source"), "new");
    Path target = root.resolve("target");
    assertThatThrownBy(() -> FileChannel.open(root)).isInstanceOf(AccessDeniedException.class);
    assertThatThrownBy(() -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE))
        .isInstanceOf(AccessDeniedException.class);
    Files.delete(target);
    assertThatThrownBy(() -> Files.writeString(target, "again"))
        .isInstanceOf(AccessDeniedException.class);
  }

  @Test
  void anOpenFileIsReplacedAndItsReaderKeepsTheOldContent() throws IOException {
    DiskFile first = openWith("wal/segment", "first");
    for (String content : List.of("second", "third")) {
      openWith("wal/new.tmp", content);
      succeeds(done -> disk.rename("wal/new.tmp", "wal/segment", IoQueue.BULK, done));
      assertThat(contentOf(disk.open("wal/segment", IoQueue.BULK))).isEqualTo(content);
    }
    assertThat(contentOf(first)).isEqualTo("first");
    assertThat(disk.list("wal")).containsExactly("segment");
  }

  @Test
  void theNameOfADeletedOpenFileIsFreeAtOnce() throws IOException {
    DiskFile old = openWith("index", "old");
    succeeds(done -> disk.delete("index", IoQueue.BULK, done));
    assertThat(disk.exists("index")).isFalse();
    assertThat(disk.list("")).isEmpty();
    openWith("index", "new");
    assertThat(contentOf(old)).isEqualTo("old");
  }

  @Test
  void aVirusScannerOnlyDelaysRenamesAndDeletions() throws IOException {
    openWith("source", "new");
    windows.hold(root.resolve("source"), 3);
    succeeds(done -> disk.rename("source", "target", IoQueue.BULK, done));
    windows.hold(root.resolve("target"), 3);
    succeeds(done -> disk.delete("target", IoQueue.BULK, done));
    assertThat(disk.list("")).isEmpty();
  }

  @Test
  void aCrashDuringAReplacementLeavesTheOldOrTheNewFile() throws IOException {
    openWith("wal/finished", "new");
    disk.close();
    Path trash = root.resolve(WindowsFileNames.TRASH_DIRECTORY);
    Files.writeString(trash.resolve(WindowsFileNames.REPLACED_PREFIX + "wal%2Ffinished"), "old");
    Files.writeString(trash.resolve(WindowsFileNames.REPLACED_PREFIX + "wal%2Finterrupted"), "old");
    Files.writeString(trash.resolve("deleted"), "old");

    disk = FileDisk.open(root, "test");

    assertThat(Files.readString(root.resolve("wal/finished"))).isEqualTo("new");
    assertThat(Files.readString(root.resolve("wal/interrupted"))).isEqualTo("old");
    assertThat(temporary.resolve("data/node/.trash")).isEmptyDirectory();
  }
}
