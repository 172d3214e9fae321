package dev.trimaran.events.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ConditionsTest {

  private static final SipHash HASH = new SipHash(1, 2);

  private static List<String> some(SplittableRandom random, String prefix, int kinds, int max) {
    List<String> words = new ArrayList<>();
    for (int left = random.nextInt(max + 1); left > 0; left--) {
      words.add(name(prefix, random.nextInt(kinds)));
    }
    return words;
  }

  private static EventQuery query(SplittableRandom random) {
    List<EventQuery.Item> items = new ArrayList<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      items.add(new EventQuery.Item(some(random, "type", 5, 2), some(random, "tag", 30, 3)));
    }
    return new EventQuery(items);
  }

  /** Returns a short or a long name. */
  private static String name(String prefix, int number) {
    return prefix + number + "-".repeat(number % 2 * 200);
  }

  @Test
  void longTypesAndTagsDoNotInflateTheCheckpoint() {
    var tagged = new MemoryState(HASH, 10);
    for (int i = 0; i < 1000; i++) {
      String name = "x".repeat(60_000) + i;
      var event =
          new ProposedEvent(
              new EventId(0, i), name, ContentType.BINARY, new byte[0], new byte[0], List.of(name));
      append(tagged, List.of(event), null);
    }
    assertThat(tagged.checkpoint().toBuffer().remaining()).isLessThan(200_000);
  }

  static LongStream seeds() {
    return Seeds.range(6);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void queriesAgreeWithALinearScan(long seed) throws DecodeException {
    var random = new SplittableRandom(seed);
    var tagged = new MemoryState(HASH, 10);
    List<ProposedEvent> log = new ArrayList<>();
    for (int i = 0; i < 1_500; i++) {
      var event =
          new ProposedEvent(
              new EventId(0, i),
              name("type", random.nextInt(5)),
              ContentType.BINARY,
              new byte[0],
              new byte[0],
              random.nextInt(3) == 0 ? List.of() : some(random, "tag", 30, 4));
      append(tagged, List.of(event), null);
      log.add(event);
      if (i == 700) {
        var restored = new MemoryState(HASH, 10);
        restored.restore(tagged.checkpoint().toBuffer());
        tagged = restored;
      }
      for (int asked = 0; asked < 4; asked++) {
        EventQuery query = query(random);
        long after = random.nextInt(4) == 0 ? -1 : log.size() - 1 - random.nextInt(300);
        long found =
            append(tagged, List.of(), new AppendCondition(query, Math.max(-1, after)))
                    instanceof CommandResult.ConditionFailed(long position)
                ? position
                : -1;
        boolean there = false;
        for (long p = Math.max(-1, after) + 1; p < log.size(); p++) {
          there |= query.matches(log.get((int) p));
        }
        assertThat(found >= 0).as("seed %d, %s after %d", seed, query, after).isEqualTo(there);
        if (found >= 0) {
          assertThat(found).isGreaterThan(after);
          assertThat(query.matches(log.get((int) found))).as("%s", query).isTrue();
        }
      }
    }
  }

  private static CommandResult append(
      MemoryState state, List<ProposedEvent> events, @Nullable AppendCondition condition) {
    var write = new StreamAppend("s", ExpectedRevision.ANY, events);
    return state.apply(
        new EventCommand.Append(0, List.of(write), condition),
        CommandVersion.LATEST,
        (number, event) -> {});
  }
}
