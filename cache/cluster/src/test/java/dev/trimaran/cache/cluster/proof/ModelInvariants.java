package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelState.Reply;
import dev.trimaran.cache.cluster.table.Member;
import java.util.List;
import java.util.Optional;

/** The invariants that must hold in every state. */
final class ModelInvariants {

  enum Violation {
    ACKNOWLEDGED_WRITE_LOST,
    TWO_PRIMARIES_ACKNOWLEDGE_IN_ONE_EPOCH,
    STALE_READ_QUORUM,
    EQUAL_POSITIONS_WITH_DIFFERENT_CONTENTS
  }

  private ModelInvariants() {}

  static Optional<Violation> violation(ModelState state) {
    Member primary = state.row().primary();
    if (state.isRunning(primary) && !state.allAcknowledgedIsIn(state.node(primary).log())) {
      return Optional.of(Violation.ACKNOWLEDGED_WRITE_LOST);
    }
    if (haveTwoAuthorsInOneEpoch(state.seen().replies())) {
      return Optional.of(Violation.TWO_PRIMARIES_ACKNOWLEDGE_IN_ONE_EPOCH);
    }
    if (state.seen().hasStaleRead()) {
      return Optional.of(Violation.STALE_READ_QUORUM);
    }
    List<ModelNode> nodes = state.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      for (int j = 0; j < i; j++) {
        if (differAtEqualVersions(nodes.get(i).log(), nodes.get(j).log())) {
          return Optional.of(Violation.EQUAL_POSITIONS_WITH_DIFFERENT_CONTENTS);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean haveTwoAuthorsInOneEpoch(List<Reply> replies) {
    for (Reply one : replies) {
      for (Reply other : replies) {
        if (one.epoch() == other.epoch() && !one.primary().equals(other.primary())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Two logs that contain the same version must be equal up to that version. */
  private static boolean differAtEqualVersions(ModelLog one, ModelLog other) {
    boolean differ = false;
    for (int position = 1; position <= Math.min(one.position(), other.position()); position++) {
      differ |= !one.at(position).equals(other.at(position));
      if (differ && one.versionAt(position) == other.versionAt(position)) {
        return true;
      }
    }
    return false;
  }
}
