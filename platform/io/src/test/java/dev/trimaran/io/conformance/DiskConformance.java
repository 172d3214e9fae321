package dev.trimaran.io.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Disk.IoQueue;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Conformance tests for a {@link Disk}. */
public abstract class DiskConformance {

  /**
   * The labels of the completed operations, in completion order. A label ends with "failed" if its
   * operation failed.
   */
  private final List<String> done = new ArrayList<>();

  /**
   * Returns the disk under test, which must start empty and be the same instance throughout a test.
   */
  protected abstract Disk disk();

  /** Waits until {@code condition} is true, and fails the test on a timeout. */
  protected abstract void await(BooleanSupplier condition);

  private Completion recordAs(String label) {
    return failure -> recordOutcome(failure == null ? label : label + " failed");
  }

  private synchronized void recordOutcome(String outcome) {
    done.add(outcome);
  }

  private synchronized List<String> outcomes() {
    return List.copyOf(done);
  }

  private void awaitDone(int count) {
    await(() -> outcomes().size() >= count);
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  private static String content(DiskFile file) throws IOException {
    ByteBuffer into = ByteBuffer.allocate((int) file.size() + 10);
    int count = file.read(0, into);
    assertThat(count).isEqualTo(into.position());
    return UTF_8.decode(into.flip()).toString();
  }

  private DiskFile writeAndSync(String path, String text) throws IOException {
    DiskFile file = disk().open(path, IoQueue.LOG);
    int before = outcomes().size();
    file.write(0, bytes(text), recordAs("write"));
    file.sync(recordAs("sync"));
    awaitDone(before + 2);
    return file;
  }

  @Test
  void readsWhatWasWritten() throws IOException {
    DiskFile file = writeAndSync("a/b/file", "hello");
    assertThat(content(file)).isEqualTo("hello");
    assertThat(file.size()).isEqualTo(5);
    assertThat(file.path()).isEqualTo("a/b/file");
    assertThat(content(disk().open("a/b/file", IoQueue.BULK))).isEqualTo("hello");
  }

  @Test
  void readsNothingAtOrPastTheEnd() throws IOException {
    DiskFile file = writeAndSync("file", "hello");
    assertThat(file.read(5, ByteBuffer.allocate(4))).isZero();
    assertThat(file.read(500, ByteBuffer.allocate(4))).isZero();
    assertThat(file.read(3, ByteBuffer.allocate(4))).isEqualTo(2);
  }

  @Test
  void completesInTheOrderOfSubmission() throws IOException {
    DiskFile one = disk().open("one", IoQueue.LOG);
    DiskFile two = disk().open("two", IoQueue.LOG);
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      DiskFile file = i % 7 == 0 ? two : one;
      file.write(i * 2L, bytes(String.format(Locale.ROOT, "%02d", i)), recordAs("write " + i));
      expected.add("write " + i);
      if (i % 3 == 0) {
        file.sync(recordAs("sync " + i));
        expected.add("sync " + i);
      }
    }
    awaitDone(expected.size());
    assertThat(outcomes()).isEqualTo(expected);
    assertThat(content(one)).contains("010203040506").endsWith("4748");
  }

  @Test
  void aWriteDoesNotChangeTheBufferPosition() throws IOException {
    DiskFile file = disk().open("file", IoQueue.LOG);
    ByteBuffer data = bytes("xhellox").position(1).limit(6);
    file.write(0, data, recordAs("write"));
    awaitDone(1);
    assertThat(data.position()).isEqualTo(1);
    assertThat(content(file)).isEqualTo("hello");
  }

  @Test
  void writesPastTheEndLeaveZeros() throws IOException {
    DiskFile file = disk().open("file", IoQueue.LOG);
    file.write(3, bytes("x"), recordAs("write"));
    awaitDone(1);
    assertThat(content(file)).isEqualTo("\0\0\0x");
  }

  @Test
  void writeZerosOverwritesDataAndExtendsTheFile() throws IOException {
    DiskFile file = disk().open("file", IoQueue.LOG);
    file.write(0, bytes("abcd"), recordAs("write"));
    file.writeZeros(1, 20_000, recordAs("zeros"));
    file.write(2, bytes("x"), recordAs("write"));
    awaitDone(3);
    assertThat(outcomes()).containsExactly("write", "zeros", "write");
    assertThat(content(file)).isEqualTo("a\0x" + "\0".repeat(19_998));
  }

