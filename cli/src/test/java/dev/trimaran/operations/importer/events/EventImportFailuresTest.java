package dev.trimaran.operations.importer.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.InProcessCluster;
import dev.trimaran.cli.Invocation;
import dev.trimaran.cli.RunningCommand;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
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
@Tag("slow")
@Tag("soak")
class EventImportFailuresTest {

  private static final int EVENTS = Soak.size(20_000, 100_000);

  private final InProcessCluster source;
  private final InProcessCluster target;
  private final String command;
  private long written;

  EventImportFailuresTest(@TempDir Path directory) throws IOException {
    source = InProcessCluster.eventStore(directory, 1);
    target = InProcessCluster.eventStore(directory, 3);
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

  private void awaitImported(long events) {
    Await.that("the target has more than " + events + " events")
        .atMost(Duration.ofMinutes(2))
        .until(() -> target.parts().reader().awaitBeyond(events, Duration.ofMinutes(2)));
  }

  /** Lists a store's events without the importer's code. */
  private static List<String> events(InProcessCluster store) throws IOException {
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

  private void checkEqual(Invocation run) throws IOException {
    assertThat(run.success()).contains("the source and the target are equal");
    target.attempt("stream append last-1 Made {}").success();
    awaitImported(written);
    assertThat(events(target).equals(events(source)))
        .as("both sides have the same events")
        .isTrue();
  }

  @Test
  void followsWritesThroughAFailover() throws IOException {
    source.attempt("sub create order-1 mail --from 7").success();
    var stopped = new AtomicBoolean();
    var writer =
        CompletableFuture.runAsync(
            () -> {
              while (!stopped.get()) {
                write(5);
                Await.pause(Duration.ofMillis(Soak.size(2, 0)));
              }
            },
            Thread::startVirtualThread);
    var run = new RunningCommand(command + " --follow --endpoints " + target.addresses());
    try {
      awaitImported(EVENTS / 4);
      target.stopLeader();
      awaitImported(source.parts().reader().nextPosition() + 2_000);
    } finally {
      stopped.set(true);
      writer.join();
      run.cutOver();
    }
    checkEqual(run.result());
    assertThat(target.attempt("sub list").success()).contains("mail");
  }

  @Test
  void resumesAfterSigkill() throws IOException, InterruptedException {
    long sourceEnd = source.parts().reader().nextPosition();
    Process process =
        Invocation.inChildJvm(command + " --endpoints " + target.addresses(), "64m").start();
    try {
      awaitImported(EVENTS / Soak.size(5, 2));
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(target.parts().reader().nextPosition()).isLessThan(EVENTS);

    Invocation resumed = target.attempt(command);
    assertThat(resumed.err()).contains("resuming after");
    checkEqual(resumed);
    assertThat(source.parts().reader().nextPosition()).isEqualTo(sourceEnd);
  }
}
