package dev.trimaran.cache.cluster.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.proof.ModelInvariants.Violation;
import dev.trimaran.cache.cluster.proof.ModelLog.Effect;
import dev.trimaran.cache.cluster.proof.ModelSearch.Outcome;
import dev.trimaran.cache.cluster.proof.ModelState.Reply;
import dev.trimaran.cache.cluster.proof.ShardModel.Rule;
import dev.trimaran.testsupport.Seeds;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The sound rules give no violation, and each planted bug gives one.
 *
 * <ul>
 *   <li>{@code -Dproof.print=true} prints statistics, and the trace of each bug.
 *   <li>{@code -Dproof.bounds="nodes=3 members=2 writes=2 failovers=2 changes=1"} searches the
 *       sound rules within these bounds; {@link ModelBounds.Event} has the names. A state takes
 *       about 500 bytes of heap.
 * </ul>
 */
class ShardModelTest {

  private static final int RUNS = 500;
  private static final int TRIES = 1_500;

  /** After this trace, only A has write 1, and only B has the barrier of epoch 2. */
  private static final List<String> TWO_FAILOVERS =
      List.of(
          "A#1 executes write 1",
          "B#1 is fenced at 1.1",
          "C#1 is fenced at 1.1",
          "the controller names B#1 for epoch 2",
          "B#1 begins epoch 2 with a barrier",
          "A#1 is fenced at 1.2",
          "C#1 is fenced at 1.1",
          "the controller names A#1 for epoch 3");

  /** Bounds that expose a bug, and the steps to take before the search begins. */
  private record Hunt(String bounds, List<String> opening) {
    Hunt(String bounds) {
      this(bounds, List.of());
    }

    Outcome search(ModelBug bug) {
      return ModelSearch.exhaustive(new ShardModel(ModelBounds.of(bounds), bug), opening);
    }
  }

  private static Hunt hunt(ModelBug bug) {
    return switch (bug) {
      case NONE -> throw new IllegalArgumentException("no bug");
      case CHANGE_ASKED_TOO_EARLY, WRITES_COUNT_THE_OLD_SET ->
          new Hunt("nodes=2 members=1 writes=1 failovers=1 changes=1");
      case TOO_FEW_FENCED, ANY_MEMBER_TAKES_OVER, FENCED_MEMBER_ACKNOWLEDGES ->
          new Hunt("nodes=3 writes=1 failovers=1");
      case LATE_RESYNC_IS_TAKEN ->
          new Hunt("nodes=2 members=1 writes=1 failovers=1 changes=1 resyncs=1 delays=1");
      case COUNTED_BY_NODE -> new Hunt("nodes=3 writes=1 failovers=1 restarts=1");
      case NO_WAIT_FOR_THE_BARRIER -> new Hunt("nodes=3 writes=1 failovers=3", TWO_FAILOVERS);
      case READS_COUNT_THE_OLD_SET ->
          new Hunt("nodes=2 members=1 writes=1 reads=1 failovers=1 changes=2");
      case HANDOVER_TIMES_OUT -> new Hunt("nodes=3 writes=1 handovers=1");
      case RESYNC_IN_PLACE -> new Hunt("nodes=3 writes=1 failovers=1 resyncs=1");
    };
  }

  static List<String> soundBounds() {
    String wanted = System.getProperty("proof.bounds");
    return wanted != null
        ? List.of(wanted)
        : List.of(
            "nodes=2 writes=2 failovers=2 changes=1",
            "nodes=2 members=1 writes=1 failovers=1 changes=1 resyncs=1 restarts=1",
            "nodes=2 writes=1 failovers=1 handovers=1 renewals=1",
            "nodes=3 writes=1 failovers=1 changes=1");
  }

  private static void print(String line) {
    if (Boolean.getBoolean("proof.print")) {
      System.out.println(line);
    }
  }

