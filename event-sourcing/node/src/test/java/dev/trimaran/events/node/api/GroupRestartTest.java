package dev.trimaran.events.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests restarted and recreated groups, and changes with an unknown outcome. */
@Tag("slow")
final class GroupRestartTest extends GroupsCase {

  private static final String LISTS = "$persistentSubscriptionConfig";

  @Test
  void aRecreatedGroupCanParkTheSameEventAgain() {
    groups.append("s", 1);
    for (int life = 0; life < 3; life++) {
      groups.create("s", GroupClients.settings());
      GroupClients.Consumer consumer = groups.connect("s", 1);
      ReadResp.ReadEvent event = consumer.next();
      consumer.nack(event, ReadReq.Nack.Action.Park);
      groups.until("s", i -> i.getParkedMessageCount() == 1);
      groups.replay(Long.MAX_VALUE);
      assertThat(consumer.next().getEvent().getId()).isEqualTo(event.getEvent().getId());
      groups.delete("s");
    }
  }

  @Test
  void onlyTheLastTwoListsOfGroupsAreKept() throws IOException {
    for (int i = 0; i < 3; i++) {
      groups.create("s", GroupClients.settings());
      groups.delete("s");
    }
    assertThat(lastEvents(LISTS)).hasSize(2);
  }

  @Test
  void aNewLeaderDiscardsTheListsOfAnEarlierRelease() throws IOException {
    for (String stream : List.of("a", "b", "c")) {
      groups.create(stream, GroupClients.settings());
    }
    groups.append("$$" + LISTS, 1, "", "{\"$acl\":{\"$r\":\"ann\"}}");
    assertThat(lastEvents(LISTS)).hasSize(3);

    groups.calls.restartSubsystem(GroupClients.EMPTY);
    groups.until("a", info -> true);

    assertThat(lastEvents(LISTS)).hasSize(2);
    assertThat(lastEvents("$$" + LISTS).getFirst().event().data()).asString(UTF_8).contains("ann");
  }

  private List<RecordedEvent> lastEvents(String stream) throws IOException {
    EventReader reader = groups.node.node().reader();
    return reader.readStream(stream, Long.MAX_VALUE, Direction.BACKWARDS, 10, 1 << 20).events();
  }

  @Test
  void recoversAGroupFromTheLogAfterItsCreationTimesOut() {
    groups.append("s", 1);
    groups.append("t", 1);
    groups.node.writing(writer ->
        command ->
            writer
                .write(command)
                .thenApply(_ -> {
                  throw new RaftException(RaftException.Reason.TIMEOUT, "no outcome in time");
                }));
    assertThatThrownBy(() -> groups.create("s", GroupClients.settings()))
        .satisfies(
            e -> assertThat(GroupClients.kind(e)).isEqualTo("persistent-subscription-failed"));
    groups.node.writing(writer -> writer);
    groups.create("t", GroupClients.settings());
    assertThat(groups.connect("s", 1).numbers(1)).containsExactly(0L);
    assertThat(groups.connect("t", 1).numbers(1)).containsExactly(0L);
  }

  /**
   * Delays checkpoint writes. The futures complete when the first is requested and when it is
   * written.
   */
  private void delayCheckpoints(CompletableFuture<Void> asked, CompletableFuture<Void> written) {
    Executor later = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);
    groups.node.writing(writer ->
        command -> {
          if (!(command instanceof EventCommand.Append append)
              || !append.writes().getFirst().stream().endsWith("-checkpoint")) {
            return writer.write(command);
          }
          asked.complete(null);
          return CompletableFuture.supplyAsync(() -> writer.write(command), later)
              .thenCompose(result -> result)
              .whenComplete((result, failure) -> written.complete(null));
        });
  }

  @Test
  void aRestartWaitsForThePendingCheckpoint() {
    groups.append("s", 3);
    CompletableFuture<Void> asked = new CompletableFuture<>();
    delayCheckpoints(asked, new CompletableFuture<>());
    groups.create("s", GroupClients.settings());
    GroupClients.Consumer consumer = groups.connect("s", 1);
    consumer.ack(consumer.next());
    asked.join();
    groups.calls.restartSubsystem(GroupClients.EMPTY);
    assertThat(groups.connect("s", 2).numbers(2)).containsExactly(1L, 2L);
  }

  @Test
  void aRecreatedGroupIgnoresALateCheckpointOfTheDeletedGroup() {
    groups.append("s", 2);
    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Void> written = new CompletableFuture<>();
    delayCheckpoints(asked, written);
    groups.create("s", GroupClients.settings());
    GroupClients.Consumer consumer = groups.connect("s", 1);
    consumer.ack(consumer.next());
    asked.join();
    groups.delete("s");
    groups.create("s", GroupClients.settings());
    written.join();
    groups.calls.restartSubsystem(GroupClients.EMPTY);
    assertThat(groups.connect("s", 2).numbers(2)).containsExactly(0L, 1L);
  }

  @Test
  void aGroupIsBehindOnlyWhileItHasUnreadEvents() {
    groups.create("s", GroupClients.settings().setLiveBufferSize(20));
    assertThat(groups.info("s").getStatus()).isEqualTo("Live");
    groups.append("s", 1);
    GroupClients.Consumer consumer = groups.connect("s", 1);
    consumer.ack(consumer.next());
    groups.until("s", info -> info.getLastCheckpointedEventPosition().equals("0"));
    groups.calls.restartSubsystem(GroupClients.EMPTY);
    assertThat(groups.info("s").getStatus()).isEqualTo("Live");

    groups.append("s", 20);
    groups.until("s", info -> info.getLiveBufferCount() + info.getReadBufferCount() == 1);
    assertThat(groups.info("s").getStatus()).isEqualTo("Live");
    groups.append("s", 1);
    assertThat(groups.info("s").getStatus())
        .as("with more than its buffer holds")
        .isEqualTo("Behind");

    groups.append("$$s", 1, "", "{\"$tb\":" + Long.MAX_VALUE + "}");
    groups.calls.restartSubsystem(GroupClients.EMPTY);
    groups.until("s", info -> info.getStatus().equals("Live"));
  }
}
