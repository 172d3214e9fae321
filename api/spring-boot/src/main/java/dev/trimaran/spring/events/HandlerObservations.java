package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.HandlerListener;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import java.util.HexFormat;
import java.util.Map;

/** Runs each call of a handler in an observation that continues the trace of the event's writer. */
record HandlerObservations(ObservationRegistry registry) implements HandlerListener {

  @Override
  public void around(HandlerCall call, Invocation invocation) throws Exception {
    EventContext event = EventContext.current();
    continuing(event, "trimaran.handler.call", registry)
        .contextualName(call.handler() + " process")
        .lowCardinalityKeyValue("handler", call.handler())
        .lowCardinalityKeyValue("type", call.recorded().type())
        .highCardinalityKeyValue("stream", call.stream())
        .<Exception>observeChecked(invocation::proceed);
  }

  /** Creates an observation whose parent is the span that has written an event. */
  static Observation continuing(EventContext event, String name, ObservationRegistry registry) {
    var received = new ReceiverContext<Map<String, String>>(Map::get);
    received.setCarrier(
        event
            .traceParent()
            // Another client may have stored an invalid value, which withTraceParent discards.
            .flatMap(value -> EventContext.NONE.withTraceParent(value).traceParent())
            .map(HandlerObservations::headers)
            .orElse(Map.of()));
    return Observation.createNotStarted(name, () -> received, registry)
        .highCardinalityKeyValue("correlation.id", event.correlationId().orElse(""));
  }

  /** Offers both formats that Spring Boot supports, because a tracer may accept only one. */
  private static Map<String, String> headers(String traceParent) {
    String[] fields = traceParent.split("-", -1);
    int sampled = HexFormat.fromHexDigits(fields[3]) & 1;
    return Map.of("traceparent", traceParent, "b3", fields[1] + "-" + fields[2] + "-" + sampled);
  }
}