  @Test
  void rewritingARangePreservesItsContent() throws IOException {
    byte[] large = new byte[700_001];
    for (int i = 0; i < large.length; i++) {
      large[i] = (byte) (i * 31 + i / 1000);
    }
    DiskFile file = disk().open("file", IoQueue.LOG);
    file.write(0, ByteBuffer.wrap(large), recordAs("write"));
    awaitDone(1);
    file.writeAgain(3, large.length - 3, recordAs("again"));
    file.writeAgain(5, 0, recordAs("nothing"));
    file.close();
    awaitDone(3);
    assertThat(outcomes()).containsExactly("write", "again", "nothing");
    ByteBuffer into = ByteBuffer.allocate(large.length + 1);
    assertThat(disk().open("file", IoQueue.LOG).read(0, into)).isEqualTo(large.length);
    assertThat(Arrays.copyOf(into.array(), large.length)).isEqualTo(large);
  }

  @Test
  void laterWritesReplaceEarlierOnes() throws IOException {
    DiskFile file = disk().open("file", IoQueue.LOG);
    file.write(0, bytes("aaaa"), recordAs("1"));
    file.write(1, bytes("bb"), recordAs("2"));
    file.write(4, bytes("c"), recordAs("3"));
    file.write(0, bytes("d"), recordAs("4"));
    awaitDone(4);
    assertThat(content(file)).isEqualTo("dbbac");
  }

  @Test
  void largeWritesAreStoredCompletely() throws IOException {
    byte[] large = new byte[3_000_001];
    for (int i = 0; i < large.length; i++) {
      large[i] = (byte) (i * 31 + i / 1000);
    }
    DiskFile file = disk().open("file", IoQueue.BULK);
    file.write(0, ByteBuffer.wrap(large), recordAs("write"));
    file.write(large.length, ByteBuffer.wrap(large), recordAs("write"));
    awaitDone(2);
    ByteBuffer into = ByteBuffer.allocate(large.length);
    assertThat(file.read(large.length, into)).isEqualTo(large.length);
    assertThat(into.array()).isEqualTo(large);
  }

  @Test
  void truncatesAndGrowsWithZeros() throws IOException {
    DiskFile file = writeAndSync("file", "hello world");
    file.truncate(5, recordAs("truncate"));
    file.truncate(7, recordAs("grow"));
    awaitDone(4);
    assertThat(content(file)).isEqualTo("hello\0\0");
  }

  @Test
  void listsFilesOfOneDirectorySorted() throws IOException {
    writeAndSync("log/2", "x");
    writeAndSync("log/10", "x");
    writeAndSync("log/deeper/3", "x");
    writeAndSync("top", "x");
    assertThat(disk().list("log")).containsExactly("10", "2");
    assertThat(disk().list("")).containsExactly("top");
    assertThat(disk().list("absent")).isEmpty();
  }

  @Test
  void renamesOverAnExistingFile() throws IOException {
    writeAndSync("new", "new");
    writeAndSync("old", "old");
    disk().rename("new", "old", IoQueue.LOG, recordAs("rename"));
    disk().syncDirectory("", IoQueue.LOG, recordAs("directory"));
    awaitDone(6);
    assertThat(outcomes()).endsWith("rename", "directory");
    assertThat(disk().exists("new")).isFalse();
    assertThat(content(disk().open("old", IoQueue.LOG))).isEqualTo("new");
  }

  @Test
  void renamingAnAbsentFileFails() {
    disk().rename("absent", "other", IoQueue.LOG, recordAs("rename"));
    awaitDone(1);
    assertThat(outcomes()).containsExactly("rename failed");
  }

  @Test
  void deleteIsIdempotent() throws IOException {
    writeAndSync("file", "x");
    assertThat(disk().exists("file")).isTrue();
    disk().delete("file", IoQueue.BULK, recordAs("delete"));
    disk().delete("file", IoQueue.BULK, recordAs("again"));
    awaitDone(4);
    assertThat(outcomes()).endsWith("delete", "again");
    assertThat(disk().exists("file")).isFalse();
  }

  @Test
  void aClosedFileRejectsOperations() throws IOException {
    DiskFile file = disk().open("file", IoQueue.LOG);
    file.write(0, bytes("before"), recordAs("before"));
    file.close();
    file.write(0, bytes("after"), recordAs("after"));
    file.sync(recordAs("sync"));
    awaitDone(3);
    assertThat(outcomes()).containsExactlyInAnyOrder("before", "after failed", "sync failed");
    assertThatThrownBy(() -> file.read(0, ByteBuffer.allocate(1))).isInstanceOf(IOException.class);
    assertThat(content(disk().open("file", IoQueue.LOG))).isEqualTo("before");
  }

  @Test
  void rejectsPathsOutsideTheDataDirectory() {
    for (String path : List.of("../x", "a/../../x", "/etc/passwd", "a/..", "")) {
      assertThatThrownBy(() -> openFile(path))
          .as(path)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  private @Nullable DiskFile openFile(String path) throws IOException {
    return disk().open(path, IoQueue.LOG);
  }

  @Test
  void reportsUsableBytes() throws IOException {
    assertThat(disk().usableBytes()).isPositive();
  }
}
