package dev.trimaran.raft.node.kept;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.storageid.LogConfiguration;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.wal.KeptLog;
import dev.trimaran.raft.node.wal.KeptLogReader;
import dev.trimaran.raft.node.wal.Recovery;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Exports the log of a stopped node. The node must be the only voter and must never compact its
 * log. Every stored entry is exported, because the only voter would commit all of them at its next
 * start. The log files are closed when the end of the log is reached.
 */
public final class LogExport {

  private static final int PAGE_ENTRIES = 4096;
  private static final int PAGE_BYTES = 4 << 20;

  private final KeptLogReader reader;
  private final long last;
  private long next = 1;

  /**
   * Opens the log.
   *
   * @throws IOException if the log is damaged or belongs to another node, or if there are other
   *     voters
   */
  public LogExport(Disk disk, NodeSettings config) throws IOException {
    KeptLog log;
    try {
      log = read(disk, config);
    } catch (DamagedFileException e) {
      throw e.on(disk);
    }
    reader = new KeptLogReader(disk, config.identity(), log);
    last = log.lastIndex();
  }

  private static KeptLog read(Disk disk, NodeSettings config) throws IOException {
    MemberRecord members = MemberFile.read(disk, config.identity());
    if (!hasAllData(members, config)) {
      throw new IOException(
          disk.place()
              + " belongs to a node with peers, which may have newer data; back up the cluster"
              + " instead");
    }
    return Objects.requireNonNull(
        Recovery.readKept(disk, config.identity(), Long.MAX_VALUE).kept(),
        "the log must use Retention.KEEP");
  }

  private static boolean hasAllData(@Nullable MemberRecord members, NodeSettings config) {
    Configuration latest = members == null ? null : members.configuration();
    if (members != null && latest != null) {
      return members.state().participates() && LogConfiguration.isOnlyVoter(latest, config.self());
    }
    Checks.argument(config.voters().size() == 1, "the node must be the only voter");
    return members == null
        || members.peerStorageIds().keySet().stream().allMatch(config.self()::equals);
  }

  /** Returns the next batch of entries, or an empty list at the end. */
  public List<Entry> next() throws IOException {
    if (next > last) {
      reader.close();
      return List.of();
    }
    List<Entry> page = reader.read(next, last, PAGE_ENTRIES, PAGE_BYTES);
    next += page.size();
    return page;
  }
}
