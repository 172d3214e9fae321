package dev.trimaran.server.identity;

import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Start;
import dev.trimaran.server.identity.PeerAnswers.Answer;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the action of a node with an empty data directory, given its flags and the answers of the
 * addresses in those flags. The first rule that fits applies.
 *
 * <ol>
 *   <li><b>No answer.</b> A node with {@code --join} asks again, because founding a cluster would
 *       split the data. So does a node that rejoins: it cannot proceed without its peers anyway,
 *       and its flags may no longer yield its ID or the first voters of each group. A node that
 *       expects an existing cluster also asks again if TLS prevents an answer, because a reload of
 *       the certificates can fix that. Any other node acts on its flags.
 *   <li><b>The members have never changed</b>, and this node is a founder without {@code --join}.
 *       The node acts on its flags, and each Raft group checks whether it has run before.
 *   <li><b>The list does not have this node's address and name.</b> The node waits for {@code
 *       member add}. A node that added itself would come back after its removal (KAFKA-19850).
 *   <li><b>The member has run before.</b> The node needs {@code rejoin}, because its disk may only
 *       be unmounted.
 *   <li><b>The member has never started.</b> The node joins.
 * </ol>
 *
 * <p>An answer may be stale. Staleness cannot harm safety, because a joining node votes only after
 * a leader has admitted it, and peers reject an ID that has been removed.
 */
final class JoinRules {

  /** The next step of the node. */
  sealed interface Decision {}

  /** Start with this identity. */
  record Run(NodeIdentity identity) implements Decision {}

  /** Log the reason and ask again. */
  record Wait(String reason) implements Decision {}

  /** Exit with an error. */
  record Refuse(String reason) implements Decision {}

  private final ServerConfig config;
  private final NodeIdentity flags;
  private final boolean hasJoinFlag;
  private final String name;
  private final HostPort address;

  JoinRules(ServerConfig config) {
    this.config = config;
    this.flags = NodeIdentity.fromFlags(config);
    this.hasJoinFlag = !config.cluster().join().isEmpty();
    this.name = config.member().name();
    this.address = config.selfSpec().peers().getFirst();
  }

  Decision decide(PeerAnswers answers) {
    Optional<String> oldRelease = answers.oldReleaseError();
    if (oldRelease.isPresent()) {
      return new Refuse(oldRelease.get());
    }
    if (answers.members().isEmpty()) {
      return withoutAnswer(answers);
    }
    Optional<Answer> ofFlags =
        hasJoinFlag ? Optional.empty() : answers.ofCluster(flags.clusterId());
    Answer newest = ofFlags.orElse(answers.members().getFirst());
    long clusterId = newest.identity().clusterId();
    if (ofFlags.isEmpty()
        && answers.members().stream().anyMatch(one -> one.identity().clusterId() != clusterId)) {
      return new Refuse(
          "the addresses in %s belong to different clusters (%s); list only the members of one cluster"
              .formatted(hasJoinFlag ? "--join" : "--initial-cluster", answers.describeClusters()));
    }
    MemberList list = newest.identity().list();
    Optional<ClusterMember> listed = list.active().stream().filter(this::hasOwnAddress).findFirst();
    if (!hasJoinFlag && !list.hasChanged()) {
      if (ofFlags.isPresent()) {
        return onFlags(flags.withList(list));
      }
      if (listed.filter(member -> !member.hasStarted()).isPresent()
          && config.cluster().start() == Start.NEW) {
        // The founders' flags disagree, and either side may be right. The two clusters reject each
        // other's connections and log both IDs. A member that has started is different: its flags
        // may have followed a 'member update', and acting on them would found a second cluster.
        return onFlags(flags);
      }
    }
    return listed.isPresent() ? asListed(newest, listed.get()) : asUnknown(newest);
  }

