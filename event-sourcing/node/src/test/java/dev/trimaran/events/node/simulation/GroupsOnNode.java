package dev.trimaran.events.node.simulation;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.group.ConsumerStrategy;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.group.GroupSettings;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.group.GroupConnection;
import dev.trimaran.events.node.group.GroupConsumer;
import dev.trimaran.events.node.group.GroupContext;
import dev.trimaran.events.node.group.GroupDefinition;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupFilter;
import dev.trimaran.events.node.group.GroupInfo;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.io.SystemClock;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The persistent subscriptions of a simulated node. They have their own threads, and normally poll
 * for leadership. Here, the test decides when they see a change.
 */
final class GroupsOnNode implements AutoCloseable {

  private final EventNode node;
  private final PersistentGroups groups;

  /** The node's state at the last leadership check. */
  private volatile View seen;

  GroupsOnNode(DrivenCluster cluster, NodeId id) {
    this.node = cluster.node(id);
    this.seen = node.raft().view();
    this.groups =
        PersistentGroups.start(
            new GroupContext(
                cluster.reader(node),
                node.links(),
                command -> cluster.drive(() -> node.writer().write(command)),
                () -> cluster.drive(node.raft()::readIndex),
                new StaleClusterView(),
                new SystemClock(),
                new SeededRandomness(id.value()),
                1 << 20,
                node.raft()::fail,
                new CallMemory(node.memory(), new SystemClock())));
  }

  /** Makes the groups check whether their node is the leader. */
  void look() {
    seen = node.raft().view();
  }

  private final class StaleClusterView implements ClusterView {
    @Override
    public List<Member> members() {
      return List.of();
    }

    @Override
    public long leaderTerm() {
      return seen.self().equals(seen.leader()) ? seen.term() : 0;
    }
  }

  private static GroupKey key(String stream) {
    return new GroupKey(stream, "g");
  }

  /** Makes a group that writes a checkpoint after each message. */
  void create(String stream) throws Exception {
    var settings =
        new GroupSettings(
            false, 0, false, 60_000, 2, 500, 20, 500, 0, 1, 100, 0, ConsumerStrategy.ROUND_ROBIN);
    groups.create(new GroupDefinition(key(stream), settings, "0", GroupFilter.ALL));
  }

  GroupInfo info(String stream) throws Exception {
    return groups.info(key(stream)).get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Polls until the condition holds. */
  void until(String stream, Predicate<GroupInfo> so) {
    Await.that("the group reaches the expected state").until(() -> info(stream), so);
  }

  /** A consumer that takes one message at a time. */
  RecordingConsumer connect(String stream) throws GroupException {
    RecordingConsumer received = new RecordingConsumer();
    received.connection.complete(groups.connect(key(stream), 1, received));
    return received;
  }

  /** Records what a consumer receives. */
  static final class RecordingConsumer implements GroupConsumer {
    private final CompletableFuture<GroupConnection> connection = new CompletableFuture<>();
    private final BlockingQueue<GroupEvent> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<CloseReason> end = new CompletableFuture<>();

    @Override
    public Identity identity() {
      return new Identity("here", "somebody", "test");
    }

    @Override
    public void accepted() {}

    @Override
    public boolean tryEvent(GroupEvent event, int retries) {
      return events.add(event);
    }

    @Override
    public void awaitReady() {}

    @Override
    public void event(GroupEvent event, int retries, Runnable onSending) {
      onSending.run();
      events.add(event);
    }

    @Override
    public void failed(Exception failure) {
      end.completeExceptionally(failure);
    }

    @Override
    public void ended(CloseReason why) {
      end.complete(why);
    }

    /** Takes the next message, and returns its position. */
    long take() {
      GroupEvent event =
          Await.value(
              "a message arrives", () -> Optional.ofNullable(events.poll(1, TimeUnit.SECONDS)));
      connection.join().ack(List.of(event.id()), () -> {});
      return event.place();
    }

    /** Returns the reason why the call was closed. */
    CloseReason end() throws Exception {
      return end.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Override
  public void close() {
    groups.close();
  }
}
