package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.KurrentFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.client.operations.ScavengeResp.ScavengeResult;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.events.client.operations.StopScavengeReq;
import dev.trimaran.events.node.LiveFiles;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.testsupport.Await;
import io.grpc.StatusRuntimeException;
import io.kurrent.dbclient.AppendToStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.StreamMetadata;
import io.kurrent.dbclient.SubscribeToAllOptions;
import io.kurrent.dbclient.Subscription;
import io.kurrent.dbclient.SubscriptionListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a scavenge on real files while KurrentDB's Java client appends, reads and subscribes. */
final class KurrentScavengeTest {

  private static final int EVENTS = 4000;
  private static final int KEPT = 100;
  private static final int BYTES = 10_000;

  @TempDir private Path directory;

  private static List<EventData> events(int from, int until) {
    return IntStream.range(from, until)
        .mapToObj(
            n -> EventData.builderAsBinary(new UUID(7, n), "measured", new byte[BYTES]).build())
        .toList();
  }

  private static void append(KurrentFixture fixture, String stream, int from, int until) {
    for (int at = from; at < until; at += 100) {
      get(
          fixture.client.appendToStream(
              stream, AppendToStreamOptions.get(), events(at, at + 100).iterator()));
    }
  }

  private long onDisk() throws IOException {
    return LiveFiles.below(directory).entrySet().stream()
        .filter(file -> file.getKey().toString().endsWith(".wal"))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private static List<Long> revisions(KurrentFixture fixture) {
    return get(fixture.client.readStream("sensor-1", ReadStreamOptions.get().fromStart()))
        .getEvents()
        .stream()
        .map(event -> event.getOriginalEvent().getRevision())
        .toList();
  }

  @Test
  @Tag("slow")
  void reclaimsDiskSpaceWhileServingClients() throws IOException {
    try (var fixture = new KurrentFixture(directory)) {
      append(fixture, "sensor-1", 0, EVENTS);
      var limit = new StreamMetadata();
      limit.setMaxCount((long) KEPT);
      get(fixture.client.setStreamMetadata("sensor-1", limit));
      append(fixture, "other-1", 0, 1000); // fills the earlier segments
      Queue<Long> followed = new ConcurrentLinkedQueue<>();
      var subscription =
          get(
              fixture.client.subscribeToAll(
                  listener(followed), SubscribeToAllOptions.get().fromStart()));
      long before = onDisk();

      Scavenging scavenging = fixture.node.node().scavenging();
      Scavenging.Run run = scavenging.start();
      List<Long> last = LongStream.range(EVENTS - KEPT, EVENTS).boxed().toList();
      int reads = 0;
      while (scavenging.status().state() != ScavengeStatus.State.COMPLETED) {
        assertThat(revisions(fixture)).isEqualTo(last);
        append(fixture, "new-1", reads * 100, reads * 100 + 100);
        reads++;
      }
      assertThat(scavenging.status().id()).isEqualTo(run.id());
      assertThat(reads).isPositive();
      assertThat(revisions(fixture)).isEqualTo(last);
      long written = (long) reads * 100 * BYTES;
      assertThat(onDisk() - written)
          .as("of " + before)
          .isLessThan(before - (EVENTS - KEPT) * (BYTES - 300L) + (16 << 20));

      long end = fixture.node.node().reader().nextPosition(); // the first event is at 1
      Await.until("the subscriber has caught up", () -> followed.contains(end));
      List<Long> positions = new ArrayList<>(followed);
      assertThat(positions).isSorted().doesNotHaveDuplicates();
      assertThat(positions)
          .containsAll(LongStream.rangeClosed(EVENTS - KEPT + 1, end).boxed().toList());
      subscription.stop();
    }
  }

  private static SubscriptionListener listener(Queue<Long> followed) {
    return new SubscriptionListener() {
      @Override
      public void onEvent(Subscription subscription, ResolvedEvent event) {
        followed.add(event.getOriginalEvent().getPosition().getCommitUnsigned());
      }
    };
  }

  @Test
  void operatorsStartAndStopOneScavengeAtATime() throws IOException {
    ScavengeConfig endless = ScavengeConfig.DEFAULT.withBytesPerSecond(1);
    try (var fixture = new KurrentFixture(new ApiFixture(directory, endless))) {
      append(fixture, "sensor-1", 0, 2000); // more than a segment
      var operations = OperationsGrpc.newBlockingStub(fixture.node.channel);
      ScavengeResp first = operations.startScavenge(StartScavengeReq.getDefaultInstance());
      assertThat(first.getScavengeResult()).isEqualTo(ScavengeResult.Started);
      ScavengeResp same = operations.startScavenge(StartScavengeReq.getDefaultInstance());
      assertThat(same.getScavengeResult()).isEqualTo(ScavengeResult.InProgress);
      assertThat(same.getScavengeId()).isEqualTo(first.getScavengeId());

      assertThat(refusal(operations, "another")).isEqualTo("scavenge-not-found");
      ScavengeResp stopped = operations.stopScavenge(stop(first.getScavengeId()));
      assertThat(stopped.getScavengeResult()).isEqualTo(ScavengeResult.Stopped);
      assertThat(stopped.getScavengeId()).isEqualTo(first.getScavengeId());
      assertThat(refusal(operations, first.getScavengeId())).isEqualTo("scavenge-not-found");

      ScavengeResp second = operations.startScavenge(StartScavengeReq.getDefaultInstance());
      assertThat(second.getScavengeResult()).isEqualTo(ScavengeResult.Started);
      assertThat(second.getScavengeId()).isNotEqualTo(first.getScavengeId());
    }
  }

  private static StopScavengeReq stop(String id) {
    return StopScavengeReq.newBuilder()
        .setOptions(StopScavengeReq.Options.newBuilder().setScavengeId(id))
        .build();
  }

  private static String refusal(OperationsGrpc.OperationsBlockingStub operations, String id) {
    return GroupClients.kind(
        catchThrowableOfType(
            StatusRuntimeException.class, () -> operations.stopScavenge(stop(id))));
  }
}
