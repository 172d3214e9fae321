package dev.trimaran.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Disk.IoQueue;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.io.Threads;
import dev.trimaran.io.loop.ThreadLoops;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {

  @TempDir Path directory;
  private final List<String> done = Collections.synchronizedList(new ArrayList<>());

  private void note(String label, boolean failed) {
    done.add(failed ? label + " failed" : label);
  }

  @Test
  void aDataDirectoryCannotBeOpenedTwice() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    assertThatThrownBy(() -> FileDisk.open(directory, "two"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the data directory is in use: " + directory);
    disk.close();
    FileDisk.open(directory, "two").close();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void knowsWhichBytesTheOperatingSystemHasCached() throws IOException {
    long hole = 64 << 20;
    try (var sparse = new RandomAccessFile(directory.resolve("file").toFile(), "rw")) {
      sparse.seek(2 * hole);
      sparse.write(new byte[100]);
    }
    try (FileDisk disk = FileDisk.open(directory, "one")) {
      DiskFile file = disk.open("file", IoQueue.BULK);

      assertThat(file.isCached(2 * hole + 1, 10_000)).isTrue();
      assertThat(file.isCached(hole, 100)).isFalse();
      assertThat(file.isCached(3 * hole, 100)).isFalse();
    }
  }

  /** Tries to lock a directory. Runs in a separate process. */
  static final class Rival {
    public static void main(String[] directory) throws IOException {
      DirectoryLock.acquire(Path.of(directory[0])).close();
    }
  }

  private boolean isFreeForOthers() throws Exception {
    List<String> command = new ArrayList<>(ChildJvm.java(Rival.class.getName(), "32m"));
    command.add(directory.toString());
    return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }

  /** A process loses its lock when it closes another channel to the locked file. */
  @Test
  void aRejectedOpenDoesNotReleaseTheDirectoryLock() throws Exception {
    FileDisk disk = FileDisk.open(directory, "one");
    assertThatThrownBy(() -> FileDisk.open(directory, "two")).isInstanceOf(IOException.class);
    assertThat(isFreeForOthers()).isFalse();
    disk.close();
    assertThat(isFreeForOthers()).isTrue();
  }

  /** One of several Raft groups on a disk may fail while its thread has pending disk operations. */
  @Test
  void aFailedLoopDoesNotStallTheSharedIoQueue() throws Exception {
    FileDisk disk = FileDisk.open(directory, "one");
    disk.runLogInline(true);
    DiskFile own = disk.open("own", IoQueue.LOG);
    DiskFile other = disk.open("other", IoQueue.LOG);
    var stopped = new CountDownLatch(1);
    new ThreadLoops("test")
        .start(
            "raft",
            nowNanos -> {
              throw new IllegalStateException("a bug");
            },
            cause -> {
              own.close();
              stopped.countDown();
            });
    stopped.await();
    var written = new CountDownLatch(1);
    other.write(0, ByteBuffer.allocate(8), failure -> written.countDown());
    written.await();
    disk.close();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void createsDirectoriesWithOwnerOnlyPermissions() throws IOException {
    Path data = directory.resolve("deep/data");
    FileDisk disk = FileDisk.open(data, "one");
    disk.open("log/1", IoQueue.LOG).close();
    disk.close();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
        .isEqualTo("rwx------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("log"))))
        .isEqualTo("rwx------");
  }

  @Test
  void rejectsARegularFileAsTheDataDirectory() throws IOException {
    Path data = Files.createFile(directory.resolve("data"));
    assertThatThrownBy(() -> FileDisk.open(data, "one")).isInstanceOf(IOException.class);
  }

  /** Uses Linux's {@code /dev/full}. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void distinguishesAFullDiskFromOtherIoErrors() throws IOException {
    Files.createSymbolicLink(directory.resolve("full"), Path.of("/dev/full"));
    List<IOException> failures = Collections.synchronizedList(new ArrayList<>());
    FileDisk disk = FileDisk.open(directory, "one");
    DiskFile file = disk.open("full", IoQueue.LOG);
    file.write(
        0, ByteBuffer.allocate(10), failure -> failures.add(Objects.requireNonNull(failure)));
    disk.syncDirectory("", IoQueue.LOG, failure -> {}); // the next write is a batch of its own
    file.writeZeros(0, 10, failure -> failures.add(Objects.requireNonNull(failure)));
    disk.close();
    assertThat(failures).hasSize(2).hasOnlyElementsOfType(DiskFullException.class);
    var fault = new IOException("Input/output error");
    assertThat(DiskFullCheck.classify(fault, "full", directory, 10)).isSameAs(fault);
  }

  @Test
  void closeCompletesPendingOperationsAndRejectsNewOperations() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    DiskFile file = disk.open("file", IoQueue.LOG);
    for (int i = 0; i < 100; i++) {
      file.write(i, ByteBuffer.wrap(new byte[] {(byte) i}), failure -> note("w", failure != null));
    }
    disk.close();
    assertThat(done).hasSize(100).containsOnly("w");
    assertThat(Files.size(directory.resolve("file"))).isEqualTo(100);
    disk.delete("file", IoQueue.LOG, failure -> note("late", failure != null));
    assertThat(done.getLast()).isEqualTo("late failed");
  }

  @Test
  void anInterruptedReadDoesNotAffectLaterOperations() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    DiskFile file = disk.open("file", IoQueue.LOG);
    file.write(0, ByteBuffer.allocate(8), failure -> note("before", failure != null));
    Await.until("the disk operations complete", () -> done.size() == 1);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> file.read(0, ByteBuffer.allocate(8)))
        .isInstanceOf(ClosedByInterruptException.class);
    assertThat(Thread.interrupted()).isTrue();
    file.write(8, ByteBuffer.allocate(8), failure -> note("after", failure != null));
    file.sync(failure -> note("sync", failure != null));
    Await.until("the disk operations complete", () -> done.size() == 3);
    assertThat(done).containsExactly("before", "after", "sync");
    assertThat(file.read(0, ByteBuffer.allocate(99))).isEqualTo(16);
    disk.close();
  }

  /** A closed channel simulates a failing device. */
  @Test
  void afterAFailureEveryOperationOfThatFileFails() throws IOException {
    Path broken = Files.createFile(directory.resolve("broken"));
    FileChannel channel = FileChannel.open(broken, StandardOpenOption.WRITE);
    IoQueueThread queue = new IoQueueThread("lane");
    OpenFile file = new OpenFile("broken", broken, queue, channel, _ -> {});
    Path other = Files.createFile(directory.resolve("sound"));
    FileChannel otherChannel = FileChannel.open(other, StandardOpenOption.WRITE);
    OpenFile sound = new OpenFile("sound", other, queue, otherChannel, _ -> {});
    channel.close();
    List<String> reasons = Collections.synchronizedList(new ArrayList<>());
    ArrayDeque<Operation> first = new ArrayDeque<>();
    first.add(
        new Operation.Write(
            file, 0, ByteBuffer.allocate(1), failure -> note("write", failure != null)));
    first.add(new Operation.Sync(file, failure -> note("sync", failure != null)));
    first.add(new Operation.Sync(sound, failure -> note("other", failure != null)));
    first.add(new Operation.Sync(file, failure -> reasons.add(String.valueOf(failure))));
    first.add(new Operation.Truncate(file, 0, failure -> note("truncate", failure != null)));
    try (otherChannel) {
      new BatchRunner().run(first);
    }
    assertThat(done).containsExactly("write failed", "sync failed", "other", "truncate failed");
    assertThat(reasons).singleElement().asString().contains("an earlier operation on this file");
  }

  @Test
  void aLoopSyncsOnItsOwnThreadOnlyIfInlineIoIsEnabled() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    DiskFile file = disk.open("file", IoQueue.LOG);
    disk.runLogInline(true);
    assertThat(threadOfASyncBy("first", file)).isEqualTo("loops-first");
    disk.runLogInline(false);
    assertThat(threadOfASyncBy("second", file)).isEqualTo("one-disk-log");
    disk.close();
    assertThat(Files.size(directory.resolve("file"))).isEqualTo(8);
  }

  @Test
  void aDeferredWriteCompletesEvenIfItsLoopFails() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    DiskFile file = disk.open("file", IoQueue.LOG);
    disk.runLogInline(true);
    Poller failing =
        now -> {
          file.write(0, ByteBuffer.allocate(8), failure -> note("of the loop", failure != null));
          throw new IllegalStateException("on purpose");
        };
    new ThreadLoops("loops").start("failing", failing, cause -> {});
    Await.until("the disk operations complete", () -> done.size() == 1);
    file.write(8, ByteBuffer.allocate(8), failure -> note("of another", failure != null));
    Await.until("the disk operations complete", () -> done.size() == 2);
    disk.close();
    assertThat(done).containsExactly("of the loop", "of another");
  }

  /** A short poller that writes once, and records the threads that poll it. */
  private final class Writing implements Poller {

    private final DiskFile file;
    private final Runnable whenDurable;
    private volatile Loops.@Nullable Loop loop;
    private boolean begun;
    private boolean durable;

    Writing(DiskFile file, Runnable whenDurable) {
      this.file = file;
      this.whenDurable = whenDurable;
    }

    @Override
    public long poll(long nowNanos) {
      note(Thread.currentThread().getName(), false);
      if (durable) {
        whenDurable.run();
      } else if (loop != null && !begun) {
        begun = true;
        file.write(0, ByteBuffer.allocate(8), failure -> {});
        file.sync(this::synced);
      }
      return Poller.IDLE;
    }

    private void synced(@Nullable IOException failure) {
      Await.until("the loop is parked", () -> Threads.isParked("loops-raft"));
      durable = true;
      Objects.requireNonNull(loop).wake();
    }

    @Override
    public boolean isShort() {
      return true;
    }
  }

  /** The inline poll may even close the disk. */
  @Test
  void theIoThreadPollsAWokenLoopInline() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    var writing =
        new Writing(
            disk.open("file", IoQueue.LOG),
            () -> {
              disk.close();
              note("closed", false);
            });
    Loops.Loop loop = new ThreadLoops("loops").start("raft", writing, cause -> {});
    writing.loop = loop;
    loop.wake();
    Await.until("the disk is closed", () -> done.contains("closed"));
    loop.stop();
    assertThat(done).endsWith("one-disk-log", "closed");
  }

  /** The second sync of a batch completes only after the loop woken by the first was polled. */
  @Test
  void aLoopDoesNotWaitForTheRestOfABatch() throws IOException {
    FileDisk disk = FileDisk.open(directory, "one");
    DiskFile first = disk.open("first", IoQueue.LOG);
    DiskFile second = disk.open("second", IoQueue.LOG);
    var polls = new AtomicInteger();
    Poller counting =
        new Poller() {
          @Override
          public long poll(long nowNanos) {
            polls.incrementAndGet();
            return IDLE;
          }

          @Override
          public boolean isShort() {
            return true;
          }
        };
    Loops.Loop loop = new ThreadLoops("loops").start("raft", counting, cause -> {});
    Await.until("the loop is parked", () -> Threads.isParked("loops-raft"));
    var submitted = new CountDownLatch(1);
    first.sync(failure -> Await.until("all syncs are submitted", () -> submitted.getCount() == 0));
    second.sync(failure -> loop.wake());
    first.sync(failure -> {
      Await.until("the next poll", () -> polls.get() == 2);
      note("polled during the batch", failure != null);
    });
    submitted.countDown();
    disk.close();
    loop.stop();
    assertThat(polls).hasValue(2);
    assertThat(done).containsExactly("polled during the batch");
  }

  /** Returns the name of the thread that completes a loop's write and sync. */
  private static String threadOfASyncBy(String name, DiskFile file) {
    var threads = new ConcurrentLinkedQueue<String>();
    var begun = new AtomicBoolean();
    Poller writing =
        now -> {
          if (!begun.getAndSet(true)) {
            file.write(0, ByteBuffer.allocate(8), failure -> {});
            file.sync(failure -> threads.add(Thread.currentThread().getName()));
          }
          return Poller.IDLE;
        };
    Loops.Loop loop = new ThreadLoops("loops").start(name, writing, cause -> {});
    Await.until("the disk operations complete", () -> !threads.isEmpty());
    loop.stop();
    return threads.element();
  }
}
