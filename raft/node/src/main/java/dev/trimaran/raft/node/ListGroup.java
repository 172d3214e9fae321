package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.membership.rules.ListState;
import dev.trimaran.raft.node.membership.runtime.LocalGroups;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Starts the Raft group of the member list, and presents all groups to the internal packages. */
final class ListGroup implements LocalGroups {

  private static final int MAX_SEGMENT_BYTES = 1 << 20;
  private static final int MAX_ENTRIES_BETWEEN_SNAPSHOTS = 1_000;

  private final RaftGroups groups;

  /** Each call of {@link RaftNode#stopped} retains a future, so it is called once for each node. */
  private final Map<Long, Running> started = new HashMap<>();

  ListGroup(RaftGroups groups) {
    this.groups = groups;
  }

  RaftNode start(RaftNodeConfig base, MemberList list, ListState state, Runnable onApplied)
      throws IOException {
    return groups.start(config(base, list), new Machine(state, onApplied));
  }

  /**
   * Returns the configuration of the list's group. Its files are small, and it needs little free
   * space, so that a member whose disk is nearly full can still take part in its own replacement.
   */
  static RaftNodeConfig config(RaftNodeConfig base, MemberList list) {
    int segmentBytes = Math.min(base.wal().segmentBytes(), MAX_SEGMENT_BYTES);
    long lowWaterBytes = Math.min(base.wal().lowWaterBytes(), 4L * segmentBytes);
    NodeLimits defaults = NodeLimits.DEFAULT;
    return new RaftNodeConfig(
        base.self(),
        base.clusterId(),
        MemberList.GROUP,
        list.group(MemberList.GROUP).orElseThrow().firstVoters(),
        base.tick(),
        base.raft(),
        new WalConfig(segmentBytes, segmentBytes / 2, 0, lowWaterBytes),
        new SnapshotPolicy(
            Math.min(base.snapshots().everyEntries(), MAX_ENTRIES_BETWEEN_SNAPSHOTS),
            segmentBytes,
            0),
        new NodeLimits(
            segmentBytes / 2,
            defaults.maxInFlight(),
            defaults.maxReads(),
            defaults.inboxCapacity(),
            defaults.maxApplyLag(),
            defaults.maxAskBytes(),
            base.limits().proposalTimeout(),
            base.limits().closeTimeout()),
        Retention.COMPACT,
        base.rejoin());
  }

  @Override
  public @Nullable Group group(long id) {
    RaftNode node = groups.node(id);
    if (node == null) {
      return null;
    }
    Running running = started.get(id);
    if (running == null || !running.node().equals(node)) {
      running = new Running(node, node.stopped());
      started.put(id, running);
    }
    return running.stopped().isDone() ? null : running;
  }

  @Override
  public CompletableFuture<Void> readList() {
    return node()
        .readIndex()
        .thenRun(() -> {})
        .exceptionallyCompose(failure -> translate(failure, false));
  }

  @Override
  public CompletableFuture<Boolean> proposeToList(byte[] command) {
    return node()
        .propose(command)
        .thenApply(result -> result == Outcome.STORED)
        .exceptionallyCompose(failure -> translate(failure, true));
  }

  @Override
  public CompletableFuture<byte[]> ask(NodeId member, byte[] request, Duration timeout) {
    return node().ask(member, request, timeout);
  }

  @Override
  public boolean isRejection(Throwable failure) {
    return failure instanceof RaftException
        || failure instanceof MemberChangeException
        || failure instanceof MembershipException;
  }

  private RaftNode node() {
    return Objects.requireNonNull(groups.node(MemberList.GROUP));
  }

  /** Returns the failure that a future has wrapped. */
  static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  private static <T> CompletableFuture<T> translate(Throwable failure, boolean proposed) {
    if (!(cause(failure) instanceof RaftException raft)) {
      return CompletableFuture.failedFuture(failure);
    }
    if (proposed && !raft.definite()) {
      return CompletableFuture.failedFuture(
          new MembershipException(
              Reason.OUTCOME_UNKNOWN,
              "the change may or may not take effect: "
                  + raft.getMessage()
                  + "; check the member list before you try again"));
    }
    String advice =
        switch (raft.reason()) {
          case NO_LEADER, TIMEOUT -> "; a majority of the voters must be reachable";
          default -> "";
        };
    return CompletableFuture.failedFuture(
        new MembershipException(
            Reason.UNAVAILABLE, "the member list is unavailable: " + raft.getMessage() + advice));
  }

  private record Running(RaftNode node, CompletableFuture<Void> stopped) implements Group {

    @Override
    public View view() {
      return node.view();
    }

    @Override
    public long applied() {
      return node.applied();
    }

    @Override
    public CompletableFuture<Long> readIndex() {
      return node.readIndex();
    }

    @Override
    public CompletableFuture<Void> changeMembers(View seen, Configuration target) {
      return node.changeMembers(seen, target);
    }
  }

  private enum Outcome implements StateMachine.Result {
    CONFLICT,
    STORED;

    @Override
    public byte[] encode() {
      return new byte[] {(byte) (this == STORED ? 1 : 0)};
    }
  }

  private record Machine(ListState state, Runnable onApplied) implements StateMachine {

    @Override
    public Result apply(long index, long term, byte[] command) {
      return state.apply(command) ? Outcome.STORED : Outcome.CONFLICT;
    }

    @Override
    public Result decodeResult(byte[] encoded) {
      return encoded[0] == 1 ? Outcome.STORED : Outcome.CONFLICT;
    }

    @Override
    public void batchApplied(long index) {
      onApplied.run();
    }

    @Override
    public Snapshot snapshot() {
      return new Snapshot() {
        private byte[] remaining = state.snapshot();

        @Override
        public byte[] next() {
          byte[] chunk = remaining;
          remaining = new byte[0];
          return chunk;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      state.restore(snapshot.readAllBytes());
      onApplied.run();
    }
  }
}
