package dev.trimaran.raft.node.recovery;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.requests.Inbox;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.startup.StartupSync;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.wal.Wal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the recovery of one group. The member file comes first: a log that already had the new
 * configuration, without the fence, would follow a leader of the former members. In the other
 * order, a crash leaves a fence without its entry, and the node refuses to start until the recovery
 * has been repeated.
 */
public final class GroupRecovery implements Poller, Wal.Listener {

  /** The free space required to begin. A write that waited for space would never be retried. */
  private static final long MIN_FREE_BYTES = 1 << 20;

  /** How long the log may wait for space before the recovery fails. */
  private static final long FULL_DISK_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

  private enum Stage {
    /** The existing files are being synced, as at every start. */
    SYNC,
    MEMBER_FILE,
    LOG
  }

  private final Inbox<Runnable> inbox = new Inbox<>(Integer.MAX_VALUE);
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private final Survivor survivor;
  private final MemberRecord member;
  private final List<Entry> entries;
  private final MemberFile memberFile;
  private final StartupSync sync;
  private final Wal wal;
  private final String place;
  private final Clock clock;
  private Stage stage = Stage.SYNC;
  private long logStartNanos;

  private GroupRecovery(World world, NodeSettings config, List<byte[]> commands)
      throws IOException {
    this.clock = world.clock();
    this.place = world.disk().place();
    this.survivor = Survivor.read(world, config);
    if (world.disk().usableBytes() < MIN_FREE_BYTES) {
      throw diskFull();
    }
    this.member = survivor.recoveredMember(world.randomness().nextLong() | 1);
    this.entries = survivor.entries(commands, world.randomness().nextLong());
    this.memberFile = new MemberFile(world.disk(), config.identity(), null, inbox, this::failed);
    this.sync =
        new StartupSync(
            world.disk(), survivor.stored().log().tail().end(), inbox::wake, this::failed);
    this.wal =
        new Wal(
            new Wal.Context(world, config.wal(), config.identity(), inbox, false),
            survivor.stored().log(),
            this);
  }

  /**
   * Starts the recovery. The future completes once everything is durable.
   *
   * @throws IOException if the files are damaged or belong to another node
   */
  public static CompletableFuture<Void> start(
      World world, NodeSettings config, List<byte[]> commands) throws IOException {
    Checks.argument(
        commands.stream().allMatch(command -> command.length <= config.limits().maxCommandBytes()),
        "a command is larger than maxCommandBytes");
    GroupRecovery started = new GroupRecovery(world, config, commands);
    Loops.Loop loop = world.loops().start("recover", started, started.done::completeExceptionally);
    started.inbox.setLoop(loop);
    return started.done.whenComplete((result, failure) -> {
      loop.stop();
      started.wal.close();
    });
  }

  @Override
  public long poll(long nowNanos) {
    inbox.drain(Runnable::run);
    if (done.isDone()) {
      return IDLE;
    }
    switch (stage) {
      case SYNC -> {
        if (sync.isSynced()) {
          stage = Stage.MEMBER_FILE;
          memberFile.save(member, this::appendEntries);
        }
      }
      case MEMBER_FILE -> {
        // A write that finds the disk full waits for a retry instead of failing.
        if (memberFile.isWaiting()) {
          failed(diskFull());
        }
      }
      case LOG -> {
        wal.flush();
        // The log also reports a full disk if only its next segment has no room, so wait a while.
        if (wal.isLowOnSpace() && nowNanos - logStartNanos >= FULL_DISK_TIMEOUT_NANOS) {
          failed(diskFull());
        }
        return nowNanos + FULL_DISK_TIMEOUT_NANOS;
      }
    }
    return IDLE;
  }

  private void appendEntries() {
    stage = Stage.LOG;
    logStartNanos = clock.nanoTime();
    SnapshotMeta resetTo = survivor.stored().resetTo();
    if (resetTo != null) {
      wal.reset(resetTo, () -> {});
    }
    wal.append(1, new HardState(survivor.term(), null), entries);
  }

  private IOException diskFull() {
    return new IOException(
        "the disk of " + place + " is full; free space on it, then run the recovery again");
  }

  @Override
  public void persisted(long sequence) {
    done.complete(null);
  }

  @Override
  public void failed(IOException cause) {
    done.completeExceptionally(cause);
  }
}