  private static void assertSound(Outcome outcome, String where) {
    assertThat(outcome.violation()).as("%s: %s", where, outcome).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("soundBounds")
  @Tag("slow")
  void exhaustiveSearchFindsNoViolationInTheCorrectProtocol(String bounds) {
    Outcome outcome = new Hunt(bounds).search(ModelBug.NONE);
    print(String.format(Locale.ROOT, "sound, %s: %d states", bounds, outcome.states()));
    assertSound(outcome, bounds);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  @Tag("slow")
  void exhaustiveSearchFindsEachPlantedBug(ModelBug bug) {
    Hunt hunt = hunt(bug);
    Outcome found = hunt.search(bug);
    Outcome sound = hunt.search(ModelBug.NONE);
    print(
        String.format(
            Locale.ROOT,
            "%s, %s: %d steps, %d states (sound: %d states), %s",
            bug,
            hunt.bounds(),
            found.trace().size(),
            found.states(),
            sound.states(),
            found));
    assertSound(sound, hunt.bounds());
    assertThat(found.violation())
        .contains(
            bug == ModelBug.READS_COUNT_THE_OLD_SET
                ? Violation.STALE_READ_QUORUM
                : Violation.ACKNOWLEDGED_WRITE_LOST);
    ModelState end = new ShardModel(ModelBounds.of(hunt.bounds()), bug).after(found.trace());
    assertThat(ModelInvariants.violation(end)).as("the trace replays").isEqualTo(found.violation());
  }

  private static Outcome randomRun(ModelBug bug, long seed, Consumer<Rule> taken) {
    String bounds =
        List.of("nodes=2", "nodes=3", "nodes=3 members=2", "nodes=4 members=3", "nodes=5")
                .get(Math.floorMod(seed, 5))
            + " writes=30 reads=60 failovers=30 handovers=10 renewals=10 changes=60 resyncs=30"
            + " restarts=5 delays=127";
    return ModelSearch.random(new ShardModel(ModelBounds.of(bounds), bug), seed, TRIES, taken);
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  void randomSearchFindsNoViolationInTheCorrectProtocol() {

    Map<Rule, Long> taken = new EnumMap<>(Rule.class);
    Seeds.forEach(
        RUNS,
        seed -> {
          Outcome outcome =
              randomRun(ModelBug.NONE, seed, rule -> taken.merge(rule, 1L, Long::sum));
          assertSound(outcome, "random run");
        });
    print(String.format(Locale.ROOT, "sound, random runs: %s", taken));
    if (Seeds.count(RUNS) >= RUNS) {
      assertThat(taken).as("the runs take steps of each rule").containsOnlyKeys(Rule.values());
    }
  }

  @Test
  @Tag("slow")
  void randomSearchFindsPlantedBugs() {
    Optional<Violation> first =
        LongStream.rangeClosed(1, RUNS)
            .mapToObj(seed -> randomRun(ModelBug.TOO_FEW_FENCED, seed, _ -> {}))
            .flatMap(outcome -> outcome.violation().stream())
            .findFirst();
    assertThat(first).contains(Violation.ACKNOWLEDGED_WRITE_LOST);
  }

  @Test
  void aWriteSurvivesTheFailureOfItsPrimary() {
    ModelBounds bounds = ModelBounds.of("nodes=2 writes=2 failovers=1 changes=1 restarts=1");
    ModelState end =
        new ShardModel(bounds, ModelBug.NONE)
            .after(
                List.of(
                    "A#1 executes write 1",
                    "B#1 gets write 1 from A#1",
                    "A#1 gets the ack of 1.2 from B#1",
                    "A#1 acknowledges all up to write 1",
                    "A#1 dies, and starts empty as A#2",
                    "B#1 is fenced at 1.2",
                    "the controller names B#1 for epoch 2",
                    "B#1 begins epoch 2 with a barrier",
                    "B#1 asks for the set [B#1]",
                    "the table accepts epoch 2, B#1 of [B#1]",
                    "B#1 learns that the set is [B#1]",
                    "B#1 executes write 2",
                    "B#1 acknowledges all up to write 2"));
    assertThat(end.seen().replies()).extracting(Reply::write).containsExactly(1, 2);
    assertThat(ModelInvariants.violation(end)).isEmpty();
  }

  /** Otherwise, the primary would add a replica that has lost the data that it acknowledged. */
  @Test
  void anAckFromBeforeAResyncDoesNotCount() {
    ModelBounds bounds = ModelBounds.of("nodes=2 members=1 changes=1 resyncs=1 delays=1");
    ShardModel model = new ShardModel(bounds, ModelBug.NONE);
    ModelState late =
        model.after(
            List.of(
                "B#1 gets the barrier of epoch 1 from A#1",
                "B#1 sends the ack of 1.1 to A#1, and it is delayed",
                "B#1 gets the beginning of resync 1 from A#1",
                "at last the ack of 1.1 from B#1 reaches A#1"));
    assertThat(model.steps(late, List.of(Rule.ADD))).isEmpty();
  }

  /** No planted bug violates these two invariants, so the test constructs invalid states. */
  @Test
  void invariantsRejectHandcraftedInvalidStates() {
    ModelState first = new ShardModel(ModelBounds.of("nodes=2"), ModelBug.NONE).first();
    ModelNode a = first.nodes().get(0);
    ModelNode b = first.nodes().get(1);
    ModelState written = first.with(a.with(a.log().plus(new Effect(1, 1)).plus(new Effect(1, 2))));

    assertThat(ModelInvariants.violation(written.with(b.with(b.log().plus(new Effect(1, 2))))))
        .contains(Violation.EQUAL_POSITIONS_WITH_DIFFERENT_CONTENTS);
    List<Reply> replies = List.of(new Reply(1, 1, a.member()), new Reply(2, 1, b.member()));
    assertThat(ModelInvariants.violation(written.with(new ModelState.Seen(replies, false))))
        .contains(Violation.TWO_PRIMARIES_ACKNOWLEDGE_IN_ONE_EPOCH);
  }
}
