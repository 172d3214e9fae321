package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the {@link EventHandler} methods and the {@link HandlerBuilder} beans for the lifetime of
 * the application. To wait for a handler, for example in a test, inject {@code RunningHandlers}:
 *
 * <pre>{@code
 * handlers.get("receipts").await(decision.position(), Duration.ofSeconds(10));
 * }</pre>
 */
public final class RunningHandlers implements SmartLifecycle {

  private final ConfigurableListableBeanFactory beans;
  private final boolean autoStart;
  private final Runs<HandlerWorker> runs = new Runs<>("handler", HandlerWorker::close);

  RunningHandlers(ConfigurableListableBeanFactory beans, boolean autoStart) {
    this.beans = beans;
    this.autoStart = autoStart;
  }

  /**
   * Returns the handler with the given name. It is valid until the application stops.
   *
   * @throws IllegalStateException if this bean is not running that handler
   */
  public HandlerWorker get(String handler) {
    return runs.get(handler);
  }

  @Override
  public void start() {
    // A method may append events, which a handler that starts from now a moment later would miss.
    var started = new CountDownLatch(1);
    List<HandlerBuilder> handlers = new ArrayList<>(HandlerMethods.handlers(beans, started));
    handlers.addAll(beans.getBeansOfType(HandlerBuilder.class).values());
    runs.start(
        handlers,
        handler -> {
          try {
            HandlerWorker worker = handler.start();
            return Map.entry(worker.name(), worker);
          } catch (RuntimeException e) {
            // Closing the other handlers waits for their calls.
            started.countDown();
            throw e;
          }
        });
    started.countDown();
    // A lazy worker starts only when its bean is created.
    if (!beans.getBeansOfType(HandlerWorker.class, false, false).isEmpty()) {
      runs.keepAlive();
    }
  }

  Map<String, HandlerWorker> all() {
    return runs.all();
  }

  @Override
  public void stop() {
    runs.stop();
  }

  @Override
  public boolean isRunning() {
    return runs.isRunning();
  }

  @Override
  public boolean isAutoStartup() {
    return autoStart;
  }

  /** Starts before the process managers, whose events a handler that starts from now would miss. */
  @Override
  public int getPhase() {
    return Runs.PHASE - 1;
  }
}
