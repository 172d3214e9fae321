package dev.trimaran.server.dashboard;

import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a dashboard shows, and their membership states. These are the nodes of {@code
 * --dashboard-nodes}, plus the members that were added later, minus the removed members. Without
 * that flag, a dashboard contacts no other dashboard. This class is thread-safe.
 */
final class DashboardNodes {

  /** The name under which a member publishes the address of its dashboard. */
  private static final String ATTRIBUTE = "dashboard";

  private static final long REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** One row of the dashboard's table of members. */
  record Member(String name, String state, String address, boolean reachable, String waitsFor) {}

  private final @Nullable Membership membership;
  private final String self;
  private final boolean discovers;
  private final SequencedMap<String, HostPort> addresses;
  private List<Member> members = List.of();
  private long refreshedNanos = System.nanoTime() - REFRESH_INTERVAL_NANOS;

  DashboardNodes(ServerConfig.Dashboard config, String self, @Nullable Membership membership) {
    this.membership = membership;
    this.self = self;
    discovers = !config.nodes().isEmpty();
    addresses = new LinkedHashMap<>(config.nodes());
    addresses.putIfAbsent(self, config.listen());
    if (membership != null) {
      membership.publish(ATTRIBUTE, config.nodes().getOrDefault(self, config.listen()).toString());
    }
  }

  boolean isSelf(String name) {
    return name.equals(self);
  }

  /** Returns the address of each node's dashboard. */
  synchronized SequencedMap<String, HostPort> addresses() {
    refresh();
    return new LinkedHashMap<>(addresses);
  }

  /** Returns the members as of the latest refresh, which is at most a few seconds old. */
  synchronized List<Member> members() {
    refresh();
    return members;
  }

  /** Asks the peers only while the dashboard is in use, and does not wait for their responses. */
  private void refresh() {
    if (membership != null && System.nanoTime() - refreshedNanos >= REFRESH_INTERVAL_NANOS) {
      refreshedNanos = System.nanoTime();
      List<ClusterMember> all = membership.list().members();
      var _ = membership.status().thenAccept(statuses -> update(all, statuses));
    }
  }

  private synchronized void update(List<ClusterMember> all, List<MemberStatus> statuses) {
    members = statuses.stream().map(DashboardNodes::row).toList();
    for (ClusterMember member : all) {
      String name = member.name();
      if (!name.equals(self) && members.stream().noneMatch(row -> row.name().equals(name))) {
        addresses.remove(name);
      }
    }
    for (MemberStatus status : statuses) {
      // A configured address takes precedence, unless the name has passed to a new member.
      String name = status.member().name();
      boolean isReused = all.stream().filter(member -> member.name().equals(name)).count() > 1;
      if (discovers
          && status.member().isActive()
          && !name.isEmpty()
          && (isReused || !addresses.containsKey(name))) {
        published(status).ifPresent(address -> addresses.put(name, address));
      }
    }
  }

  private static Member row(MemberStatus status) {
    ClusterMember member = status.member();
    return new Member(
        member.label(),
        member.state().name().toLowerCase(Locale.ROOT),
        String.join(", ", member.addresses()),
        status.reachable(),
        status.waitsFor());
  }

  /** Returns the address of a member's dashboard, if it has one that this machine can reach. */
  private static Optional<HostPort> published(MemberStatus status) {
    try {
      HostPort listen = HostPort.parse(ATTRIBUTE, status.attributes().getOrDefault(ATTRIBUTE, ""));
      HostPort peer = HostPort.parse(ATTRIBUTE, status.member().addresses().getFirst());
      if (listen.isWildcard()) {
        return Optional.of(new HostPort(peer.host(), listen.port()));
      }
      return listen.isLoopback() && !peer.isLoopback() ? Optional.empty() : Optional.of(listen);
    } catch (ConfigException e) {
      return Optional.empty(); // The member is unreachable or has no dashboard.
    }
  }
}
