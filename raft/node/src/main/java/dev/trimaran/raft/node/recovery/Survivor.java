package dev.trimaran.raft.node.recovery;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.apply.Machine;
import dev.trimaran.raft.node.apply.ReplicatedState;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StoredLog;
import dev.trimaran.raft.node.requests.CommandCodec;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.snapshot.SnapshotStore;
import dev.trimaran.raft.node.startup.StoredState;
import dev.trimaran.raft.node.storageid.Fence;
import dev.trimaran.raft.node.storageid.LogConfiguration;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.storageid.MemberState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The files of one group on the node that is to be recovered, and the records that a recovery adds.
 *
 * @param member the content of the member file, or null if the file is missing or damaged
 */
public record Survivor(NodeSettings config, StoredState stored, @Nullable MemberRecord member) {

  /**
   * The amount by which a recovery raises the term. The former members may have held elections that
   * the survivor missed, and may hold more if they return. The step puts the recovered group beyond
   * all of their terms, so that no entry of theirs can be mistaken for one of the survivor's (Log
   * Matching), and so that the {@link Fence} recognizes their leaders.
   */
  static final long TERM_STEP = 1_000_000;

  /** Reads the files without changing them. This method blocks. */
  public static Survivor read(World world, NodeSettings config) throws IOException {
    StoredState stored = StoredState.read(world, config);
    try {
      return new Survivor(config, stored, MemberFile.read(world.disk(), config.identity()));
    } catch (DamagedFileException e) {
      return new Survivor(config, stored, null); // the recovery replaces the file
    }
  }

  /** Returns the end of the log and the latest known members. */
  public StoredLog describe() {
    List<Entry> entries = stored.restored().entries();
    SnapshotMeta snapshot = stored.restored().snapshot();
    boolean caughtUp =
        stored.log().truncation() == null
            && !stored.isEmpty()
            && (member == null || member.state().participates());
    Configuration inFile = member == null ? null : member.configuration();
    Configuration latest = caughtUp || inFile == null ? inLog() : inFile;
    if (!entries.isEmpty()) {
      return new StoredLog(entries.getLast().term(), entries.getLast().index(), latest, caughtUp);
    }
    return snapshot == null
        ? new StoredLog(0, 0, latest, caughtUp)
        : new StoredLog(snapshot.term(), snapshot.index(), latest, caughtUp);
  }

  /** Applies the snapshot and all later entries, as the node would after a recovery. */
  public void applyTo(Machine machine, Disk disk) throws IOException {
    var state = new ReplicatedState(machine, alone());
    SnapshotStore.Stored snapshot = stored.snapshot();
    if (snapshot != null) {
      state.restore(disk, snapshot.path(), config.identity());
    }
    long restored = state.index();
    state.replay(
        stored.restored().entries().stream().filter(entry -> entry.index() > restored).toList(),
        disk,
        () -> false);
  }

  private Configuration inLog() {
    return LogConfiguration.latest(stored.restored(), config.voters());
  }

  /** Returns the term of the recovery. An interrupted attempt may have left a later fence. */
  long term() {
    Fence earlier = member == null ? null : member.fence();
    long known = Math.max(stored.restored().hardState().term(), describe().lastTerm());
    return Math.max(known, earlier == null ? 0 : earlier.term()) + TERM_STEP;
  }

  /** Returns the member file's content after the recovery. */
  MemberRecord recoveredMember(long newStorageId) {
    Set<NodeId> removed = new TreeSet<>(inLog().members());
    if (member != null) {
      removed.addAll(describe().configuration().members());
      removed.addAll(member.peerStorageIds().keySet());
      if (member.fence() != null) {
        removed.addAll(member.fence().removed());
      }
    }
    removed.remove(config.self());
    return new MemberRecord(
        member == null ? newStorageId : member.storageId(),
        MemberState.MEMBER,
        Map.of(),
        alone(),
        new Fence(term(), removed));
  }

  /**
   * Returns the entries to append. The existing entries all stay, because the survivor cannot know
   * which of them were committed and acknowledged to a client. The configuration comes last, so its
   * presence shows that the recovery is complete.
   */
  List<Entry> entries(List<byte[]> commands, long session) {
    long index = describe().lastIndex();
    List<Entry> entries = new ArrayList<>();
    long sequence = 0;
    for (byte[] command : commands) {
      sequence++;
      byte[] data = CommandCodec.encode(session, sequence, sequence, command);
      entries.add(new Entry(++index, term(), EntryKind.COMMAND, data));
    }
    entries.add(
        new Entry(++index, term(), EntryKind.CONFIGURATION, ConfigurationCodec.encode(alone())));
    return entries;
  }

  private Configuration alone() {
    return Configuration.of(Set.of(config.self()));
  }
}
