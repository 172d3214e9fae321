package dev.trimaran.server.agreement;

import dev.trimaran.base.NodeId;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.PeerAnswers.Answer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares one setting with the other members. The first rule that fits applies.
 *
 * <ol>
 *   <li><b>A conflicting value is confirmed.</b> This node stops, even if it has a majority of its
 *       own, because the confirmed member goes on writing with its value.
 *   <li><b>A majority of the voters has a matching value.</b> This node's value is confirmed for
 *       the rest of its incarnation, so a wrong node that starts later cannot stop this node.
 *   <li><b>A voter has a conflicting value.</b> Neither side knows who is right, so this node waits
 *       for more voters.
 *   <li><b>No conflict is known.</b> This node starts, and keeps asking until rule 1 or 2 applies.
 * </ol>
 *
 * <p>A peer whose confirmed value is {@link SharedSetting#OFF} is no conflict, because this node
 * may be the first one of a rolling restart that enables the feature.
 *
 * @param peers one answer from each other member of this node's cluster that has answered
 */
record SettingCheck(SharedSetting own, NodeIdentity self, List<Answer> peers) {
  Verdict verdict() {
    Optional<Answer> confirmed = conflicts().filter(this::isConfirmedBy).findFirst();
    if (confirmed.isPresent()) {
      return new Verdict.Stop(difference(confirmed.get()));
    }
    if (hasMajority()) {
      return new Verdict.Serve();
    }
    return conflictingVoter()
        .<Verdict>map(peer ->
            new Verdict.Wait(
                difference(peer)
                    + ", and neither has a majority yet. Correct the wrong node, or start the other members"))
        .orElseGet(Verdict.Serve::new);
  }

  boolean hasMajority() {
    return isMajority(peers.stream().filter(peer -> value(peer).filter(own::matches).isPresent()));
  }

  /**
   * Returns why this node must not yet write data that depends on the setting, or an empty string.
   * A member that does not report the setting counts as agreeing.
   */
  String obstacle() {
    Stream<Answer> agreeing = peers.stream().filter(peer -> !differs(peer));
    return peers.stream()
        .filter(peer -> differs(peer) && isConfirmedBy(peer))
        .findFirst()
        .map(this::difference)
        .orElse(
            isMajority(agreeing)
                ? ""
                : "no majority of the voters is known to have the same --" + own.setting().flag());
  }

  Optional<Answer> conflictingVoter() {
    return conflicts()
        .filter(peer -> self.list().voters().contains(peer.identity().self()))
        .findFirst();
  }

  /** Describes the first difference, whether or not it is a conflict. */
  Optional<String> anyDifference() {
    return peers.stream().filter(this::differs).findFirst().map(this::difference);
  }

  private Stream<Answer> conflicts() {
    return peers.stream()
        .filter(peer -> own.rule() != SharedSetting.Rule.ADVISORY && differs(peer))
        .filter(
            peer -> !(isConfirmedBy(peer) && value(peer).orElseThrow().equals(SharedSetting.OFF)));
  }

  private boolean isMajority(Stream<Answer> others) {
    Set<NodeId> voters = self.list().voters();
    long count =
        Stream.concat(Stream.of(self), others.map(Answer::identity))
            .filter(node -> voters.contains(node.self()))
            .count();
    return count > voters.size() / 2;
  }

  private boolean differs(Answer peer) {
    return value(peer).filter(value -> !own.matches(value)).isPresent();
  }

  private boolean isConfirmedBy(Answer peer) {
    return peer.profile().confirmed().contains(own.setting().originalKey());
  }

  private Optional<String> value(Answer peer) {
    return Optional.ofNullable(peer.profile().settings().get(own.setting().originalKey()));
  }

  private String difference(Answer peer) {
    return own.difference(self.name(), peer.identity().name(), value(peer).orElseThrow());
  }
}
