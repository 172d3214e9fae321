package dev.trimaran.events.toolkit.process;

/** The code that an event handler runs for events of type {@code E}. */
@FunctionalInterface
public interface HandlerFunction<E> {

  /** Handles an event. If this method throws, it is called again later with the same event. */
  void handle(E event, HandlerCall call) throws Exception;
}
