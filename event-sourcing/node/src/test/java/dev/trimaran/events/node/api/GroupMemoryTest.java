package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Persistent subscriptions whose backlog is larger than the node's memory. */
@Tag("slow")
final class GroupMemoryTest {

  private static final int EVENTS = 12;
  private static final String DATA = "x".repeat(900_000);

  private final SmallMemory memory = new SmallMemory();
  private GroupClients groups;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    groups = new GroupClients(memory.start(directory));
  }

  @AfterEach
  void stop() {
    groups.close();
    memory.awaitReleased();
  }

  private void createBacklog(String source) {
    for (int i = 0; i < EVENTS; i++) {
      groups.append("s-1", 1, "{}", DATA);
    }
    groups.create(source, GroupClients.settings().setResolveLinks(true));
  }

  private static List<ReadResp.ReadEvent> receiveAll(GroupClients.Consumer consumer, int retries) {
    List<ReadResp.ReadEvent> events = Stream.generate(consumer::next).limit(EVENTS).toList();
    for (int i = 0; i < EVENTS; i++) {
      assertThat(events.get(i).getEvent().getStreamRevision()).isEqualTo(i);
      assertThat(events.get(i).getEvent().getData().size()).isEqualTo(DATA.length());
      assertThat(events.get(i).getRetryCount()).isEqualTo(retries);
    }
    return events;
  }

  private void awaitNoEventsInMemory() {
    Await.until(
        "only headers are held",
        () -> memory.used(Purpose.EVENT_CALLS) + memory.used(Purpose.EVENT_READ_AHEAD) < 64 << 10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s-1", "$ce-s"})
  void unacknowledgedRetriedAndReplayedEventsAreReadAgain(String source) {
    createBacklog(source);
    GroupClients.Consumer consumer = groups.connect(source, 100);
    List<ReadResp.ReadEvent> events = receiveAll(consumer, 0);
    awaitNoEventsInMemory();
    events.forEach(event -> consumer.nack(event, ReadReq.Nack.Action.Retry));
    receiveAll(consumer, 1).forEach(event -> consumer.nack(event, ReadReq.Nack.Action.Park));
    groups.until(source, info -> info.getParkedMessageCount() == EVENTS);
    groups.replay(source, Long.MAX_VALUE);
    receiveAll(consumer, 0);
    awaitNoEventsInMemory();
  }

  @Test
  void readAheadIsFreedForOtherWork() {
    createBacklog("s-1");
    GroupClients.Consumer consumer = groups.connect("s-1", 1);
    ReadResp.ReadEvent first = consumer.next();
    Await.until("the group reads ahead", () -> memory.used(Purpose.EVENT_READ_AHEAD) > 0);
    try (Reservation work = memory.account.pool(Purpose.KV_CALLS).newReservation()) {
      work.add(SmallMemory.BYTES);
      awaitNoEventsInMemory();
      consumer.ack(first);
    }
    assertThat(consumer.numbers(1)).containsExactly(1L);
  }

  @Test
  void aConsumerThatNeverAcknowledgesDoesNotStopAnotherGroup() {
    groups.append("s", 5_000);
    groups.append("t", 3);
    groups.create("s", GroupClients.settings().setMessageTimeoutMs(0));
    groups.create("t", GroupClients.settings());
    groups.connect("s", Integer.MAX_VALUE).numbers(1_000);
    assertThat(groups.connect("t", 3).numbers(3)).containsExactly(0L, 1L, 2L);
    assertThat(groups.info("s").getTotalInFlightMessages()).isLessThan(2_000);
  }

  @Test
  void groupsAreLimitedInBytesAndCanBeDeletedOnAFullNode() {
    assertThatThrownBy(() ->
            IntStream.range(0, 20).forEach(i -> groups.create("s" + i, GroupClients.settings())))
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", "event_data", "delete unused groups");
    try (var _ = memory.exhaust(Purpose.EVENT_CALLS)) {
      groups.delete("s0");
    }
    groups.create("t", GroupClients.settings());
  }
}
