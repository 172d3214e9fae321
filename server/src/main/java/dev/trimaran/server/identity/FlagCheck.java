package dev.trimaran.server.identity;

import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.MemberSpec;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.PeerAnswers.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares a server's flags with the identity in its data directory. The directory decides, and the
 * flags may be outdated or absent. However, flags that describe another node or cluster suggest a
 * wrong directory, and serving its data would be worse than not starting.
 *
 * @param stored the identity in the data directory
 */
record FlagCheck(ServerConfig config, NodeIdentity stored) {

  /** Returns the other nodes' addresses in the flags that the stored list does not explain. */
  List<HostPort> unlistedAddresses() {
    if (stored.isSameMember(NodeIdentity.fromFlags(config)) && config.cluster().join().isEmpty()) {
      return List.of();
    }
    return config.otherPeers().stream()
        .filter(address ->
            stored.list().members().stream()
                .noneMatch(member -> JoinRules.hasAny(member, List.of(address))))
        .toList();
  }

  /**
   * Throws if the flags contradict the directory.
   *
   * @param answers the answers of the {@link #unlistedAddresses}
   */
  void verify(PeerAnswers answers) throws IOException {
    NodeIdentity flags = NodeIdentity.fromFlags(config);
    // A founder whose flags still yield its IDs may be renamed, because the IDs omit the names.
    if (!stored.isSameMember(flags) && !stored.name().equals(flags.name())) {
      throw contradiction(
          "but this node is named " + flags.name(),
          "Check --data-dir and --name; a new member needs an empty directory");
    }
    // Later members never needed the token, so their flags may hold any value.
    if (config.cluster().isTokenGiven()
        && stored.founders().contains(stored.self())
        && !stored.token().equals(flags.token())) {
      throw contradiction(
          "which was founded with another --initial-cluster-token",
          "Check --data-dir, or start this node with its original token or without a token");
    }
    Optional<Answer> foreign =
        answers.members().stream()
            .filter(answer ->
                isMeantForThisNode(answer) && answers.ofCluster(stored.clusterId()).isEmpty())
            .findFirst();
    if (foreign.isPresent()) {
      throw contradiction(
          "but the flags name the node at %s, which belongs to cluster %s"
              .formatted(foreign.get().address(), foreign.get().identity().cluster()),
          "Check --data-dir, --join and --initial-cluster. A new member needs an empty directory");
    }
    if (hasAlwaysBeenAlone() && expectsPeers(flags)) {
      throw contradiction(
          "which has never had another member, but the flags name other members",
          "To let this node join another cluster, give it an empty directory. To grow this cluster,"
              + " start this node without --join and without other members in --initial-cluster,"
              + " and then run 'trimaran member add'");
    }
  }

  /**
   * Returns whether another cluster is the one that the flags describe, rather than an unrelated
   * cluster at one of their addresses.
   */
  private boolean isMeantForThisNode(Answer answer) {
    return answer.identity().list().active().stream()
            .anyMatch(member -> JoinRules.hasAny(member, config.selfSpec().peers()))
        || (config.cluster().join().contains(answer.address()) && !stored.list().hasChanged());
  }

  private boolean hasAlwaysBeenAlone() {
    return !stored.list().hasChanged() && stored.list().members().size() == 1;
  }

  /** A restored node is exempt if it keeps the flags of the cluster that it is going to rebuild. */
  private boolean expectsPeers(NodeIdentity flags) {

    return !config.cluster().join().isEmpty()
        || (!stored.isRestored() && flags.founders().size() > 1);
  }

  private IOException contradiction(String problem, String remedy) {
    return new IOException(
        "the data directory %s belongs to node %s (%s) of cluster %s, %s. Nothing was changed. %s"
            .formatted(
                config.member().dataDir(),
                stored.self(),
                stored.name(),
                stored.cluster(),
                problem,
                remedy));
  }

  /** Describes the flags that do not have the effect that the operator may expect. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    List<HostPort> own = config.selfSpec().peers();
    ClusterMember self = stored.member();
    if (!own.getFirst().isWildcard() && !JoinRules.hasAny(self, own)) {
      warnings.add(
          ("the flags give this node the peer address %s, but the member list has %s. If the node"
                  + " has moved, run: trimaran member update %s %s")
              .formatted(
                  own.getFirst(),
                  String.join(",", self.addresses()),
                  self.label(),
                  own.getFirst()));
    }
    if (config.cluster().isTokenGiven() && !stored.token().equals(config.cluster().token())) {
      warnings.add(
          "--initial-cluster-token differs from the token with which the cluster was founded, and"
              + " has no effect. Remove it; only a new cluster can have another token");
    }
    for (MemberSpec spec : config.cluster().members()) {
      boolean isListed =
          stored.list().members().stream()
              .anyMatch(
                  one -> one.name().equals(spec.name()) || JoinRules.hasAny(one, spec.peers()));
      if (!isListed && !spec.name().equals(config.member().name())) {
        warnings.add(
            ("--initial-cluster names %s, which this node does not know as a member. The flag adds"
                    + " no members after the first start; to add one, run: trimaran member add %s %s")
                .formatted(spec.name(), spec.name(), spec.peers().getFirst()));
      }
    }
    return warnings;
  }
}
