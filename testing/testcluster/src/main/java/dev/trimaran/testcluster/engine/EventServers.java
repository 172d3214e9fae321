package dev.trimaran.testcluster.engine;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.vault.Vault;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.restore.EventRestore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The servers of the event store. Events cannot be removed from {@code $all}, so a store that has
 * changed is replaced by new servers, which import the captured Raft log like a backup.
 */
final class EventServers extends StoreServers {

  private static final int PAGE_ENTRIES = 4096;
  private static final int PAGE_BYTES = 1 << 20;
  private static final int TRANSFER_TIMEOUT_SECONDS = 2;

  EventServers(Layout layout, List<Node> nodes, GrpcFaults faults) {
    super(layout, nodes, faults, RaftHost::eventGroup);
  }

  private static EventServer store(Server server) {
    return Objects.requireNonNull(server.roles().events());
  }

  @Override
  boolean isServing(Server server) throws Exception {
    return super.isServing(server) && store(server).knowsLeaderAddress();
  }

  @Override
  Object version(Deadline deadline) {
    return eventCount(deadline);
  }

  long eventCount(Deadline deadline) {
    return store(leader(deadline)).parts().reader().nextPosition();
  }

  @Override
  void clear(Deadline deadline) {
    new CapturedLog(List.of(), List.of()).restore(deadline);
  }

  @Override
  Snapshot capture(Deadline deadline) {
    if (eventCount(deadline) == 0) {
      return new CapturedLog(List.of(), List.of());
    }
    return deadline.poll("the event log", () -> Optional.of(read(leader(deadline))));
  }

  private Snapshot read(Server leader) throws IOException {
    LogReader log = raft(leader).log();
    List<List<Entry>> pages = new ArrayList<>();
    long last = log.lastIndex();
    for (long next = 1; next <= last; next += pages.getLast().size()) {
      pages.add(log.read(next, PAGE_ENTRIES, PAGE_BYTES));
    }
    try {
      // The keys are read last, so that they include the key of every captured event.
      return new CapturedLog(
          pages, store(leader).keyStore().map(Vault::subjectKeys).orElse(List.of()));
    } catch (CompletionException e) {
      throw new IOException("cannot read the encryption keys", e);
    }
  }

  /** Returns whether the target is the leader, and otherwise transfers the leadership to it. */
  private boolean transferLeadership(Server leader, NodeId target) throws Exception {
    if (raft(leader).view().self().equals(target)) {
      return true;
    }
    raft(leader).transferLeadership(target).get(TRANSFER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    return false;
  }

  /** Waits until the leader has loaded its persistent subscription groups, and counts them. */
  private int awaitGroups(Deadline deadline) {
    return deadline.poll(
        "the persistent subscriptions",
        () -> Optional.of(store(leader(deadline)).parts().groups().list(null).size()));
  }

  private final class CapturedLog implements Snapshot {

    private final List<List<Entry>> pages;
    private final Set<SubjectKey> keys;

    /** The log without the entries that elections add. */
    private final List<ByteBuffer> commands;

    CapturedLog(List<List<Entry>> pages, List<SubjectKey> keys) {
      this.pages = pages;
      this.keys = Set.copyOf(keys);
      this.commands =
          pages.stream()
              .flatMap(List::stream)
              .filter(entry -> entry.kind() == EntryKind.COMMAND)
              .map(entry -> ByteBuffer.wrap(entry.data()))
              .toList();
    }

    @Override
    public void restore(Deadline deadline) {
      // A group keeps recent acknowledgments only in memory, so it can change without a write.
      if (!equals(capture(deadline)) || awaitGroups(deadline) > 0) {
        NodeId previous = raft(leader(deadline)).view().self();
        restart(
            deadline,
            this::writeTo,
            () -> {
              // KurrentDB's clients fail their next write if the leader has changed.
              deadline.until(
                  "the previous leader to lead again",
                  () -> transferLeadership(leader(deadline), previous));
              deadline.until(
                  "the encryption keys",
                  () -> keys.isEmpty() || importKeys(store(leader(deadline))));
              awaitRecovery(deadline);
              awaitGroups(deadline);
            });
      }
    }

    private boolean importKeys(EventServer store) throws IOException, GroupException {
      try {
        store.keyStore().orElseThrow().importKeys(keys);
      } catch (CompletionException e) {
        throw new IOException("cannot import the encryption keys", e);
      }
      // The groups may have read ahead while the keys were missing.
      store.parts().groups().restart();
      return true;
    }

    private void writeTo(Node node, Path directory) throws IOException {
      Iterator<List<Entry>> remaining = pages.iterator();
      if (remaining.hasNext()) {
        EventRestore.run(
            layout.config(node.index, directory),
            () -> remaining.hasNext() ? remaining.next() : List.of());
      }
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof CapturedLog log
          && commands.equals(log.commands)
          && keys.equals(log.keys);
    }

    @Override
    public int hashCode() {
      return commands.hashCode();
    }
  }
}
