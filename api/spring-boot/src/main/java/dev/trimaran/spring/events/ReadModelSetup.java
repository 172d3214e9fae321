package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.projection.Progress;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Treats read models like migrations: it creates new tables before JPA validates the schema, and
 * optionally rebuilds outdated tables. JPA depends on this bean, so a projection that itself needs
 * JPA causes a cycle. Such a projection is set up later, once all beans exist.
 */
final class ReadModelSetup implements SmartInitializingSingleton, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ReadModelSetup.class.getName());
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

  private final ConfigurableListableBeanFactory beans;
  private final boolean rebuilds;
  private final boolean autoStart;

  /**
   * After a swap, the instances of the previous release stop writing. These runs keep the tables
   * current until {@link RunningProjections} has started.
   */
  private final List<RunningProjection> interim = new ArrayList<>();

  ReadModelSetup(ConfigurableListableBeanFactory beans, EventStoreProperties properties) {
    this.beans = beans;
    this.rebuilds = properties.projections().rebuildOnStart() && !TrainingRun.isActive();
    this.autoStart = properties.autoStart();
  }

  /** Sets up the projections that can be created without JPA. */
  void beforeJpa(Supplier<Projector> projectors) {
    try {
      for (String name : AfterMigrations.initializers(beans)) {
        var _ = unlessItNeedsJpa(() -> beans.getBean(name));
      }
      Optional<Projector> projector = unlessItNeedsJpa(projectors);
      for (String name : beans.getBeanNamesForType(Projection.class, true, false)) {
        Optional<Object> bean =
            projector.flatMap(any -> unlessItNeedsJpa(() -> beans.getBean(name)));
        if (bean.orElse(null) instanceof Projection projection) {
          createTables(projector.orElseThrow(), projection);
          rebuildIfOutdated(projector.orElseThrow(), projection);
        } else if (bean.isEmpty()) {
          LOG.log(
              Level.INFO,
              "The tables of the projection bean {0} are set up after JPA, because that bean, the"
                  + " events or the projector depend on JPA. If an entity maps these tables, declare"
                  + " those beans in static methods.",
              name);
        }
      }
    } catch (RuntimeException e) {
      close(); // Spring does not close a bean whose creation has failed.
      throw e;
    }
  }

  private static <T> Optional<T> unlessItNeedsJpa(Supplier<T> bean) {
    try {
      return Optional.of(bean.get());
    } catch (BeansException e) {
      if (e.contains(BeanCurrentlyInCreationException.class)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** A failure need not be final, because the schema may refer to a table that JPA will create. */
  private static void createTables(Projector projector, Projection projection) {
    try {
      projector.createTables(projection);
    } catch (ProjectionException e) {
      LOG.log(Level.WARNING, "A read model is missing when JPA starts: {0}", e.getMessage());
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (!rebuilds) {
      return;
    }
    ObjectProvider<Projector> projectors = beans.getBeanProvider(Projector.class);
    for (Projection projection : beans.getBeanProvider(Projection.class)) {
      projectors.stream()
          .filter(projector -> projector.hasStarted(projection))
          .findFirst()
          .or(() -> Optional.ofNullable(projectors.getIfUnique()))
          .ifPresent(projector -> rebuildIfOutdated(projector, projection));
    }
  }

  private void rebuildIfOutdated(Projector projector, Projection projection) {
    if (!rebuilds || !projector.needsRebuild(projection)) {
      return;
    }
    String name = projection.name();
    LOG.log(
        Level.INFO, "Rebuilding the projection {0}, or waiting for the instance that does", name);
    try {
      projector.rebuild(projection, 1, reporter(name));
      LOG.log(Level.INFO, "The projection {0} has been rebuilt", name);
    } catch (ProjectionException e) {
      if (projector.needsRebuild(projection)) {
        throw e;
      }
      // The swap has happened, or an even newer release has been faster.
      LOG.log(
          Level.WARNING, "The projection {0} needs no rebuild any more: {1}", name, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProjectionException("the rebuild of " + name + " was interrupted", e);
    }
    if (autoStart) {
      keep(projector.detached().async(projection));
    }
  }

  private static Consumer<Progress> reporter(String name) {
    return new Consumer<>() {
      private long reportedNanos = System.nanoTime() - REPORT_INTERVAL.toNanos();

      @Override
      public void accept(Progress progress) {
        if (System.nanoTime() - reportedNanos >= REPORT_INTERVAL.toNanos()) {
          reportedNanos = System.nanoTime();
          LOG.log(
              Level.INFO,
              "The rebuild of %s has reached position %s of %s"
                  .formatted(name, progress.position(), progress.head()));
        }
      }
    };
  }

  private synchronized void keep(RunningProjection run) {
    interim.add(run);
  }

  /** Stops the interim runs. */
  @Override
  public synchronized void close() {
    interim.forEach(RunningProjection::close);
    interim.clear();
  }
}
