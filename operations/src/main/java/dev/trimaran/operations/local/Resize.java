package dev.trimaran.operations.local;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers.NewNode;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.fault.ProcessFaults;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.member.ChangeMonitor;
import dev.trimaran.operations.member.WaitLimit;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Changes the number of nodes of a running local cluster, for {@code up --nodes}. An interrupted
 * change is completed by running the same command again.
 */
final class Resize {

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private final WritableDirectory cluster;
  private final ProgressListener progress;
  private final UpOptions options;

  /**
   * Creates a resize operation. The caller must hold the directory's lock. The timeout applies to
   * all new nodes together, or to each removal.
   */
  Resize(WritableDirectory cluster, ProgressListener progress, UpOptions options) {
    this.cluster = cluster;
    this.progress = progress;
    this.options = options;
  }

  /** Stops a node gracefully, so that it saves its cache. */
  static void stop(WritableDirectory cluster, Member member, Duration timeout)
      throws IOException, InterruptedException {
    ProcessFaults.endFaults(cluster, List.of(member));
    NodeProcess process = cluster.process(member);
    process.stop();
    if (!process.awaitExit(timeout)) {
      throw TrimaranException.failed(
          "STILL_RUNNING",
          member.name() + " is still shutting down",
          "run this command again when trimaran ps shows that the node has exited");
    }
    process.deletePidFile();
  }

  /** Grows or shrinks the cluster, and returns the nodes that were started. */
  Map<Member, Process> to(int size) throws IOException, InterruptedException {
    List<Member> members = cluster.requireMembers().raftMembers();
    List<String> endpoints = members.stream().map(Member::client).toList();
    try (var client = new MemberClient(endpoints, credentials(), REQUEST_TIMEOUT)) {
      if (size < members.size()) {
        for (Member member : members.subList(size, members.size()).reversed()) {
          remove(client, member);
        }
        return Map.of();
      }
      return grow(client, size - members.size());
    } catch (Denied e) {
      if (cluster.credentials().isPresent()) {
        throw e;
      }
      throw e.withHint(
          "set TRIMARAN_KV_PASSWORD to the password of the key-value store's user root, or stop"
              + " the cluster and start it with trimaran up --secure");
    }
  }

  /** Returns the limit of each wait for the nodes, which may be copying data after a resize. */
  WaitLimit limit() {
    return new WaitLimit(
        options.timeout(),
        options.extendsTimeout() ? () -> List.of(pendingSteps(), cacheKeys()) : null);
  }

  /** Returns what the members wait for, which includes the percentage of each log they have. */
  private List<String> pendingSteps() {
    try (var client =
        new MemberClient(cluster.endpoints(Service.KV), credentials(), REQUEST_TIMEOUT)) {
      return client.list(false).getMembersList().stream().map(ClusterMember::getWaitsFor).toList();
    } catch (TrimaranException e) {
      return List.of(); // The wait itself reports a cluster that does not respond.
    }
  }

  /** Returns the number of keys on each cache node, which changes even within one large shard. */
  private List<Long> cacheKeys() {
    if (!cluster.requireLayout().hasRing()) {
      return List.of();
    }
    var cache =
        new ServiceConfig(
            cluster.endpoints(Service.CACHE), cluster.credentials(Service.CACHE), REQUEST_TIMEOUT);
    try {
      return new CacheConnection(cache, 0)
          .ring(List.of("SHOW")).parts("nodes").stream()
              .map(node -> node.number("held_keys"))
              .toList();
    } catch (TrimaranException e) {
      return List.of();
    }
  }

  /** A cluster that is not secure may still have users, for example after a restore. */
  private Credentials credentials() {
    Credentials own = cluster.credentials(Service.KV);
    String password = options.security().rootPassword().get();
    return own.usesTls() || password.isEmpty()
        ? own
        : own.withLogin(LocalCredentials.KV_USER, password);
  }

  private Map<Member, Process> grow(MemberClient client, int count)
      throws IOException, InterruptedException {
    LocalMembers local = new LocalMembers(cluster);
    List<NewNode> nodes = new ArrayList<>();
    Map<Member, Process> started = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      NewNode node =
          local.addLocked(client, AddMemberRequest.getDefaultInstance(), options.flags().given());
      progress.info("added " + node.member.name());
      nodes.add(node);
      started.put(node.member, node.process);
    }
    new ChangeMonitor(client, progress, limit())
        .await(
            nodes.getLast().change().getListing(),
            nodes.stream().map(node -> node.change().getMember().getId()).toList(),
            () -> nodes.forEach(NewNode::requireAlive));
    return started;
  }

  private void remove(MemberClient client, Member member) throws IOException, InterruptedException {
    LocalMembers local = new LocalMembers(cluster);
    MemberListing listing = client.list(true);
    ClusterMember listed = Listings.named(listing, member.name()).orElse(null);
    if (listed == null) {
      cluster.setRemoved(member);
      return;
    }
    if (listed.getState() != MemberState.LEAVING) {
      var request = RemoveMemberRequest.newBuilder().setMember(member.name()).build();
      MemberChange change = client.change(stub -> stub.remove(request));
      if (!change.getWarning().isEmpty()) {
        progress.note("warning: " + change.getWarning());
      }
      listing = change.getListing();
    }
    new ChangeMonitor(client, progress, limit()).awaitRemoval(listing, listed.getId());
    local.removed(listed);
    if (cluster.process(member).running().isEmpty()) {
      cluster.write(cluster.requireLayout());
      cluster.clear(member);
      progress.info("removed " + member.name() + " and deleted " + cluster.data(member));
    } else {
      progress.info("removed " + member.name() + ", which has not exited yet");
    }
  }
}
