package dev.trimaran.io.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts with more blocked reads of virtual threads than may run at the same time. */
final class ReadPoolTest {

  private static final int POOL_THREADS = 16;
  private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

  private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
  private final Set<Thread> reading = ConcurrentHashMap.newKeySet();
  private final List<FutureTask<Boolean>> blocked = new ArrayList<>();

  /** Starts a task on a virtual thread, and returns when it waits or has ended. */
  private static <T> FutureTask<T> start(Callable<T> task) {
    var future = new FutureTask<>(task);
    Thread thread = Thread.startVirtualThread(future);
    Await.until("a wait", () -> future.isDone() || thread.getState() == Thread.State.WAITING);
    return future;
  }

  @BeforeEach
  void blockReads() {
    for (int i = 0; i < POOL_THREADS + CARRIERS; i++) {
      blocked.add(
          start(() -> ReadPool.call(() -> reading.add(Thread.currentThread()) && resumed.join())));
    }
    Await.until("all reads", () -> reading.size() >= POOL_THREADS + CARRIERS / 2);
  }

  @AfterEach
  void resume() throws Exception {
    resumed.complete(true);
    for (FutureTask<Boolean> read : blocked) {
      read.get();
    }
  }

  @Test
  void readsOccupyAtMostHalfOfTheCarriersAndABoundedNumberOfOtherThreads() {
    assertThat(reading).filteredOn(Thread::isVirtual).hasSize(CARRIERS / 2);
    assertThat(reading).filteredOn(thread -> !thread.isVirtual()).hasSize(POOL_THREADS);
  }

  @Test
  void aVirtualThreadAccessesFilesThroughThePool(@TempDir Path directory) throws Exception {
    Files.write(directory.resolve("file"), new byte[] {1, 2, 3});
    try (FileDisk disk = FileDisk.open(directory, "test")) {
      DiskFile file = disk.open("file", Disk.IoQueue.BULK);
      FutureTask<Integer> read = start(() -> file.read(1, ByteBuffer.allocate(8)));
      FutureTask<Boolean> exists = start(() -> disk.exists("file"));
      assertThat(read).isNotDone();
      assertThat(exists).isNotDone();

      resumed.complete(true);
      assertThat(read.get()).isEqualTo(2);
      assertThat(exists.get()).isTrue();
    }
  }

  @Test
  void theCallerGetsTheOriginalExceptionAndKeepsItsInterrupt() {
    var failure = new IOException("bad sector");
    FutureTask<Boolean> read =
        start(() -> {
          Thread.currentThread().interrupt();
          try {
            return ReadPool.call(() -> {
              throw failure;
            });
          } catch (IOException e) {
            return e == failure && Thread.interrupted();
          }
        });

    resumed.complete(true);
    assertThat(read).succeedsWithin(Await.TIMEOUT).isEqualTo(true);
  }
}
