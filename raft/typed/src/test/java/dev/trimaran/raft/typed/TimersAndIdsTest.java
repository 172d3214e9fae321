package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules by which a replica applies entries with a time. */
class TimersAndIdsTest {

  private static final KnownIds.Limits LIMITS = new KnownIds.Limits(100, 1000);

  /** The command {@code +NAME} sets a timer for {@code NAME}, which is due after 10 ms. */
  static final class Alarms implements TimedMachine<String, Integer> {
    record Alarm(Instant time, String name) {}

    final List<String> log = new ArrayList<>();
    private final Deque<Alarm> alarms = new ArrayDeque<>();

    @Override
    public Integer apply(String command, Instant now) {
      log.add(command + "@" + now.toEpochMilli());
      if (command.startsWith("+")) {
        alarms.add(new Alarm(now.plusMillis(10), command.substring(1)));
      } else if (command.equals("throw")) {
        throw new IllegalStateException("planted");
      } else if (!command.equals("stay")) {
        alarms.removeIf(alarm -> alarm.name().equals(command));
      }
      return log.size();
    }

    @Override
    public Optional<Timer<String>> nextTimer() {
      return Optional.ofNullable(alarms.peek()).map(next -> new Timer<>(next.time(), next.name()));
    }
  }

  private final MachineType<Alarms, String, Integer> type = MachineType.of(Alarms.class);
  private Replica<Alarms, String, Integer> replica =
      new Replica<>(type, (step, state, result) -> {});
  private long index;

  private Outcome apply(long timeMs, @Nullable Integer id, String command) {
    var known = id == null ? null : new LogEntry.Id(new UUID(0, id), command.hashCode(), LIMITS);
    var entry = new LogEntry(timeMs, true, known, type.encodeCommand(command));
    return replica.apply(++index, 1, entry.encode());
  }

  private void tick(long timeMs) {
    replica.apply(++index, 1, new LogEntry(timeMs, true, null, new byte[0]).encode());
  }

  private List<String> log() {
    return replica.query(state -> state.log);
  }

