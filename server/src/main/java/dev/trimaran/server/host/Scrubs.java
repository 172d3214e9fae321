package dev.trimaran.server.host;

import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import dev.trimaran.server.metrics.ScrubMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.List;

/** Connects the scrubs of a server's Raft groups to its metrics and to its own files. */
public final class Scrubs {

  /** The group of the member list, which has the highest ID and runs on every member. */
  private static final int MEMBER_GROUP = (int) MemberList.GROUP;

  private static final String CLUSTER_FILE = "member/cluster";

  private Scrubs() {}

  /** Returns a callback that registers the metrics of all groups. */
  public static MultiCollector metrics(RaftHost host) {
    return new ScrubMetrics(host.groups(), MEMBER_GROUP);
  }

  /** Adds {@code member/cluster} to the scrub of the running group with the highest ID. */
  public static void includeClusterFile(RaftHost host) {
    for (int group = MEMBER_GROUP; group >= 1; group--) {
      RaftNode node = host.groups().node(group);
      if (node != null) {
        node.healing().include(new ClusterFileScrub(host));
        return;
      }
    }
  }

  /**
   * Adapts {@link RaftHost#repairClusterFile}, which verifies and rewrites the file in one call.
   * The scrub counts only damage that it sees twice, so the finding is repeated until the scrub
   * asks for the repair.
   */
  private static final class ClusterFileScrub implements ScrubbedFiles {
    private final RaftHost host;
    private boolean wasDamaged;

    ClusterFileScrub(RaftHost host) {
      this.host = host;
    }

    @Override
    public List<String> list() {
      return List.of(CLUSTER_FILE);
    }

    @Override
    public String describe(String name) {
      return host.world().disk().describe(name);
    }

    @Override
    public FileCheck check(String name) {
      return () -> {
        wasDamaged |= host.repairClusterFile();
        if (wasDamaged) {
          throw new DamagedFileException(name, 0, "its checksum does not match");
        }
        return 0;
      };
    }

    @Override
    public void repair(String name) {
      wasDamaged = false;
    }
  }
}
