package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Runs every {@link Projection} bean with {@link Projector#async} for the lifetime of the
 * application, unless the application has already started that projection itself. To wait until a
 * read model reflects a command, inject {@code RunningProjections}:
 *
 * <pre>{@code
 * projections.get("balances").await(decision.position(), Duration.ofSeconds(2));
 * }</pre>
 *
 * <p>To run a projection in another mode or with several workers, start it through a {@code
 * Projector} bean, in a {@code @Bean} method that returns the {@code RunningProjection}.
 *
 * <p>Startup fails if there is no unique projector, if the database rejects a schema, or if two
 * definitions have the same name. At shutdown, projections, process managers and handlers stop
 * after the web server.
 */
public final class RunningProjections implements SmartLifecycle {

  private final ObjectProvider<Projector> projectors;
  private final ObjectProvider<Projection> projections;
  private final ObjectProvider<ReadModelSetup> setup;
  private final boolean autoStart;
  private final Runs<RunningProjection> runs = new Runs<>("projection", RunningProjection::close);

  /** The names of the projections that this bean has started, and will restart after a stop. */
  private final Set<String> managed = new HashSet<>();

  RunningProjections(
      ObjectProvider<Projector> projectors,
      ObjectProvider<Projection> projections,
      ObjectProvider<ReadModelSetup> setup,
      boolean autoStart) {
    this.setup = setup;
    this.projectors = projectors;
    this.projections = projections;
    this.autoStart = autoStart;
  }

  /**
   * Returns the running projection with the given name. It is valid until the application stops.
   *
   * @throws IllegalStateException if this bean is not running that projection
   */
  public RunningProjection get(String projection) {
    return runs.get(projection);
  }

  @Override
  public synchronized void start() {
    List<Projection> toStart =
        projections.orderedStream().distinct().filter(this::shouldStart).toList();
    if (!toStart.isEmpty() && projectors.getIfUnique() == null) {
      throw new IllegalStateException(
          "cannot start the projections "
              + toStart.stream().map(Projection::name).toList()
              + ", because there is no unique Projector bean. Define a JsonEvents bean and exactly"
              + " one DataSource, or mark one DataSource or Projector as @Primary. To choose a projector"
              + " for each projection, return projector.async(projection) from a @Bean method");
    }
    toStart.forEach(projection -> managed.add(projection.name()));
    runs.start(toStart, Projection::name, projection -> projectors.getObject().async(projection));
    setup.ifAvailable(ReadModelSetup::close);
  }

  /** A reset empties only the read models of projections that run, even if only inline. */
  synchronized void startInlineIfStopped(Consumer<RunningProjection> started) {
    Projector projector = projectors.getIfUnique();
    if (!isRunning() && projector != null) {
      projections.stream()
          .filter(this::shouldStart)
          .forEach(projection -> started.accept(projector.detached().inline(projection)));
    }
  }

  private boolean shouldStart(Projection projection) {
    return managed.contains(projection.name())
        || projectors.stream().noneMatch(projector -> projector.hasStarted(projection));
  }

  Map<String, RunningProjection> all() {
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

  /** A projection calls no client, and other beans can wait for it until they stop. */
  @Override
  public int getPhase() {
    return 0;
  }
}
