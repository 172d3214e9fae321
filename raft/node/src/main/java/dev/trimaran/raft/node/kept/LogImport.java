package dev.trimaran.raft.node.kept;

import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.apply.Machine;
import dev.trimaran.raft.node.apply.ReplicatedState;
import dev.trimaran.raft.node.requests.Inbox;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.snapshot.Capture;
import dev.trimaran.raft.node.snapshot.SnapshotStore;
import dev.trimaran.raft.node.startup.StoredState;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.wal.Wal;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * Imports another cluster's log into the directory of a node that has never run, and writes a
 * snapshot of the resulting state. The node then starts as if it had applied the log itself.
 * Entries keep their index, term and data, so all nodes that import the same log start with
 * identical logs. The exception is that membership configuration entries are replaced with empty
 * entries, because the new cluster has its own voters.
 *
 * <p>Entries are applied as they are written, so only a few batches are in memory at a time. A
 * crash leaves a partial log, which the caller must remove before retrying.
 */
public final class LogImport implements Poller, Wal.Listener, SnapshotStore.Listener {

  /** Supplies consecutive entries in batches, and an empty batch at the end. */
  @FunctionalInterface
  public interface Source {
    List<Entry> next() throws IOException;
  }

  /** The maximum number of batches that may be waiting for the disk. */
  private static final int MAX_PENDING_BATCHES = 4;

  /** How often postponed entries are offered again, as a running node does. */
  private static final long RETRY_NANOS = 1_000_000_000;

  private enum Stage {
    ENTRIES,
    END,
    CHECKPOINT
  }

  private final Inbox<Runnable> inbox = new Inbox<>(Integer.MAX_VALUE);
  private final CompletableFuture<Long> done = new CompletableFuture<>();
  private final Source source;
  private final ReplicatedState machine;
  private final Wal wal;
  private final SnapshotStore snapshots;
  private Stage stage = Stage.ENTRIES;

  /** The entries from the source that the state machine has not accepted yet. */
  private List<Entry> waiting = List.of();

  private long appended;
  private long persisted;
  private long term;

  private LogImport(World world, NodeSettings config, Machine machine, Source source)
      throws IOException {
    StoredState stored = StoredState.read(world, config);
    if (!stored.isEmpty() || MemberFile.read(world.disk(), config.identity()) != null) {
      throw new IOException(
          "group "
              + config.group()
              + " already has a log here; a log can be imported only into an empty directory");
    }
    this.source = source;
    this.machine = new ReplicatedState(machine, Configuration.of(config.voters()));
    this.wal =
        new Wal(
            new Wal.Context(world, config.wal(), config.identity(), inbox, false),
            stored.log(),
            this);
    this.snapshots = new SnapshotStore(world.disk(), config.identity(), null, inbox, this);
  }

  /**
   * Starts the import. The future completes with the index of the last entry once everything is
   * durable.
   *
   * @throws IOException if the directory already contains a log or cannot be used
   */
  public static CompletableFuture<Long> start(
      World world, NodeSettings config, Machine machine, Source source) throws IOException {
    return run(world, new LogImport(world, config, machine, source));
  }

  /**
   * Starts to save the current state of {@code machine} as the snapshot of entry 1, which is never
   * written to the log. A node that joins later therefore has to fetch the snapshot. If the entry
   * were in the log, that node would receive only the entry and would start with an empty state.
   *
   * @throws IOException if the directory already contains a log or cannot be used
   */
  public static CompletableFuture<Long> startWithoutLog(
      World world, NodeSettings config, Machine machine) throws IOException {
    LogImport started = new LogImport(world, config, machine, List::of);
    started.term = 1;
    started.machine.apply(Entry.noop(1, started.term));
    return run(world, started);
  }

  private static CompletableFuture<Long> run(World world, LogImport started) {
    Loops.Loop loop = world.loops().start("import", started, started.done::completeExceptionally);
    started.inbox.setLoop(loop);
    return started.done.whenComplete((result, failure) -> {
      loop.stop();
      started.wal.close();
      started.snapshots.close();
    });
  }

  @Override
  public long poll(long nowNanos) {
    inbox.drain(Runnable::run);
    if (done.isDone()) {
      return IDLE;
    }
    try {
      boolean hasMoreWork = step();
      wal.flush();
      if (stage != Stage.CHECKPOINT && wal.isLowOnSpace()) {
        throw new IOException(
            "the disk is too full for this log; free space on it, then try again");
      }
      if (hasMoreWork) {
        return nowNanos;
      }
      return waiting.isEmpty() ? IDLE : nowNanos + RETRY_NANOS;
    } catch (IOException e) {
      failed(e);
      return IDLE;
    }
  }

  /**
   * Performs the next step and returns whether more work can be done without waiting for the disk.
   */
  private boolean step() throws IOException {
    switch (stage) {
      case ENTRIES -> {
        if (appended - persisted >= MAX_PENDING_BATCHES) {
          return false;
        }
        if (waiting.isEmpty()) {
          waiting = source.next().stream().map(LogImport::withoutConfiguration).toList();
        }
        if (waiting.isEmpty()) {
          stage = Stage.END;
          wal.append(++appended, new HardState(term, null), List.of());
          return false;
        }
        int count = machine.prepare(waiting, inbox::wake);
        if (count > 0) {
          importBatch(waiting.subList(0, count));
          waiting = waiting.subList(count, waiting.size());
        }
        return count > 0;
      }
      case END -> {
        if (persisted == appended) {
          stage = Stage.CHECKPOINT;
          Capture state = machine.capture();
          snapshots.write(state.meta(), state.sessions(), state.machine());
        }
        return false;
      }
      case CHECKPOINT -> {
        return false;
      }
    }
    return false;
  }

  private void importBatch(List<Entry> entries) throws IOException {
    for (Entry entry : entries) {
      if (entry.index() != machine.index() + 1 || entry.term() < term) {
        throw new IOException(
            String.format(
                Locale.ROOT,
                "entry %d of term %d cannot follow entry %d of term %d",
                entry.index(),
                entry.term(),
                machine.index(),
                term));
      }
      term = entry.term();
      machine.apply(entry);
    }
    wal.append(++appended, null, entries);
    machine.batchApplied();
  }

  private static Entry withoutConfiguration(Entry entry) {
    return entry.kind() == EntryKind.CONFIGURATION
        ? Entry.noop(entry.index(), entry.term())
        : entry;
  }

  @Override
  public void persisted(long sequence) {
    persisted = sequence;
  }

  @Override
  public void taken(SnapshotMeta meta) {
    done.complete(meta.index());
  }

  @Override
  public void onAbandoned(IOException cause) {
    failed(cause);
  }

  @Override
  public void failed(IOException cause) {
    done.completeExceptionally(cause);
  }

  @Override
  public void received(SnapshotMeta meta, String path) {
    throw new IllegalStateException("an import cannot receive a snapshot");
  }

  @Override
  public void chunkWritten(long snapshotIndex, long nextOffset) {
    throw new IllegalStateException("an import cannot receive a snapshot");
  }
}
