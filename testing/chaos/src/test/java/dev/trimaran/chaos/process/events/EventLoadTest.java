package dev.trimaran.chaos.process.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.io.loopback.FreePorts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unresponsive cluster must produce a verdict instead of a hang. */
class EventLoadTest {

  private static final Duration SHORT = Duration.ofMillis(100);

  /** Nothing listens on this port, so every connection is refused. */
  private final int port = FreePorts.pick();

  private final EventLoad load =
      new EventLoad(
          () -> List.of("127.0.0.1:" + port),
          () -> Connector.CLEAR_TEXT,
          new OutageMeter(),
          Duration.ZERO,
          1);

  @Test
  @Tag("slow")
  void reportsEventsThatTheConsumerGroupNeverReceives() throws Exception {
    List<String> ids = List.of("a");
    load.ledger().recordAttempt(ids);
    load.ledger().acknowledged(ids, new Ledger.EventLocation("load-1", 0, 0));
    try (load) {
      load.awaitAcknowledgments(ids, SHORT);
    }
    assertThat(EventChecker.checkGroup(load.replies(), load.ledger()))
        .containsExactly("the group's consumers never received 1 events");
  }

  @Test
  void reportsAWriteThatIsNeverAcknowledged() throws Exception {
    try (load) {
      load.start(SHORT);
      assertThatThrownBy(() -> load.stopWriting(SHORT))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("is not acknowledged");
    }
  }
}
