package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.Cancel;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Remember;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.projection.Effect;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Pattern switches as written against release 0.5.0. A new subtype or record component would break
 * their compilation, so never adapt this class to an API change.
 */
class ReleasedPatternsTest {

  private static String nameOf(Action action) {
    return switch (action) {
      case Send(String stream, Object command) -> stream;
      case Remind(String deadline, Duration after) -> deadline;
      case Cancel(String deadline) -> deadline;
      case Remember(Object fact) -> "fact";
      case End() -> "end";
    };
  }

  private static String nameOf(Input<String> input) {
    return switch (input) {
      case Happened(String event) -> event;
      case Expired(String process, String deadline) -> deadline;
      case Refused(Object command, String reason) -> reason;
    };
  }

  private static String firstComponent(Record value) {
    return switch (value) {
      case EventContext(
              Optional<String> correlation,
              Optional<String> cause,
              Optional<String> trace) ->
          correlation.orElse("");
      case HandlerCall(String handler, RecordedEvent recorded, UUID key, int attempt) -> handler;
      case Effect(String key, String topic, String payload, String stream, int attempt) -> key;
      default -> "";
    };
  }

  @Test
  void releasedSwitchesMatchTheNewValues() {
    assertThat(nameOf(Remind.at("renew", Instant.EPOCH))).isEqualTo("renew");
    assertThat(nameOf(new Expired<>("1", "renew"))).isEqualTo("renew");
    assertThat(firstComponent(EventContext.NONE.withCorrelationId("visit"))).isEqualTo("visit");
  }
}
