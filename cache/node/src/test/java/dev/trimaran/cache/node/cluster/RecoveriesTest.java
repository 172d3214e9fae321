package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.node.cluster.RecoverySequence.Failure;
import dev.trimaran.cache.node.cluster.RecoverySequence.Fault;
import dev.trimaran.cache.node.cluster.RecoverySequence.Move;
import dev.trimaran.cache.node.cluster.RecoverySequence.SecondFault;
import dev.trimaran.cache.node.cluster.RecoverySequence.Setup;
import dev.trimaran.cache.node.cluster.RecoverySequence.Storage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the {@link RecoverySequence}s. {@code -Drecovery.sequence=N} selects one by its number, and
 * {@code -Dcluster.print=true} prints its events. {@code -Drecovery.match=REGEX} skips the
 * sequences whose description does not contain a match.
 */
final class RecoveriesTest {

  private static final List<RecoverySequence> ALL = RecoverySequence.all();
  private static final int MAX_PRINTED_FAILURES = Integer.getInteger("recovery.printed", 10);
  private static final Pattern MATCH = Pattern.compile(System.getProperty("recovery.match", ""));
  private static final String REPLAY =
      "Replay: .ci/tests cache/node RecoveriesTest#aSampleKeepsTheGuarantees -Drecovery.sequence=";

  @Test
  @Tag("slow")
  void aSampleKeepsTheGuarantees() {
    Integer selected = Integer.getInteger("recovery.sequence");
    play(selected == null ? 0 : selected, selected == null ? 2999 : ALL.size());
  }

  /** {@code .ci/long} plays all sequences, by setting the first one and the step. */
  @Test
  @Tag("slow")
  void aLargerSampleKeepsTheGuarantees() {
    play(Integer.getInteger("recovery.first", 0), Integer.getInteger("recovery.step", 397));
  }

  static Stream<Arguments> plantedBugs() {
    var primaryLosesPower = new Failure(0, Fault.POWER_LOSS);
    var replicaLosesPower = new Failure(1, Fault.POWER_LOSS);
    return Stream.of(
        Arguments.of(
            ClusterBug.ONE_SURVIVOR_IS_ENOUGH,
            new Setup(3, 2, Storage.ALWAYS, true),
            List.of(replicaLosesPower, primaryLosesPower),
            SecondFault.FIRST_TO_RETURN_CRASHES),
        Arguments.of(
            ClusterBug.WAIT_COUNTS_FROM_THE_START,
            new Setup(2, 1, Storage.EVERYSEC, false),
            List.of(replicaLosesPower, new Failure(0, Fault.KILL)),
            SecondFault.NONE),
        Arguments.of(
            ClusterBug.FILES_COUNT_AS_CURRENT,
            new Setup(2, 1, Storage.SNAPSHOTS, false),
            List.of(replicaLosesPower, new Failure(0, Fault.PAUSE)),
            SecondFault.NONE));
  }

  @ParameterizedTest
  @MethodSource("plantedBugs")
  @Tag("slow")
  void aPlantedBugIsFound(ClusterBug bug, Setup setup, List<Failure> failures, SecondFault second) {
    var sequence =
        new RecoverySequence(setup, failures, true, RecoverySequence.SLOW_LOAD_MS, second);
    assertThat(ALL).contains(sequence);
    RecoveryRun.play(sequence, Set.of());
    assertThatThrownBy(() -> RecoveryRun.play(sequence, Set.of(bug)))
        .hasMessageContaining("lost: although");
  }

  static Stream<RecoverySequence> movesStopsAndDamagedLogs() {
    var bothLosePower = List.of(new Failure(1, Fault.POWER_LOSS), new Failure(0, Fault.POWER_LOSS));
    var synced = new Setup(2, 1, Storage.ALWAYS, false);
    var logEnd = new Failure(1, Fault.DAMAGED_LOG_END);
    var primaryPauses = new Failure(0, Fault.PAUSE);
    return Stream.of(
        late(new Setup(2, 1, Storage.SNAPSHOTS, false, Move.ALL), bothLosePower, SecondFault.NONE),
        late(
            new Setup(2, 1, Storage.SNAPSHOTS, false),
            bothLosePower,
            SecondFault.FIRST_TO_RETURN_RESTARTS),
        // The primary loses power during the resync that has delivered the write to a spare node.
        late(
            new Setup(2, 1, Storage.EVERYSEC, true),
            List.of(new Failure(1, Fault.STOP), bothLosePower.getLast()),
            SecondFault.NEW_PRIMARY_CRASHES),
        late(synced, List.of(logEnd, primaryPauses), SecondFault.NONE),
        late(synced, List.of(new Failure(1, Fault.OLD_DIRECTORY), primaryPauses), SecondFault.NONE),
        late(
            synced,
            List.of(logEnd, bothLosePower.getLast()),
            SecondFault.FIRST_TO_RETURN_RESTARTS));
  }

  private static RecoverySequence late(Setup setup, List<Failure> failures, SecondFault second) {
    return new RecoverySequence(setup, failures, true, 0, second);
  }

  @ParameterizedTest
  @MethodSource("movesStopsAndDamagedLogs")
  @Tag("slow")
  void aSelectedSequenceKeepsTheGuarantees(RecoverySequence sequence) {
    assertThat(ALL).contains(sequence);
    RecoveryRun.play(sequence, Set.of());
  }

  /** A step that is a prime number varies every dimension. */
  private static void play(int first, int step) {
    Map<RecoveryRun.Outcome, Integer> outcomes = new TreeMap<>();
    int failures = 0;
    for (int number = first; number < ALL.size(); number += step) {
      if (!MATCH.matcher(ALL.get(number).toString()).find()) {
        continue;
      }
      try {
        outcomes.merge(RecoveryRun.play(ALL.get(number), Set.of()), 1, Integer::sum);
      } catch (AssertionError e) {
        if (failures++ < MAX_PRINTED_FAILURES) {
          System.out.printf("%s%n%s%n%s%d%n%n", ALL.get(number), e, REPLAY, number);
        }
      }
    }
    System.out.printf("1 in %d of %d: %s, %d failed%n", step, ALL.size(), outcomes, failures);
    assertThat(failures).as("sequences that break a guarantee").isZero();
  }
}
