package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade, under load, of an event store that release 0.6.0 has filled. */
@Tag("older-releases")
@Timeout(600)
class FullStoreUpgradeIT {

  private static final String HEAP = "128m";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean isLoaded = true;
  private int streams;

  @Test
  void acceptsNewStreamsOnlyAfterTheLastMemberIsUpgraded() throws Exception {
    Program earlier = TestProgram.release("0.6.0", HEAP);
    var spec = new ClusterSpec(earlier, Set.of(Role.EVENTS), 3, 1, false, Await.TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, directory)) {
      for (String endpoint : cluster.eventEndpoints()) {
        channels.add(Grpc.newChannelBuilder(endpoint, InsecureChannelCredentials.create()).build());
      }
      cluster.launch(earlier, 1, 2, 3);
      cluster.awaitProbe(Port.EVENTS, "/readyz");
      appendNext(1);
      fill(1);
      int filled = streams;
      var load = CompletableFuture.runAsync(this::load, Thread::startVirtualThread);
      upgrade(cluster, earlier, TestProgram.server(HEAP));
      isLoaded = false;
      load.join();
      while (streams < 2 * filled) {
        create(1 + streams / 500 % 3, 500);
      }
      for (int node = 1; node <= 3; node++) {
        verify(node);
        assertThat(cluster.layout().server(node).log()).noneMatch(line -> line.contains(" ERROR "));
      }
      System.out.println(
          filled
              + " streams filled the store, and "
              + acknowledged
              + " appends overlapped the upgrade");
    } finally {
      isLoaded = false;
      channels.forEach(ManagedChannel::shutdownNow);
    }
  }

  private void upgrade(ClusterUnderTest cluster, Program earlier, Program thisBuild)
      throws Exception {
    restart(cluster, 1, thisBuild);
    assertFull(1, "upgrade that member");
    restart(cluster, 1, earlier);
    assertThat(cluster.layout().server(1).logSinceStart())
        .anyMatch(line -> line.contains("the checkpoint has format 2"));
    restart(cluster, 1, thisBuild);
    restart(cluster, 2, thisBuild);
    cluster.shutDown(3);
    restart(cluster, 2, thisBuild); // This node has now never heard from n3.
    assertFull(1, "event_data on n3");
    assertFull(2, "event_data on n3");
    cluster.launch(thisBuild, 3);
    cluster.awaitProbe(Port.EVENTS, "/readyz");
    for (int node : List.of(1, 2, 3)) {
      Await.that("new streams are accepted")
          .ignoreExceptions()
          .untilAsserted(() -> create(node, 500));
    }
    cluster.shutDown(3);
    restart(cluster, 2, thisBuild);
    create(2, 500); // A silent member sets no limit once it has been upgraded.
    cluster.launch(thisBuild, 3);
    cluster.awaitProbe(Port.EVENTS, "/readyz");
    channels.getLast().enterIdle();
  }

  private void restart(ClusterUnderTest cluster, int node, Program program) throws Exception {
    cluster.shutDown(node);
    cluster.launch(program, node);
    cluster.awaitProbe(Port.EVENTS, "/readyz");
    channels.get(node - 1).enterIdle();
    long before = acknowledged.get();
    Await.until("the load continues", () -> acknowledged.get() > before + 20);
    verify(node);
  }

  private void fill(int node) {
    for (int batch : List.of(500, 20)) {
      Await.until(
          "the store is full",
          () -> {
            try {
              while (true) {
                create(node, batch);
              }
            } catch (StatusRuntimeException e) {
              return e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
            }
          });
    }
  }

  private void assertFull(int node, String message) {
    assertThatThrownBy(() -> create(node, 500))
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", message);
  }

  private void create(int node, int count) {
    var request = AppendEventsRequest.newBuilder();
    for (int number = streams; number < streams + count; number++) {
      request.addWrites(write("order-" + number, 0));
    }
    assertThat(log(node).appendEvents(request.build()).hasWritten()).isTrue();
    streams += count;
  }

  /** Appends to an existing stream through all nodes. A full store must accept that. */
  private void load() {
    for (int attempt = 0; isLoaded; attempt++) {
      try {
        appendNext(1 + attempt % 3);
      } catch (StatusRuntimeException e) {
        assertThat(e.getStatus().getCode()).isNotEqualTo(Status.Code.RESOURCE_EXHAUSTED);
      }
    }
  }

  private void appendNext(int node) {
    var request = AppendEventsRequest.newBuilder().addWrites(write("load", acknowledged.get()));
    assertThat(log(node).appendEvents(request.build()).getWritten().getRevisionsList())
        .containsExactly(acknowledged.get());
    acknowledged.incrementAndGet();
  }

  private void verify(int node) {
    var read = ReadEventsRequest.newBuilder().setLatest(true).setMaxEvents(1);
    for (int number = 0; number < streams; number += 997) {
      assertThat(log(node).readEvents(read.setStream("order-" + number).build()).getEventsList())
          .hasSize(1);
    }
    read.setStream("load").setFrom(acknowledged.get() - 1);
    assertThat(log(node).readEvents(read.build()).getEventsList()).hasSize(1);
  }

  /** The event's ID follows from its revision, so a retry is recognized. */
  private static StreamAppend.Builder write(String stream, long revision) {
    ByteString id =
        ByteString.copyFrom(ByteBuffer.allocate(16).putLong(1).putLong(revision).flip());
    var write =
        StreamAppend.newBuilder()
            .setStream(stream)
            .addEvents(ProposedEvent.newBuilder().setId(id).setType("Placed"));
    return revision == 0
        ? write.setExpectation(StreamAppend.Expectation.NO_STREAM)
        : write.setRevision(revision - 1);
  }

  private EventLogGrpc.EventLogBlockingStub log(int node) {
    return EventLogGrpc.newBlockingStub(channels.get(node - 1))
        .withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
