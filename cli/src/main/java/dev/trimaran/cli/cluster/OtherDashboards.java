package dev.trimaran.cli.cluster;

import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The addresses at which the dashboard can be opened while the first node is down. */
public final class OtherDashboards {

  private OtherDashboards() {}

  /** Returns a line that names the addresses, unless the cluster has only one node. */
  public static Optional<String> hint(ClusterDirectory cluster) {
    Layout layout = cluster.requireMembers();
    List<Layout.Member> members = layout.raftMembers();
    String scheme = cluster.credentials().isPresent() ? "https://" : "http://";
    // Two alternatives fit on a line.
    String others =
        members.stream()
            .skip(1)
            .limit(2)
            .map(member -> scheme + layout.dashboard(member))
            .collect(Collectors.joining(" or "));
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of("if " + members.getFirst().name() + " is down: " + others);
  }
}
