package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DeterminismCheckTest {

  enum Action {
    NOTHING,
    REJECT,
    HASH_SETS,
    CACHE,
    METRIC,
    TIMER,
    PERIODIC_TIMER,
    GROW,
    UUID,
    MILLISECONDS,
    COIN,
    STATIC_COUNTER,
    IDENTITY_ORDER,
    STORED_IDENTITY_ORDER,
    RANDOM_TIMER,
    RANDOM_DELAY
  }

  /** Has an identity hash code. */
  static final class Player {
    int number;
  }

  /** The actions up to {@code GROW} are deterministic. */
  static final class Mixed implements TimedMachine<Action, String> {
    static final AtomicInteger METRIC = new AtomicInteger();

    final Map<String, Integer> counts = new LinkedHashMap<>();
    final transient Map<String, Long> cache = new HashMap<>();
    Set<Player> players = Set.of();
    String text = "";
    int commands;
    @Nullable Instant due;
    Action timer = Action.NOTHING;

    @Override
    public String apply(Action action, Instant now) {
      commands++;
      due = action == timer && due != null && !now.isBefore(due) ? null : due;
      switch (action) {
        case NOTHING -> {}
        case REJECT -> throw new IllegalArgumentException("rejected by " + this);
        case HASH_SETS -> players = newPlayers();
        case CACHE -> cache.put("used", System.nanoTime());
        case METRIC -> METRIC.incrementAndGet();
        case TIMER -> schedule(Action.METRIC, now);
        case PERIODIC_TIMER -> schedule(Action.PERIODIC_TIMER, now);
        case GROW -> text = "x".repeat(DeterminismCheck.MAX_STATE_BYTES);
        case UUID -> text = UUID.randomUUID().toString();
        case MILLISECONDS -> text = Long.toString(System.currentTimeMillis());
        case COIN -> text = Integer.toString(ThreadLocalRandom.current().nextInt(6));
        case STATIC_COUNTER -> {
          return Integer.toString(METRIC.incrementAndGet());
        }
        case IDENTITY_ORDER -> text = Integer.toString(newPlayers().iterator().next().number);
        case STORED_IDENTITY_ORDER -> text = Integer.toString(players.iterator().next().number);
        case RANDOM_TIMER -> schedule(Action.UUID, now);
        case RANDOM_DELAY ->
            schedule(Action.NOTHING, now.plusSeconds(ThreadLocalRandom.current().nextInt(1000)));
      }
      return "";
    }

    private void schedule(Action action, Instant now) {
      timer = action;
      due = now.plusSeconds(60);
    }

    private static Set<Player> newPlayers() {
      Set<Player> players = new HashSet<>();
      for (int number = 0; number < 8; number++) {
        var player = new Player();
        player.number = number;
        players.add(player);
      }
      return players;
    }

    @Override
    public Optional<Timer<Action>> nextTimer() {
      return Optional.ofNullable(due).map(time -> new Timer<>(time, timer));
    }

    int count(String key) {
      return counts.computeIfAbsent(key, _ -> 0);
    }
  }

  static final class RandomStart implements TypedMachine<Integer, Long> {
    long seed = ThreadLocalRandom.current().nextLong();

    @Override
    public Long apply(Integer n) {
      return seed;
    }
  }

  private final MachineType<Mixed, Action, String> type = MachineType.of(Mixed.class);
  private final Replica<Mixed, Action, String> replica =
      new Replica<>(type, (step, state, outcome) -> {});

  private void check(Action action) {
    replica.checkCommand(Action.class, null, type.encodeCommand(action), 1);
  }

  private Outcome applyFromLog(Action action) {
    return replica.apply(1, 1, type.encodeCommand(action));
  }

  @ParameterizedTest
  @EnumSource(from = "UUID")
  void rejectsACommandOrTimerThatDiffersBetweenRuns(Action action) {
    applyFromLog(Action.HASH_SETS);
    assertThatThrownBy(() -> check(action))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("had no effect", "Mixed is not deterministic", "TimedMachine");
    assertThat(replica.<Integer>query(state -> state.commands)).isOne();
    assertThat(applyFromLog(action)).isInstanceOf(Outcome.Returned.class);
  }

  @ParameterizedTest
  @EnumSource(to = "GROW")
  void acceptsADeterministicCommand(Action action) {
    applyFromLog(Action.HASH_SETS);
    check(action);
    assertThat(replica.<Integer>query(state -> state.commands)).isOne();
  }

  @Test
  void endsAfterTheFirstCallsOfAClass() {
    IntStream.range(0, DeterminismCheck.MAX_CALLS).forEach(_ -> check(Action.NOTHING));
    assertThat(replica.needsCheck(Action.class)).isFalse();
    assertThat(replica.needsCheck(String.class)).isTrue();
  }

  @Test
  void continuesForAClassThatHasFailed() {
    assertThatThrownBy(() -> check(Action.UUID)).hasMessageContaining("\"text\":");
    IntStream.range(0, DeterminismCheck.MAX_CALLS).forEach(_ -> check(Action.NOTHING));
    assertThat(replica.needsCheck(Action.class)).isTrue();
  }

  @Test
  void endsOnceTheStateIsLarge() {
    applyFromLog(Action.GROW);
    int before = Mixed.METRIC.get();
    check(Action.METRIC);
    assertThat(Mixed.METRIC).hasValue(before);
    assertThat(replica.needsCheck(String.class)).isFalse();
  }

  @Test
  void acceptsTheRepetitionOfALoggedCommand() {
    var id = new LogEntry.Id(new UUID(1, 1), 1, KnownIds.Limits.DEFAULT);
    byte[] command = type.encodeCommand(Action.UUID);
    replica.apply(1, 1, new LogEntry(1, true, id, command).encode());
    replica.checkCommand(Action.class, id, command, 1);
  }

  static final class RandomFirstTimer implements TimedMachine<Boolean, Boolean> {
    long value;

    @Override
    public Boolean apply(Boolean command, Instant now) {
      value = System.nanoTime();
      return true;
    }

    @Override
    public Optional<Timer<Boolean>> nextTimer() {
      return value == 0 ? Optional.of(new Timer<>(Instant.EPOCH, true)) : Optional.empty();
    }
  }

  @Test
  void checksTheTimersOfTheInitialState() {
    var check = new DeterminismCheck<>(MachineType.of(RandomFirstTimer.class));
    assertThatThrownBy(() -> check.checkInitialState(1)).hasMessageContaining("timers [Boolean]");
  }

  @Test
  void undoesAndRejectsAQueryThatChangesTheState() {
    applyFromLog(Action.NOTHING);
    Function<Mixed, Integer> throwing = state -> 1 / state.count("a");
    assertThatThrownBy(() -> replica.query(state -> state.count("a")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("the query must not change the state of Mixed", "[\"a\",0]");
    assertThatThrownBy(() -> replica.query(throwing)).isInstanceOf(ArithmeticException.class);
    Mixed after = replica.query(state -> state);
    assertThat(after.counts).isEmpty();
    assertThat(after.commands).isOne();
  }

  @Test
  void runsAQueryOnceAndLetsItChangeATransientField() {
    List<Integer> sizes = new ArrayList<>();
    for (String key : List.of("a", "b")) {
      replica.query(state -> {
        state.cache.put(key, 0L);
        return sizes.add(state.cache.size());
      });
    }
    assertThat(sizes).containsExactly(1, 2);
  }
}
