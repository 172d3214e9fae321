package dev.trimaran.events.toolkit.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these logs, each letter is an event, and the subscription follows the capital letters. */
class LostHistoryTest {
  private static final EventQuery CAPITALS =
      new EventQuery(List.of(new EventQuery.Item(List.of("Capital"), List.of())));

  private EventLog current = new MemoryEventLog();
  private String scavenged = "";

  private final EventLog log =
      new ForwardingEventLog(current) {
        @Override
        public Page read(Read read) {
          Page page = current.read(read);
          return new Page(
              page.events().stream().filter(event -> !scavenged.contains(event.stream())).toList(),
              page.next(),
              page.end(),
              page.last());
        }
      };

  /** The stream {@code $} is a system stream, which queries omit. */
  private void replaceLog(String letters) {
    current = new MemoryEventLog();
    letters
        .chars()
        .forEach(letter -> {
          var event =
              new ProposedEvent(
                  new UUID(0, letter),
                  Character.isUpperCase(letter) ? "Capital" : "Other",
                  ContentType.JSON,
                  new byte[0],
                  new byte[0],
                  List.of());
          current.append(
              Append.to(Character.toString(letter), ExpectedRevision.ANY, List.of(event)));
        });
  }

  @ParameterizedTest
  @CsvSource({
    "ABC, 0, AB",
    "ABC, 0, ABXY",
    "ABC, 0, ABxY",
    "Abc, 0, AXyZ",
    "abc, 0, aXyZ",
    "AbC, 0, AX$Y",
    "ABCDEF, 6, ABCDEXY"
  })
  void failsIfTheHistoryOfTheLogHasDiverged(String before, long from, String after)
      throws Exception {
    replaceLog(before);
    var subscription = new Subscription(log, CAPITALS, from);
    subscription.next(Duration.ZERO);
    replaceLog(after);
    assertThatThrownBy(() -> subscription.next(Duration.ZERO))
        .isInstanceOf(EventLogException.class)
        .hasMessageContaining("has lost events");
    assertThat(subscription.position()).isEqualTo(before.length());
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "'', F", "'', ABCDEF", "F, ''", "E, F"})
  void continuesOnACopiedOrScavengedLog(String before, String after) throws Exception {
    replaceLog("ABCDEFg");
    scavenged = before;
    var subscription = new Subscription(log, CAPITALS, 0);
    subscription.next(Duration.ZERO);
    replaceLog("ABCDEFgH");
    scavenged = after;
    (before + after)
        .chars()
        .forEach(letter -> current.delete(Character.toString(letter), ExpectedRevision.ANY));
    assertThat(subscription.next(Duration.ZERO).events())
        .extracting(RecordedEvent::stream)
        .containsExactly("H");
  }
}
