package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.StartingPoint;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.DerivedIds;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.core.Settings;
import java.util.List;
import java.util.UUID;

/** The functions and settings of an event handler, as {@link HandlerBuilder} describes them. */
record HandlerDefinition(
    WorkerLog streams,
    EventSerializer events,
    List<Binding<?>> bindings,
    List<HandlerListener> listeners,
    StartingPoint startingPoint,
    Settings settings) {

  record Binding<E>(Class<E> type, HandlerFunction<? super E> function) {
    void call(Object event, HandlerCall call) throws Exception {
      function.handle(type.cast(event), call);
    }
  }

  /** Deserializes an event and calls the matching functions, in a context that the event causes. */
  void call(RecordedEvent recorded, int attempt) throws Exception {
    EventContext context = events.contextOf(recorded).causedBy(recorded.id());
    Metadata metadata = Metadata.of(recorded);
    String name = streams.name();
    int index = 0;
    for (Object event : events.read(recorded)) {
      for (Binding<?> binding : bindings) {
        if (binding.type().isInstance(event)) {
          // An event's ID alone is not unique in the log.
          UUID key =
              DerivedIds.id(
                  recorded.id(), "handler " + name + " " + recorded.position() + " " + index++);
          var call = new HandlerCall(name, recorded, key, attempt);
          context.call(() ->
              metadata.call(() -> {
                invoke(0, call, () -> binding.call(event, call));
                return call;
              }));
        }
      }
    }
  }

  private void invoke(int listener, HandlerCall call, HandlerListener.Invocation function)
      throws Exception {
    if (listener == listeners.size()) {
      function.proceed();
    } else {
      listeners.get(listener).around(call, () -> invoke(listener + 1, call, function));
    }
  }
}
