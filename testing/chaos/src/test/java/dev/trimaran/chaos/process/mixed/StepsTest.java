package dev.trimaran.chaos.process.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.mixed.Step.Change;
import dev.trimaran.chaos.process.mixed.Step.Target;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StepsTest {

  private static final List<FaultKind> FAULTS =
      List.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.CUT);

  private static List<Step> random(long seed, List<FaultKind> faults, boolean changesMembers) {
    return Stream.generate(new Steps(seed, faults, changesMembers)::next).limit(600).toList();
  }

  private static List<Integer> sizes(int first, List<Step> steps) {
    List<Integer> sizes = new ArrayList<>(List.of(first));
    steps.forEach(step -> sizes.add(step.sizeAfter(sizes.getLast())));
    return sizes;
  }

  @Test
  void theSeedDeterminesTheSchedule() {
    assertThat(random(1, FAULTS, true))
        .isEqualTo(random(1, FAULTS, true))
        .isNotEqualTo(random(2, FAULTS, true));
  }

  @Test
  @Tag("seeded")
  void aRandomScheduleCoversEveryFaultEarlyAndKeepsThreeToFiveNodes() {
    Seeds.forEach(
        20,
        seed -> {
          List<Step> steps = random(seed, FAULTS, true);
          assertThat(steps.subList(0, 3).stream().map(Step::fault)).containsAll(FAULTS);
          assertThat(steps.stream().map(Step::change)).contains(Change.values());
          assertThat(sizes(Steps.MIN_NODES, steps)).isSubsetOf(3, 4, 5);
          assertThat(steps)
              .noneMatch(step -> step.change() == Change.NONE && step.victim() == Target.CHANGING);
        });
  }

  @Test
  void onlyTheSelectedFaultsOccur() {
    assertThat(random(1, List.of(FaultKind.CUT), false))
        .allMatch(step -> step.change() == Change.NONE && step.fault() == FaultKind.CUT);
    assertThat(random(1, List.of(), true))
        .allMatch(step -> step.change() != Change.NONE && step.fault() == null);
  }

  @Test
  void theScriptGrowsShrinksAndReplacesWithAFaultInEveryChange() {
    List<Step> steps = new Steps(1, FAULTS, true).replaceEveryMachine();
    assertThat(sizes(1, steps)).containsExactly(1, 3, 5, 3, 3, 3, 3);
    assertThat(steps.subList(3, 6))
        .allMatch(step -> step.change() == Change.REPLACE && step.departing() == Target.OLDEST);
    assertThat(steps).allMatch(step -> step.fault() != null);
  }
}
