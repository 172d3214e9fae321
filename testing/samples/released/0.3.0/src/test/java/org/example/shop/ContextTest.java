package org.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.context.EventContext;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ContextTest {
  @Test
  void callAcceptsLambdasMethodReferencesAndScopedValueOperations() throws IOException {
    EventContext context = EventContext.NONE.withCorrelationId("order-1");
    ScopedValue.CallableOp<EventContext, IOException> operation = EventContext::current;

    assertThat(context.call(operation)).isEqualTo(context);
    assertThat(context.call(EventContext::current)).isEqualTo(context);
    assertThat(context.call(() -> operation.call())).isEqualTo(context);
  }
}
