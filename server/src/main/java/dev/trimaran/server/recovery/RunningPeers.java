package dev.trimaran.server.recovery;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.PeerAnswers;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The other members of the survivor's cluster that are running.
 *
 * @param list the newest member list that the survivor or a running member has
 * @param running the IDs of the members that answered; never includes the survivor
 */
record RunningPeers(NodeId survivor, MemberList list, Set<NodeId> running) {

  /**
   * Asks the addresses in the stored list and in the flags. The survivor's list may be outdated, so
   * the members of a newer list in an answer are asked too.
   *
   * @throws IOException if TLS hides whether a member is running. Recovering next to a running
   *     majority would split the cluster.
   */
  static RunningPeers ask(NodeIdentity survivor, ServerConfig config, ServerTls tls)
      throws IOException {
    MemberList newest = survivor.list();
    Set<NodeId> running = new HashSet<>();
    Set<HostPort> asked = new HashSet<>();
    Set<HostPort> pending = new LinkedHashSet<>(config.otherPeers());
    pending.addAll(addresses(newest.members(), survivor.self()));
    while (!pending.isEmpty()) {
      PeerAnswers answers = PeerAnswers.ask(pending, addresses(survivor.member()).getFirst(), tls);
      if (!answers.tlsFailures().isEmpty()) {
        throw new IOException(
            ("cannot find out whether the other members are running, because TLS failed (%s)."
                    + " Nothing was changed. Use the same peer TLS settings as the members, or stop"
                    + " the process at %s")
                .formatted(
                    String.join("; ", answers.failures()), answers.tlsFailures().getFirst()));
      }
      asked.addAll(pending);
      for (PeerAnswers.Answer answer : answers.members()) {
        NodeIdentity peer = answer.identity();
        if (peer.clusterId() == survivor.clusterId()) {
          running.add(peer.self());
          newest = peer.list().version() > newest.version() ? peer.list() : newest;
        }
      }
      // A node that rejects the question reports no ID, so it counts as the member at its address.
      for (ClusterMember member : newest.active()) {
        if (addresses(member).stream().anyMatch(answers.oldReleases()::contains)) {
          running.add(member.id());
        }
      }
      pending = new LinkedHashSet<>(addresses(newest.members(), survivor.self()));
      pending.removeAll(asked);
    }
    running.remove(survivor.self());
    return new RunningPeers(survivor.self(), newest, running);
  }

  private static List<HostPort> addresses(Collection<ClusterMember> members, NodeId except) {
    return members.stream()
        .filter(member -> member.state() != ClusterMember.State.REMOVED)
        .filter(member -> !member.id().equals(except))
        .flatMap(member -> addresses(member).stream())
        .toList();
  }

  private static List<HostPort> addresses(ClusterMember member) {
    return member.addresses().stream()
        .map(address -> HostPort.parse("the member list", address))
        .toList();
  }

  /**
   * Returns whether the cluster needs no recovery. The survivor counts, because starting it would
   * give the running voters their majority.
   */
  boolean haveMajority() {
    Set<NodeId> voters = list.voters();
    long others = voters.stream().filter(running::contains).count();
    return others > 0 && others + (voters.contains(survivor) ? 1 : 0) > voters.size() / 2;
  }

  /** Returns the names of the running members. */
  List<String> names() {
    return list.members().stream()
        .filter(member -> running.contains(member.id()))
        .map(ClusterMember::label)
        .toList();
  }
}
