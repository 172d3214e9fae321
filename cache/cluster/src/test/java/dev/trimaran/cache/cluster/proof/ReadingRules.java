package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.proof.ModelPrimary.Read;
import dev.trimaran.cache.cluster.proof.ModelState.Seen;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.util.List;

/**
 * READ QUORUM: the primary reads its own contents, then a round proves that no later primary had
 * acknowledged anything when the read began.
 */
final class ReadingRules {

  private ReadingRules() {}

  static void aReadBegins(ModelSteps steps) {
    ModelState state = steps.state;
    steps.forEachPrimary((node, primary) -> {
      if (steps.allows(Event.READS) && primary.read() == null && !primary.handsOver()) {
        boolean isStale = !state.allAcknowledgedIsIn(node.log());
        Read read = new Read(node.log().position(), List.of(node.member()), isStale);
        steps.add(
            () -> "a READ QUORUM begins at " + node,
            state.with(node.with(primary.withRead(read))).counting(Event.READS));
      }
    });
  }

  /** A member answers unless it has promised a later epoch. */
  static void aMemberAnswersTheRound(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      Read read = primary.read();
      for (ModelNode replica : steps.state.nodes()) {
        if (read != null
            && primary.isInEitherSet(replica.member())
            && replica.promised() <= primary.epoch()
            && !read.answered().contains(replica.member())) {
          List<Member> answered = SetRules.sortedWith(read.answered(), replica.member());
          Read next = new Read(read.position(), answered, read.isStale());
          steps.add(
              () -> replica + " answers the round of " + node,
              steps.state.with(node.with(primary.withRead(next))));
        }
      }
    });
  }

  /** The reply waits for a quorum of both sets, and until the effects it read are acknowledged. */
  static void theReadIsAnswered(ModelSteps steps) {
    ModelState state = steps.state;
    steps.forEachPrimary((node, primary) -> {
      Read read = primary.read();
      if (read != null
          && !primary.handsOver()
          && primary.acknowledged() >= read.position()
          && hasQuorum(read, primary.row().inSync())
          && (hasQuorum(read, primary.asked()) || steps.has(ModelBug.READS_COUNT_THE_OLD_SET))) {
        Seen seen = new Seen(state.seen().replies(), state.seen().hasStaleRead() || read.isStale());
        steps.add(
            () -> node + " answers the read",
            state.with(node.with(primary.withRead(null))).with(seen));
      }
    });
  }

  private static boolean hasQuorum(Read read, List<Member> set) {
    return set.stream().filter(read.answered()::contains).count() >= Row.quorum(set);
  }
}
