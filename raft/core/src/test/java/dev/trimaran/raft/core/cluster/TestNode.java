package dev.trimaran.raft.core.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.model.View;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One Raft core. Its disk is a queue of writes, and its state machine is a running digest. */
public final class TestNode {

  private final NodeId id;
  private final Configuration initial;
  private final Settings settings;
  private final SeededRandomness randomness;
  private final TestNetwork network;
  private final Observer observer;
  private final Retention retention;
  private final List<TestDisk> lostDisks = new ArrayList<>();
  private final ArrayDeque<Effect> diskQueue = new ArrayDeque<>();
  private final ArrayDeque<Entry> applyQueue = new ArrayDeque<>();
  private final ArrayDeque<Input> completions = new ArrayDeque<>();
  private final TreeMap<Long, Entry> log = new TreeMap<>();
  private ByteBuffer pending = ByteBuffer.allocate(0);
  private TestDisk disk;
  private RaftCore core;
  private @Nullable RejoinGate gate;
  private Configuration appliedConfiguration;
  private long applied;
  private long digest;
  private int reads;
  private long fetched;

  TestNode(long id, TestNetwork network, Observer observer, TestContext context) {
    this.id = new NodeId(id);
    this.network = network;
    this.observer = observer;
    this.initial = context.configuration();
    this.settings = context.settings();
    this.randomness = new SeededRandomness(context.seed() * 31 + id);
    this.retention = context.retention();
    this.appliedConfiguration = initial;
    this.disk = new TestDisk(context.retention());
    core = new RaftCore(this.id, initial, settings, disk.restore(), randomness);
  }

  public NodeId id() {
    return id;
  }

  public View view() {
    return core.view();
  }

  public TestDisk disk() {
    return disk;
  }

  /** Returns the entries that were submitted to the disk, whether or not they are durable yet. */
  public TreeMap<Long, Entry> log() {
    return log;
  }

  public long applied() {
    return applied;
  }

  public long digest() {
    return digest;
  }

  /**
   * Processes one input and its effects. The disk and the state machine wait for {@link #persist}.
   */
  public void step(Input input) {
    stepOnce(input);
    while (!completions.isEmpty()) {
      stepOnce(completions.removeFirst());
    }
  }

  /** Begins a membership change, which observers see as a step with an empty proposal. */
  public void changeMembers(View seen, Configuration target) {
    View before = core.view();
    finishStep(before, new Input.Proposed(List.of()), core.changeMembers(seen, target));
  }

  private void stepOnce(Input input) {
    if (gate == null || gate.admits(input)) {
      View before = core.view();
      finishStep(before, input, core.step(input));
    }
  }

  private void finishStep(View before, Input input, List<Effect> effects) {
    effects.forEach(this::execute);
    observer.stepped(this, before, input, effects);
    if (gate != null && gate.isPassed(core.view())) {
      gate = null;
    }
  }

  /** Replaces the disk with an empty one. The node then has to rejoin. */
  public void wipe() {
    lostDisks.add(disk);
    disk = new TestDisk(retention);
    gate = new RejoinGate(id, network);
    network.closeConnections(id);
    restart();
  }

  boolean isRejoining() {
    return gate != null;
  }

  /** Returns false if this node has lost its disk and the leader of {@code term} is unaware. */
  boolean isLossKnownIn(long term) {
    return gate == null || gate.term() == term;
  }

  /**
   * Returns whether this node may count toward the commit of an entry. A lost disk counts, as that
   * of a crashed node would, whereas the new disk counts only for entries after the barrier.
   */
  boolean backs(Entry entry) {
    return lostDisks.stream().anyMatch(lost -> lost.holds(entry))
        || (disk.holds(entry) && (gate == null || entry.index() > gate.barrier()));
  }

