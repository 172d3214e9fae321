package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.fault.ProcessFaults;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.process.PortCheck;
import dev.trimaran.operations.local.process.Readiness;
import dev.trimaran.operations.local.process.Spawner;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the directory of a local cluster consistent with the cluster's member list. */
public final class LocalMembers {

  /** How long to wait for a removed node to exit. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

  private final WritableDirectory cluster;

  /** The layout before the change, which still contains the nodes that the change removes. */
  private final Layout before;

  LocalMembers(WritableDirectory cluster) {
    this.cluster = cluster;
    this.before = cluster.requireMembers();
  }

  public static LocalMembers in(Path directory) {
    return new LocalMembers(new WritableDirectory(directory));
  }

  /** A node that has been added to the member list and started. */
  public static final class NewNode {

    private final WritableDirectory cluster;
    private final MemberChange change;
    final Member member;
    final Process process;

    private NewNode(
        WritableDirectory cluster, MemberChange change, Member member, Process process) {
      this.cluster = cluster;
      this.change = change;
      this.member = member;
      this.process = process;
    }

    public MemberChange change() {
      return change;
    }

    /** Throws an error with the end of the node's log if the node has exited. */
    public void requireAlive() {
      if (process.isAlive() || cluster.isRemoved(member)) {
        return;
      }
      try {
        // The flags that only this node received may be the cause, so its next start omits them.
        SavedFlags.add(cluster, member, ServerFlags.NONE, true);
        TrimaranException exit = Readiness.nodeExitedError(cluster, member, process);
        throw exit.withHint(
            exit.hint()
                + "; start the node again with trimaran up and any flags after --, or cancel its"
                + " addition with trimaran"
                + " member remove "
                + member.name());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Adds a member with the next free name and ports, and starts it.
   *
   * @param request the request without a name and an address
   */
  public NewNode add(MemberClient client, AddMemberRequest request) throws IOException {
    if (before.hasLoneStandaloneCache()) {
      throw TrimaranException.wrongState(
          "STANDALONE_CACHE",
          "n1 runs a standalone cache, and must be restarted before other nodes can share it",
          "grow the cluster with trimaran up --nodes 2, which does that");
    }
    try (FileChannel _ = cluster.lock()) {
      return addLocked(client, request, ServerFlags.NONE);
    }
  }

  /**
   * Like {@link #add}, for a caller that holds the directory's lock. The member is added before the
   * layout is written, so a rejected request changes nothing. If the command is interrupted between
   * the two steps, the next attempt finds the member in the list and continues.
   */
  NewNode addLocked(MemberClient client, AddMemberRequest request, ServerFlags serverFlags)
      throws IOException {
    MemberListing listing = client.list(false);
    Layout current = cluster.requireMembers();
    int number = freeNumber(current, listing);
    Layout layout = withNode(current, number);
    Member member = layout.member(number);
    PortCheck.requireFree(layout, List.of(member));
    if (cluster.isChaosAllowed()) {
      PortCheck.requireDashboards(layout, List.of(member));
    }
    AddMemberRequest complete =
        request.toBuilder()
            .setName(member.name())
            .addPeerAddresses(Spawner.advertisedPeer(member))
            .build();
    MemberChange change =
        Listings.named(listing, member.name())
            .map(added -> MemberChange.newBuilder().setMember(added).setListing(listing).build())
            .orElseGet(() -> client.change(stub -> stub.add(complete)));
    cluster.resetMarks(member);
    List<String> flags = SavedFlags.add(cluster, member, serverFlags, true).words();
    cluster.write(layout);
    return new NewNode(cluster, change, member, new Spawner(cluster, layout, flags).start(member));
  }

  private static Layout withNode(Layout layout, int number) {
    return layout.withRaftNodes(
        Stream.concat(layout.raftNodes().stream(), Stream.of(number)).toList());
  }

  /** Returns the lowest node number that neither this directory nor the member list uses. */
  private int freeNumber(Layout layout, MemberListing listing) {
    return IntStream.rangeClosed(layout.nodes() + 1, Layout.MAX_TOTAL_NODES)
        .filter(number -> !layout.members().contains(layout.member(number)))
        .filter(number -> cluster.isVacant(layout.member(number)))
        .filter(number -> {
          Member candidate = withNode(layout, number).member(number);
          return Listings.named(listing, candidate.name())
              .map(listed -> isInterruptedAddition(listed, candidate))
              .orElse(true);
        })
        .findFirst()
        .orElseThrow(() ->
            TrimaranException.failed(
                "TOO_MANY_NODES",
                "all " + Layout.MAX_TOTAL_NODES + " node names of the local cluster are in use",
                "delete the data directories of removed nodes in " + cluster.path()));
  }

  private static boolean isInterruptedAddition(ClusterMember listed, Member candidate) {
    return listed.getRelease().isEmpty() && !listed.getReachable() && isSame(listed, candidate);
  }

  /**
   * Returns whether a listed member is the local node, rather than a remote node with the same
   * name.
   */
  private static boolean isSame(ClusterMember listed, Member local) {
    return listed.getName().equals(local.name())
        && listed.getPeerUrlsList().stream().anyMatch(url -> url.endsWith(":" + local.peerPort()));
  }

  private Optional<Member> local(ClusterMember listed) {
    return before.raftMembers().stream().filter(local -> isSame(listed, local)).findFirst();
  }

  /**
   * Rejects the removal of the node that runs a standalone cache. The member list cannot protect
   * that cache, because the cache belongs to no Raft group.
   */
  public void requireNoStandaloneCache(ClusterMember listed) {
    if (!before.hasRing() && local(listed).filter(node -> node.cachePort() != 0).isPresent()) {
      throw TrimaranException.wrongState(
          "STANDALONE_CACHE",
          listed.getName() + " runs a standalone cache, whose data no other node holds",
          "replicate the cache first with trimaran down and trimaran up --cache-shards 1");
    }
  }

  /** Returns the data directory of a member, or empty if the member is not a local node. */
  public Optional<Path> dataDirectory(ClusterMember listed) {
    return local(listed).map(cluster::data);
  }

  /**
   * Records that a member has been removed, so that {@code up} does not start it again. If the
   * member is a running local node, waits for it to exit.
   */
  public void removed(ClusterMember listed) throws IOException, InterruptedException {
    Member member = local(listed).orElse(null);
    if (member == null) {
      return;
    }
    cluster.setRemoved(member);
    ProcessFaults.endFaults(cluster, List.of(member));
    cluster.process(member).awaitExit(EXIT_TIMEOUT);
  }
}
