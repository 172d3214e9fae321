package dev.trimaran.events.core.append;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each limit is inclusive, and an error names the limit that was exceeded. */
class CommandLimitsTest {

  private static final EventLimits LIMITS = new EventLimits(100, 1_000, 3, 10, 2, 3);

  private static ProposedEvent event(String type, int bytes, List<String> tags) {
    return new ProposedEvent(
        new EventId(0, 1), type, ContentType.BINARY, new byte[bytes], new byte[0], tags);
  }

  private static void append(String stream, ProposedEvent event, int events) {
    var write = new StreamAppend(stream, ExpectedRevision.ANY, Collections.nCopies(events, event));
    CommandLimits.check(new EventCommand.Append(1, List.of(write), null), LIMITS);
  }

  @Test
  void acceptsAnAppendExactlyAtTheLimits() {
    ProposedEvent largest = event("0123456789", 100, List.of("0123456789", "b"));
    assertThatCode(() -> append("äöüäö", largest, 3)).doesNotThrowAnyException();
  }

  @Test
  void reportsWhichLimitAnAppendExceeds() {
    ProposedEvent small = event("t", 1, List.of());
    assertThatThrownBy(() -> append("äöüäöx", small, 1))
        .hasMessage("the stream name has 11 bytes, but streamNameBytes allows 10");
    assertThatThrownBy(() -> append("s", event("01234567890", 1, List.of()), 1))
        .hasMessage("the event type has 11 bytes, but streamNameBytes allows 10");
    assertThatThrownBy(() -> append("s", event("t", 1, List.of("01234567890")), 1))
        .hasMessage("a tag has 11 bytes, but streamNameBytes allows 10");
    assertThatThrownBy(() -> append("s", event("t", 1, List.of("a", "b", "c")), 1))
        .hasMessage("the event has 3 tags, but the limit on tags is 2");
    assertThatThrownBy(() -> append("s", event("t", 101, List.of()), 1))
        .hasMessage("the event has 101 bytes, but eventBytes allows 100");
    assertThatThrownBy(() -> append("s", small, 4))
        .hasMessage("the append has 4 events, but appendEvents allows 3");
  }
}