  /** Returns the snapshot's (or the initial) configuration, and the later ones in the log. */
  TreeMap<Long, Configuration> configurations() {
    SnapshotMeta meta = disk.snapshot();
    long base = meta == null ? 0 : meta.index();
    var all = new TreeMap<Long, Configuration>();
    all.put(base, meta == null ? initial : meta.configuration());
    for (Entry entry : log.tailMap(base, false).values()) {
      if (entry.kind() == EntryKind.CONFIGURATION) {
        all.put(entry.index(), ConfigurationCodec.decode(entry.data()));
      }
    }
    return all;
  }

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.Persist e -> {
        TestDisk.append(log, e.entries());
        diskQueue.addLast(e);
      }
      case Effect.WriteSnapshotChunk e -> diskQueue.addLast(e);
      case Effect.InstallSnapshot e -> {
        Checks.that(applyQueue.isEmpty(), "Apply never overlaps an install");
        diskQueue.addLast(e);
      }
      case Effect.Send e -> network.send(id, e.to(), e.message());
      case Effect.Apply e -> applyQueue.addAll(e.entries());
      case Effect.ReadSnapshotChunk e -> readChunk(e);
      case Effect.ReadEntries e -> readEntries(e);
      case Effect.CompactLog e -> {
        disk.compact(e.firstIndex());
        log.headMap(e.firstIndex()).clear();
      }
      case Effect.ReadReady _ -> {}
      case Effect.ReadRefused _ -> {}
      case Effect.ProposalsRefused _ -> {}
      case Effect.TransferEnded _ -> {}
      case Effect.RoleChanged _ -> {}
    }
  }

  /** Reads one chunk of the snapshot, whose only content is the digest. */
  private void readChunk(Effect.ReadSnapshotChunk read) {
    SnapshotMeta meta = disk.snapshot();
    if (meta == null || meta.index() != read.snapshotIndex() || read.offset() >= Long.BYTES) {
      completions.add(new Input.SnapshotChunkFailed(read.to(), read.snapshotIndex()));
      return;
    }
    byte[] all = ByteBuffer.allocate(Long.BYTES).putLong(disk.snapshotDigest()).array();
    int from = (int) read.offset();
    int to = Math.min(all.length, from + read.maxBytes());
    byte[] data = Arrays.copyOfRange(all, from, to);
    completions.add(new Input.SnapshotChunkRead(read.to(), meta, from, data, to == all.length));
  }

  /** Reads entries from the disk. Every fifth read fails. */
  private void readEntries(Effect.ReadEntries read) {
    int max = (int) Math.min(read.maxEntries(), read.last() - read.from() + 1);
    List<Entry> entries =
        disk.log().tailMap(read.from(), true).values().stream().limit(max).toList();
    Entry before = disk.log().get(read.from() - 1);
    long prevTerm = before == null ? 0 : before.term();
    fetched += entries.size();
    completions.add(
        ++reads % 5 == 0
            ? new Input.EntriesUnreadable(read.to(), read.from())
            : new Input.EntriesRead(read.to(), read.from(), prevTerm, entries));
  }

  /** Entries read from the disk for followers. */
  public long fetched() {
    return fetched;
  }

  public boolean hasWrites() {
    return !diskQueue.isEmpty();
  }

  /** Makes the oldest write durable. */
  public void persist() {
    Effect effect = diskQueue.removeFirst();
    switch (effect) {
      case Effect.Persist e -> {
        disk.write(e);
        step(new Input.Persisted(e.sequence()));
      }
      case Effect.WriteSnapshotChunk e -> {
        if (e.offset() == 0) {
          pending = ByteBuffer.allocate(Long.BYTES);
        }
        Checks.that(pending.position() == e.offset(), "chunks are written in order");
        pending.put(e.data());
        step(new Input.SnapshotChunkWritten(e.meta().index(), e.offset() + e.data().length));
      }
      case Effect.InstallSnapshot e -> {
        digest = pending.flip().getLong();
        applied = e.meta().index();
        appliedConfiguration = e.meta().configuration();
        disk.install(e.meta(), digest);
        log.clear();
        step(new Input.SnapshotInstalled(e.meta()));
      }
      default -> throw new AssertionError(effect);
    }
  }

  public boolean hasApplies() {
    return !applyQueue.isEmpty();
  }

  /** Applies all queued entries to the state machine. */
  public void apply() {
    while (!applyQueue.isEmpty()) {
      Entry entry = applyQueue.removeFirst();
      Checks.that(entry.index() == applied + 1, "each entry is applied once, in order");
      applied = entry.index();
      if (entry.kind() == EntryKind.CONFIGURATION) {
        appliedConfiguration = ConfigurationCodec.decode(entry.data());
      }
      digest = digest * 31 + Arrays.hashCode(entry.data()) + entry.term();
    }
    step(new Input.Applied(applied));
  }

  /** Snapshots the applied state, and keeps {@code retained} entries before the snapshot. */
  public void snapshot(long retained) {
    View view = core.view();
    if (applied == view.snapshotIndex() || view.applied() != applied || installs()) {
      return;
    }
    Entry last = log.get(applied);
    if (last == null) {
      return;
    }
    var meta = new SnapshotMeta(applied, last.term(), appliedConfiguration);
    disk.take(meta, digest);
    step(new Input.SnapshotTaken(meta, applied + 1 - retained, Long.MAX_VALUE));
  }

  private boolean installs() {
    return diskQueue.stream().anyMatch(effect -> effect instanceof Effect.InstallSnapshot);
  }

  /** Simulates a crash: discards unsynced writes, and restarts the node from its disk. */
  public void restart() {
    diskQueue.clear();
    applyQueue.clear();
    completions.clear();
    log.clear();
    var restored = disk.restore();
    restored.entries().forEach(entry -> log.put(entry.index(), entry));
    SnapshotMeta meta = disk.snapshot();
    applied = meta == null ? 0 : meta.index();
    digest = meta == null ? 0 : disk.snapshotDigest();
    core = new RaftCore(id, initial, settings, restored, randomness);
    appliedConfiguration = meta == null ? initial : meta.configuration();
    observer.restarted(this);
  }

  @Override
  public String toString() {
    return "\n"
        + view()
        + (gate == null ? "" : ", rejoining at " + gate.barrier() + " in term " + gate.term());
  }
}
