package dev.trimaran.events.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests startup, shutdown and the release of resources. */
class EmbeddedLifeTest {

  @TempDir Path directory;

  private static Append one() {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            "Happened",
            ContentType.JSON,
            "{}".getBytes(UTF_8),
            new byte[0],
            List.of());
    return Append.to("s-1", ExpectedRevision.ANY, List.of(event));
  }

  @Test
  void eventsSurviveARestart() throws Exception {
    for (int run = 0; run < 3; run++) {
      try (var log = EmbeddedEvents.start(directory)) {
        assertThat(log.read(Read.stream("s-1")).events()).hasSize(run);
        log.append(one());
      }
    }
  }

  /** gRPC schedules each call's deadline on the caller's thread, while it holds a monitor. */
  @Test
  @Tag("slow")
  void servesManyVirtualThreads() throws Exception {
    try (var log = EmbeddedEvents.start(directory)) {
      log.append(one());
      Callable<Integer> read = () -> log.read(Read.stream("s-1").upToDate()).events().size();
      var threads = Executors.newVirtualThreadPerTaskExecutor();
      for (int round = 0; round < 4_000; round++) {
        for (var result : threads.invokeAll(Collections.nCopies(50, read))) {
          assertThat(result.get()).isOne();
        }
      }
    }
  }

  @Test
  void rejectsADataDirectoryThatIsInUse() throws Exception {
    try (var log = EmbeddedEvents.start(directory)) {
      assertThatThrownBy(() -> EmbeddedEvents.start(directory))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("the data directory is in use");
      log.append(one());
    }
  }

  @Test
  @Tag("slow")
  void closeStopsAllThreadsAndRejectsAppends() throws Exception {
    Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
    var log = EmbeddedEvents.start(directory);
    log.append(one());
    log.close();
    assertThatThrownBy(() -> log.append(one()))
        .isInstanceOf(EventLogException.class)
        .hasMessageContaining("the event log was closed");
    assertNoThreadsBut(before);
  }

  @Test
  @Tag("slow")
  void aFailedStartLeavesNoThreadAndNoLock() throws Exception {
    Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
    try (var log = EmbeddedEvents.start(directory)) {
      log.append(one());
    }
    List<Path> files;
    try (Stream<Path> all = Files.walk(directory)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    int failures = 0;
    for (Path file : files) {
      byte[] intact = Files.readAllBytes(file);
      Files.delete(file);
      Files.createDirectory(file); // not even root can open it as a file
      try {
        EmbeddedEvents.start(directory).close();
      } catch (IOException e) {
        assertThat(e).hasMessageNotContaining("in use");
        failures++;
      }
      assertNoThreadsBut(before);
      Files.deleteIfExists(file);
      Files.write(file, intact);
    }
    assertThat(failures).isGreaterThan(1);
    try (var log = EmbeddedEvents.start(directory)) {
      assertThat(log.read(Read.stream("s-1")).events()).hasSize(1);
      assertThat(log.awaitBeyond(Long.MAX_VALUE, Duration.ZERO)).isFalse();
    }
  }

  private static void assertNoThreadsBut(Set<Thread> before) {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!before.contains(thread) && !isOfTheJvm(thread)) {
        Await.asserted(() -> assertThat(thread.isAlive()).as(thread.toString()).isFalse());
      }
    }
  }

  @Test
  void startsOnlyDaemonThreads() throws Exception {
    Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
    try (var log = EmbeddedEvents.start(directory)) {
      log.append(one());
      // An earlier test may have started Netty's global thread, which exits when it is idle.
      Await.asserted(() ->
          assertThat(Thread.getAllStackTraces().keySet())
              .filteredOn(thread -> !before.contains(thread))
              .isNotEmpty()
              .allMatch(Thread::isDaemon));
    }
  }

  /** Whether the JVM owns the thread, as it does the carriers of virtual threads. */
  private static boolean isOfTheJvm(Thread thread) {
    ThreadGroup group = thread.getThreadGroup();
    return thread.getName().startsWith("ForkJoinPool")
        || thread.getName().startsWith("VirtualThread")
        || group == null
        || group.getName().equals("system")
        || group.getName().equals("InnocuousThreadGroup");
  }
}
