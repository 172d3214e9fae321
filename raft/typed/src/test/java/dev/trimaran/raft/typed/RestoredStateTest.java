package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine answers the same before and after a snapshot, or the difference is reported. */
class RestoredStateTest {
  static final class Days implements TypedMachine<DayOfWeek, String> {
    final Map<DayOfWeek, Integer> initial = new EnumMap<>(DayOfWeek.class);
    final EnumSet<DayOfWeek> declared = EnumSet.noneOf(DayOfWeek.class);
    final Map<Integer, Set<DayOfWeek>> later = new TreeMap<>();

    @Override
    public String apply(DayOfWeek day) {
      initial.put(day, 1);
      declared.add(day);
      later.computeIfAbsent(0, key -> EnumSet.noneOf(DayOfWeek.class)).add(day);
      return "";
    }
  }

  private final MachineType<Days, DayOfWeek, String> type = MachineType.of(Days.class);

  private List<DayOfWeek> firstDays(boolean restarts, Function<DayOfWeek, byte[]> firstEncoder)
      throws IOException {
    var replica = new Replica<>(type, (index, state, outcome) -> {});
    for (byte[] command :
        List.of(
            firstEncoder.apply(DayOfWeek.FRIDAY),
            type.inVersion1().encodeCommand(DayOfWeek.MONDAY))) {
      if (restarts) {
        byte[] snapshot = replica.snapshot().next();
        replica = new Replica<>(type, (index, state, outcome) -> {});
        replica.restore(new ByteArrayInputStream(snapshot));
      }
      replica.apply(1, 1, command);
    }
    Days days = replica.query(state -> state);
    return Stream.<Set<DayOfWeek>>of(
            days.initial.keySet(), days.declared, requireNonNull(days.later.get(0)))
        .map(set -> set.iterator().next())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void enumCollectionsKeepTheirOrder(boolean restarts) throws IOException {
    assertThat(firstDays(restarts, type::encodeCommand)).containsOnly(DayOfWeek.MONDAY);
    assertThat(firstDays(restarts, type.inVersion1()::encodeCommand))
        .containsOnly(DayOfWeek.MONDAY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLogThatTheLastReleaseStartedKeepsItsInitialState(boolean restarts) throws IOException {
    assertThat(firstDays(restarts, type.commands().inVersion1()::encode))
        .containsExactly(DayOfWeek.FRIDAY, DayOfWeek.MONDAY, DayOfWeek.MONDAY);
  }

  static final class Recent implements TypedMachine<String, Integer> {
    Map<String, Integer> used = new TreeMap<>();

    @Override
    public Integer apply(String key) {
      used = new LinkedHashMap<>(16, 0.75f, true);
      return used.size();
    }
  }

  @Test
  void anUnrestorableStateFailsTheSimulator() {
    var recent = MachineType.of(Recent.class);
    var scenario = new Scenario<>(recent, List.of(recent.encodeCommand("a")), state -> {});
    assertThatThrownBy(scenario::runAlone).hasMessageContaining("Recent.used is a");
  }

  @Test
  void aCommandOfAnEarlierReleaseMayLeaveAnUnrestorableState() {
    var recent = MachineType.of(Recent.class);
    var replica = new Replica<>(recent, (index, state, outcome) -> {});
    assertThat(replica.apply(1, 1, recent.inVersion1().encodeCommand("a")))
        .isInstanceOf(Outcome.Returned.class);
    assertThat(replica.snapshot().next()).isNotEmpty();
  }

  @Test
  void aLateCommandIsNotCheckedButItsStateIsNeverStoredWrongly() {
    var recent = MachineType.of(Recent.class);
    var replica = new Replica<>(recent, (index, state, outcome) -> {});
    assertThat(replica.apply(Replica.MAX_CHECKED_INDEX + 1, 1, recent.encodeCommand("a")))
        .isInstanceOf(Outcome.Returned.class);
    assertThatThrownBy(replica::snapshot).hasMessageContaining("Recent.used is a");
  }
}
