package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.backup.Entries;
import dev.trimaran.events.client.backup.Goal;
import dev.trimaran.events.client.backup.LogEntry;
import dev.trimaran.events.client.backup.ReadLogReq;
import dev.trimaran.events.client.backup.ReadLogResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.io.loopback.FreePorts;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists, reads and backups during which a node fails. */
@Tag("slow")
class LongCopiesTest {

  private static final int LAST = 2;

  @TempDir private Path directory = Path.of("");
  private final List<Server> nodes = new ArrayList<>();

  /** Sends one event for each request, and fails unless that event is the last. */
  private static final class OneEvent extends StreamsGrpc.StreamsImplBase {
    private final CompletableFuture<Status> failure;

    OneEvent(CompletableFuture<Status> failure) {
      this.failure = failure;
    }

    @Override
    public void read(ReadReq request, StreamObserver<ReadResp> out) {
      long revision = request.getOptions().getStream().getRevision();
      var event =
          ReadResp.ReadEvent.RecordedEvent.newBuilder()
              .setStreamRevision(revision)
              .setData(ByteString.copyFromUtf8("0@order-" + revision));
      out.onNext(
          ReadResp.newBuilder()
              .setEvent(ReadResp.ReadEvent.newBuilder().setEvent(event).setLink(event))
              .build());
      if (revision == LAST) {
        out.onCompleted();
      } else {
        var _ = failure.thenAccept(status -> out.onError(status.asException()));
      }
    }
  }

  /** Sends one log entry for each request, and then stops unless that entry is the last. */
  private static final class OneEntry extends BackupGrpc.BackupImplBase {
    @Override
    public void read(ReadLogReq request, StreamObserver<ReadLogResp> out) {
      int index = request.getResume().size() + 1;
      var goal = Goal.newBuilder().setClusterId(7).setLastIndex(LAST + 1).setNextPosition(5);
      var page =
          Entries.newBuilder()
              .addEntries(LogEntry.newBuilder().setIndex(index).setTerm(1))
              .setResume(ByteString.copyFrom(new byte[index]));
      out.onNext(ReadLogResp.newBuilder().setGoal(goal).build());
      out.onNext(ReadLogResp.newBuilder().setEntries(page).build());
      if (index > LAST) {
        out.onCompleted();
      } else {
        out.onError(Status.CANCELLED.withDescription("the node is stopping").asException());
      }
    }
  }

  private String serve(BindableService service) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick());
    nodes.add(NettyServerBuilder.forAddress(address).addService(service).build().start());
    return "127.0.0.1:" + address.getPort();
  }

  @AfterEach
  void stopNodes() {
    nodes.forEach(Server::shutdownNow);
  }

  @Test
  void streamsArePrintedAsTheyArriveAndOnlyOnceAcrossFailovers() throws IOException {
    var failure = new CompletableFuture<Status>();
    var node = new OneEvent(failure);
    String endpoints = String.join(",", serve(node), serve(node), serve(node));
    var list = new RunningCommand("stream list -o json --endpoints " + endpoints);

    list.await(() -> list.out().contains("order-0"));
    failure.complete(Status.UNAVAILABLE);

    assertThat(list.assertSucceeds())
        .isEqualTo("{\"streams\":[\"order-0\",\"order-1\",\"order-2\"]}\n");
  }

  @Test
  void aTimeoutDoesNotEndAReadThatIsAdvancing() throws IOException {
    String node = serve(new OneEvent(CompletableFuture.completedFuture(Status.DEADLINE_EXCEEDED)));

    assertThat(Invocation.of("stream read s --max 9 --timeout 90 --endpoints " + node).success())
        .containsOnlyOnce("order-0")
        .containsOnlyOnce("order-1")
        .containsOnlyOnce("order-2");
  }

  @Test
  void aBackupOfTheEventLogContinuesWhileItAdvances() throws IOException {
    String node = serve(new OneEntry());

    assertThat(
            Invocation.of(
                    "stream backup --no-keys -o json --to " + directory + " --endpoints " + node)
                .success())
        .contains("\"position\":5");
  }

  @Test
  void theStoreIsBackedUpAlthoughTheCacheIsDown() throws IOException {
    Path saved = directory.resolve("backup");
    try (var store = InProcessCluster.keyValueStore(directory)) {
      String backup = "backup --timeout 90 --no-events --to " + saved + " --cache-endpoint ";
      try (var cache = Cache.start(CacheSettings.ofStrings().withPort(0))) {
        cache.put("session", "anna");
        backup += "127.0.0.1:" + cache.address().orElseThrow().getPort();
        assertThat(store.attempt(backup).success()).containsPattern("revision +1\n");
      }
      store.attempt("kv put a 1 --timeout 90").success();

      store.attempt(backup).assertFails(3, "the other systems were copied");
    }
    assertThat(Invocation.of("backup --verify " + saved).success())
        .containsPattern("revision +2\n")
        .containsPattern("keys +1\n");
  }
}
