package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Runs a worker for every {@link ProcessDefinition} bean for the lifetime of the application. A
 * definition is skipped if the application declares its own {@link ProcessWorker} bean for that
 * definition. To inspect or retry {@linkplain ProcessWorker#stuck failed processes}, inject {@code
 * RunningProcesses} and call {@link #get}.
 */
public final class RunningProcesses implements SmartLifecycle {

  private static final System.Logger LOG = System.getLogger(RunningProcesses.class.getName());

  private final ObjectProvider<EventStore> stores;
  private final ObjectProvider<ProcessDefinition<?, ?>> definitions;
  private final ObjectProvider<ProcessWorker<?, ?>> workers;
  private final boolean autoStart;
  private final Runs<ProcessWorker<?, ?>> runs = new Runs<>("process", ProcessWorker::close);

  RunningProcesses(
      ObjectProvider<EventStore> stores,
      ObjectProvider<ProcessDefinition<?, ?>> definitions,
      ObjectProvider<ProcessWorker<?, ?>> workers,
      boolean autoStart) {
    this.stores = stores;
    this.definitions = definitions;
    this.workers = workers;
    this.autoStart = autoStart;
  }

  /**
   * Returns the worker for the process definition with the given name. The worker is valid until
   * the application stops.
   *
   * @throws IllegalStateException if this bean is not running that definition
   */
  public ProcessWorker<?, ?> get(String process) {
    return runs.get(process);
  }

  @Override
  public void start() {
    for (ProcessWorker<?, ?> worker : workers) {
      if (!worker.isStarted()) {
        LOG.log(
            System.Logger.Level.WARNING,
            "The ProcessWorker bean of {0} has not been started. Call start() on it, or define only"
                + " its ProcessDefinition as a bean.",
            worker.name());
      }
    }
    List<ProcessDefinition<?, ?>> toStart =
        definitions.orderedStream().distinct().filter(this::shouldStart).toList();
    if (!toStart.isEmpty() && stores.getIfUnique() == null) {
      throw new IllegalStateException(
          "cannot start the processes "
              + toStart.stream().map(ProcessDefinition::name).toList()
              + ", because there is no unique EventStore bean. Define a JsonEvents bean and exactly"
              + " one EventLog, or mark one as @Primary. To choose a store for each process, return"
              + " store.worker(definition).start() from a @Bean method");
    }
    runs.start(
        toStart,
        ProcessDefinition::name,
        definition -> stores.getObject().worker(definition).start());
    if (workers.stream().anyMatch(ProcessWorker::isStarted)) {
      runs.keepAlive();
    }
  }

  private boolean shouldStart(ProcessDefinition<?, ?> definition) {
    return workers.stream().noneMatch(worker -> worker.name().equals(definition.name()));
  }

  Map<String, ProcessWorker<?, ?>> all() {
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

  @Override
  public int getPhase() {
    return Runs.PHASE;
  }
}
