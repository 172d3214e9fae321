package dev.trimaran.events.toolkit.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class EventContextTest {
  @Test
  void restoresTheOuterContextAfterAFailure() {
    EventContext outer = EventContext.NONE.withCorrelationId("outer");
    EventContext inner = EventContext.NONE.withCorrelationId("inner");

    EventContext afterwards =
        outer.call(() -> {
          assertThatIOException()
              .isThrownBy(() ->
                  inner.call(() -> {
                    throw new IOException(EventContext.current().correlationId().orElseThrow());
                  }))
              .withMessage("inner");
          return EventContext.current();
        });

    assertThat(afterwards).isEqualTo(outer);
    assertThat(EventContext.current()).isEqualTo(EventContext.NONE);
  }
}
