package dev.trimaran.cli.migration.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a second Trimaran into three nodes, under writes and with failures. */
@Tag("long")
class EventImportFailuresTest {

  private static final int EVENTS = 100_000;

  private final TestStore source;
  private final TestStore target;
  private final String command;
  private long written;

  EventImportFailuresTest(@TempDir Path directory) throws IOException {
    source = new TestStore(directory.resolve("source"), 1);
    target = new TestStore(directory.resolve("target"), 3);
    command = "import kurrentdb://" + source.addresses() + "?tls=false";
    while (written < EVENTS) {
      write(500);
    }
  }

  @AfterEach
  void stop() {
    source.close();
    target.close();
  }

  private void write(int count) {
    List<StreamAppend> writes = new ArrayList<>();
    for (int i = 0; i < count; i++, written++) {
      var event =
          new ProposedEvent(
              new EventId(1, written),
              "Placed",
              ContentType.BINARY,
              new byte[100],
              new byte[0],
              List.of());
      writes.add(new StreamAppend("order-" + written % 997, ExpectedRevision.ANY, List.of(event)));
    }
    source.parts().writer().write(new EventCommand.Append(written, writes, null)).join();
  }

  private void awaitImported(long events) throws IOException, InterruptedException {
    assertThat(target.parts().reader().awaitBeyond(events, Duration.ofMinutes(2))).isTrue();
  }

  /** Lists a store's events without the importer's code. */
  private static List<String> events(TestStore store) throws IOException {
    List<String> events = new ArrayList<>();
    var reader = store.parts().reader();
    for (long from = 0; from < reader.nextPosition(); ) {
      var page = reader.readAll(from, Direction.FORWARDS, 4096, 1 << 20);
      for (RecordedEvent event : page.events()) {
        if (event.stream().startsWith("order-")) {
          events.add(
              event.revision()
                  + "@"
                  + event.stream()
                  + " "
                  + event.created()
                  + " "
                  + event.event().id());
        }
      }
      from = page.next();
    }
    return events;
  }

  private void checkEqual(CliRun run) throws IOException, InterruptedException {
    assertThat(run.success()).contains("the source and the target are equal");
    CliRun.of(target, "stream append last-1 Made {}").success();
    awaitImported(written);
    assertThat(events(target).equals(events(source)))
        .as("both sides have the same events")
        .isTrue();
  }

  @Test
  void followsWritesThroughAFailover() throws IOException, InterruptedException {
    CliRun.of(source, "sub create order-1 mail --from 7").success();
    var stopped = new AtomicBoolean();
    var writer =
        CompletableFuture.runAsync(
            () -> {
              while (!stopped.get()) {
                write(5);
              }
            },
            Thread::startVirtualThread);
    try (var keyboard = new PipedOutputStream();
        var in = new PipedInputStream(keyboard)) {
      var run =
          CompletableFuture.supplyAsync(
              () -> CliRun.of(target, command + " --follow", in), Thread::startVirtualThread);
      try {
        awaitImported(EVENTS / 4);
        target.stopLeader();
        awaitImported(source.parts().reader().nextPosition() + 2_000);
      } finally {
        stopped.set(true);
        writer.join();
        keyboard.write('\n');
      }
      checkEqual(run.join());
    }
    assertThat(CliRun.of(target, "sub list").success()).contains("mail");
  }

  @Test
  void resumesAfterSigkill() throws IOException, InterruptedException {
    long sourceEnd = source.parts().reader().nextPosition();
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> line =
        new ArrayList<>(List.of(java, "-Xmx64m", "-cp", classPath, "dev.trimaran.cli.Main"));
    line.addAll(List.of((command + " --endpoints " + target.addresses()).split(" ")));
    Process process = new ProcessBuilder(line).start();
    try {
      awaitImported(EVENTS / 2);
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(target.parts().reader().nextPosition()).isLessThan(EVENTS);

    CliRun resumed = CliRun.of(target, command);
    assertThat(resumed.err()).contains("resuming after");
    checkEqual(resumed);
    assertThat(source.parts().reader().nextPosition()).isEqualTo(sourceEnd);
  }
}
