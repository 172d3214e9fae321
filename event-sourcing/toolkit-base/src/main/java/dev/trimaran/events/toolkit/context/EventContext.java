package dev.trimaran.events.toolkit.context;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The correlation id, causation id and trace context that are written to the metadata of new
 * events. The context propagates automatically: code that reacts to an event runs in a context
 * {@linkplain #causedBy derived from that event}. The application's own {@link Metadata} propagates
 * in the same way.
 *
 * @param correlationId the id shared by all events that have the same original cause; if empty, the
 *     next event's own id becomes the correlation id
 * @param causationId the id of the event or command that directly caused the new events
 * @param traceParent the current span, as a W3C Trace Context {@code traceparent} value
 */
public record EventContext(
    Optional<String> correlationId, Optional<String> causationId, Optional<String> traceParent)
    implements ContextScope {

  /**
   * The empty context. An event that is written in this context uses its own id as its correlation
   * id.
   */
  public static final EventContext NONE =
      new EventContext(Optional.empty(), Optional.empty(), Optional.empty());

  /** Matches version, trace id, parent id and flags. Version ff and all-zero ids are invalid. */
  private static final Pattern TRACE_PARENT =
      Pattern.compile(
          "(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-.*)?");

  /** Returns the current thread's context, or {@link #NONE} if it has none. */
  public static EventContext current() {
    return CurrentContext.EVENT.get();
  }

  /**
   * Returns the context for code that reacts to the given event. The event becomes the cause, and
   * the correlation id is preserved.
   */
  public EventContext causedBy(UUID event) {
    return new EventContext(
        Optional.of(correlationId.orElse(event.toString())),
        Optional.of(event.toString()),
        traceParent);
  }

  /**
   * Returns this context if it has a correlation id, and otherwise a copy that uses the given event
   * id as the correlation id.
   */
  public EventContext begunBy(UUID event) {
    return correlationId.isPresent() ? this : withCorrelationId(event.toString());
  }

  /**
   * Returns a copy of this context that continues the caller's trace.
   *
   * @param header the {@code traceparent} header as received; an invalid value is ignored, as W3C
   *     Trace Context requires (section 4.3)
   */
  public EventContext withTraceParent(String header) {
    return TRACE_PARENT.matcher(header).matches()
        ? new EventContext(correlationId, causationId, Optional.of(header))
        : this;
  }

  /** Returns a copy of this context with the given correlation id. */
  public EventContext withCorrelationId(String value) {
    return new EventContext(Optional.of(value), causationId, traceParent);
  }

  @Override
  public <R, X extends Throwable> R call(Operation<? extends R, X> work) throws X {
    return CurrentContext.EVENT.call(this, work);
  }
}