  private static byte[] snapshot(StateMachine machine) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var snapshot = machine.snapshot()) {
      for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
        bytes.write(chunk);
      }
    }
    return bytes.toByteArray();
  }

  private void restart() throws IOException {
    byte[] bytes = snapshot(replica);
    replica = new Replica<>(type, (step, state, outcome) -> {});
    replica.restore(new ByteArrayInputStream(bytes));
  }

  @Test
  void aTimerFiresOnceAtItsTimeAndBeforeLaterCommands() throws IOException {
    apply(100, null, "+a");
    apply(105, null, "+b");
    restart();
    assertThat(replica.timerMs()).isEqualTo(110);
    tick(109);
    assertThat(log()).hasSize(2);
    tick(110);
    tick(110);
    apply(200, null, "late");
    restart();
    apply(50, null, "slow clock");
    assertThat(apply(300, null, "throw")).isInstanceOf(Outcome.Failed.class);
    assertThat(log())
        .containsExactly("+a@100", "+b@105", "a@110", "b@115", "late@200", "slow clock@200");
    assertThat(replica.timerMs()).isEqualTo(Replica.NEVER);
  }

  @Test
  void oneEntryFiresALimitedNumberOfTimers() {
    for (int i = 0; i <= Replica.MAX_TIMERS; i++) {
      apply(100, null, "+" + i);
    }
    tick(200);
    assertThat(log()).hasSize(2 * Replica.MAX_TIMERS + 1);
    assertThat(replica.timerMs()).isZero();
    tick(1);
    assertThat(log()).endsWith(Replica.MAX_TIMERS + "@200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"throw", "stay"})
  void aTimerThatIsNotRemovedPausesTheTimers(String name) throws IOException {
    apply(100, null, "+" + name);
    tick(110);
    List<String> before = log();
    restart();
    assertThat(replica.timerMs()).isEqualTo(110 + Replica.TIMER_PAUSE_MS);
    tick(120);
    assertThat(log()).isEqualTo(before).hasSize(name.equals("stay") ? 2 : 1);
    assertThat(apply(130, null, "other")).isInstanceOf(Outcome.Returned.class);
  }

  @Test
  void aRepeatedIdGetsTheFirstOutcome() throws IOException {
    byte[] first = apply(1, 1, "a").encode();
    byte[] failure = apply(1, 2, "throw").encode();
    restart();
    assertThat(apply(2, 1, "a").encode()).isEqualTo(first);
    assertThat(((Outcome.Failed) apply(2, 2, "throw")).cause()).as("a second attempt").isNull();
    assertThat(apply(2, 2, "throw").encode()).isEqualTo(failure);
    assertThat(apply(2, 1, "b")).isEqualTo(Outcome.Rejected.OTHER_COMMAND);
    assertThat(log()).containsExactly("a@1");
    for (Outcome rejected : Outcome.Rejected.values()) {
      assertThat(replica.decodeResult(rejected.encode())).isEqualTo(rejected);
    }
  }

  @Test
  void aFullTableKeepsIdsForTheirRetention() throws IOException {
    int id = 0;
    while (apply(1, id, "a") != Outcome.Rejected.TOO_MANY_IDS) {
      id++;
    }
    restart();
    assertThat(log()).hasSize(7);
    assertThat(apply(101, id, "a")).isEqualTo(Outcome.Rejected.TOO_MANY_IDS);
    assertThat(apply(102, id, "a")).isInstanceOf(Outcome.Returned.class);
    assertThat(apply(102, 1, "b")).isEqualTo(Outcome.Rejected.OTHER_COMMAND);
    assertThat(apply(102, 0, "b")).isInstanceOf(Outcome.Returned.class);
  }

  @Test
  void anIdIsKnownForAnHourIfThereIsRoom() {
    long hourMs = Duration.ofHours(1).toMillis();
    apply(1, 1, "a");
    apply(1 + hourMs, 2, "a");
    assertThat(apply(1 + hourMs, 1, "b")).isEqualTo(Outcome.Rejected.OTHER_COMMAND);
    apply(2 + hourMs, 3, "a");
    assertThat(apply(2 + hourMs, 1, "b")).isInstanceOf(Outcome.Returned.class);
  }

  @Test
  void aFeedReportsAGapAfterAnOverflowOrASnapshot() throws IOException {
    var feed = new Feed<>(type, replica, () -> {});
    replica.attach(feed);
    String large = "x".repeat(Feed.MAX_BYTES / 8);
    for (int i = 0; i < 10; i++) {
      apply(1, null, large);
    }
    var changes = Stream.generate(feed::poll).takeWhile(change -> change != null).toList();
    assertThat(changes).hasSize(9);
    assertThat(((Change.Gap<Alarms, ?, ?>) changes.getLast()).state().log).hasSize(10);
    apply(1, null, "throw");
    apply(1, 1, "next");
    apply(1, 1, "next");
    replica.restore(new ByteArrayInputStream(snapshot(replica)));
    assertThat(feed.poll()).isEqualTo(new Change.Applied<>(12, "next", 11));
    assertThat(feed.poll()).isInstanceOf(Change.Gap.class);
    assertThat(feed.poll()).isNull();
  }

  @Test
  void onlyTimeAndIdsChangeTheReleasedFormat() throws IOException {
    var words = MachineType.of(Words.class);
    var plain = new Replica<>(words, (step, state, outcome) -> {});
    byte[] command = words.inVersion1().encodeCommand("a");
    byte[] entry = new LogEntry(5, false, null, command).encode();
    assertThat(entry).asString().isEqualTo("\1\"a\"");
    plain.apply(1, 1, entry);
    assertThat(snapshot(plain)).asString().isEqualTo("\1{\"words\":[\"a\"]}\n{\"words\":[]}");
    assertThatThrownBy(() -> plain.apply(2, 1, new LogEntry(5, true, null, new byte[0]).encode()))
        .hasMessageContaining("TimedMachine");

    var id = new LogEntry.Id(new UUID(1, 2), 3, LIMITS);
    entry = new LogEntry(5, false, id, command).encode();
    assertThat(HexFormat.of().formatHex(entry))
        .isEqualTo(
            String.format(Locale.ROOT, "02%016x0001%016x%016x%016x64e80701226122", 5, 1, 2, 3));
    plain.apply(2, 1, entry);
    assertThat(HexFormat.of().formatHex(snapshot(plain)))
        .startsWith(
            String.format(
                Locale.ROOT,
                "02%016x%016x01%016x%016x%016x%016x00000006015b2261225d017b",
                5,
                0,
                1,
                2,
                5,
                3));
  }
}