  private Decision withoutAnswer(PeerAnswers answers) {
    if (!answers.tlsFailures().isEmpty()
        && (hasJoinFlag || config.cluster().start() != Start.NEW)) {
      return new Wait(
          "no member answers (%s). Check the peer TLS settings of this node and of the members"
              .formatted(String.join("; ", answers.failures())));
    }
    boolean rejoins = config.cluster().start() == Start.REJOIN;
    if (!hasJoinFlag && !rejoins) {
      return onFlags(flags);
    }
    if (answers.failures().isEmpty()) {
      return new Refuse(
          "--initial-cluster-state is rejoin, but this node has no other voter to get its data from."
              + " Name a running member with --join, or start the node without rejoin on its old"
              + " directory or on a restored backup");
    }
    return new Wait(
        "no member answers (%s). Check that %s lists the peer address of a running member"
            .formatted(
                String.join("; ", answers.failures()),
                hasJoinFlag ? "--join" : "--initial-cluster"));
  }

  private Decision onFlags(NodeIdentity identity) {
    if (config.cluster().start() != Start.EXISTING) {
      return new Run(identity);
    }
    return new Refuse(
        ("the data directory %s is empty, but --initial-cluster-state is existing. Check --data-dir,"
                + " and that its volume is mounted. If this member has lost its data and the other"
                + " members are running, start it with --initial-cluster-state rejoin. If it is a"
                + " new member, add it with 'trimaran member add' and check that the other members"
                + " in --initial-cluster are running. Use --initial-cluster-state new only to create"
                + " a cluster without any data")
            .formatted(config.member().dataDir()));
  }

  private Decision asListed(Answer answer, ClusterMember member) {
    NodeIdentity cluster = answer.identity();
    if (!member.name().isEmpty() && !member.name().equals(name)) {
      return new Wait(
          ("in cluster %s, the peer address %s belongs to the member %s, but this node is named %s."
                  + " Correct --name or --advertise-peer")
              .formatted(cluster.cluster(), address, member.name(), name));
    }
    if (member.name().isEmpty() && named(cluster.list()).isPresent()) {
      return new Refuse(
          "cluster %s already has another member named %s; choose another --name"
              .formatted(cluster.cluster(), name));
    }
    if (member.hasStarted() && config.cluster().start() != Start.REJOIN) {
      return new Refuse(
          ("%s has run in cluster %s before, but its data directory %s is empty. Check --data-dir,"
                  + " and that its volume is mounted. If the data is lost, start this node with"
                  + " --initial-cluster-state rejoin")
              .formatted(name, cluster.cluster(), config.member().dataDir()));
    }
    return new Run(cluster.forMember(member.id(), name));
  }

  private Decision asUnknown(Answer answer) {
    NodeIdentity cluster = answer.identity();
    Optional<ClusterMember> namesake = named(cluster.list());
    if (namesake.isPresent()) {
      return new Wait(
          ("cluster %s lists %s at %s, but this node advertises %s. Correct --advertise-peer or"
                  + " --name, or run: trimaran member update %s %s")
              .formatted(
                  cluster.cluster(),
                  name,
                  String.join(",", namesake.get().addresses()),
                  address,
                  name,
                  address));
    }
    return new Wait(
        ("the node at %s belongs to cluster %s, and %s is not a member of that cluster. To add it,"
                + " run: trimaran member add %s %s")
            .formatted(answer.address(), cluster.cluster(), name, name, address));
  }

  private Optional<ClusterMember> named(MemberList list) {
    return list.active().stream().filter(member -> member.name().equals(name)).findFirst();
  }

  private boolean hasOwnAddress(ClusterMember member) {
    return hasAny(member, config.selfSpec().peers());
  }

  /** Returns whether the member is listed with one of the addresses. */
  static boolean hasAny(ClusterMember member, List<HostPort> addresses) {
    return addresses.stream()
        .anyMatch(one -> member.addresses().stream().anyMatch(one.toString()::equalsIgnoreCase));
  }
}
