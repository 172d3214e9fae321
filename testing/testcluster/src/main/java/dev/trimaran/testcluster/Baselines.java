package dev.trimaran.testcluster;

import dev.trimaran.testcluster.spi.ApplicationHost.Application;
import dev.trimaran.testcluster.spi.Engine.Data;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data with which the tests of each class start. A baseline has three layers:
 *
 * <pre>
 * the data before the first class      for all classes
 * each application's startup data      for all classes, while the application runs
 * the writes of a class's setup        for that class and its nested classes
 * </pre>
 *
 * <p>A cached application keeps running during other classes, so its consumers need its data then
 * too. Where applications differ, a class gets the values of its own application.
 *
 * <p>Except for {@link #end}, all methods require exclusive use of the cluster.
 */
final class Baselines {

  /** The baseline of one class. */
  private static final class Baseline {
    Data data;

    /** The part of {@link #data} that does not stem from the class's setup. */
    Data inherited;

    /** The application whose values take precedence over the values of other applications. */
    @Nullable Application own;

    /** The applications that have started on this baseline, and thus on the class's setup. */
    final Set<Application> started = new HashSet<>();

    Baseline(Data data) {
      this.data = data;
      this.inherited = data;
    }
  }

  /**
   * One start of an application.
   *
   * @param inherited the data of the applications that were running. The application may rely on
   *     it, because it creates only what is missing.
   */
  private record Startup(Data inherited, Data before, Data after) {
    Data data() {
      return inherited.withChanges(before, after);
    }

    /** Returns whether the class's setup and the application have changed the same key or log. */
    boolean containsSetup() {
      return !after.withChanges(inherited, before).equals(after);
    }
  }

  private final TrimaranCluster cluster;
  private final Map<Class<?>, Baseline> classes = new ConcurrentHashMap<>();
  private final Map<Class<?>, Application> applications = new HashMap<>();
  private final Map<Application, Startup> startups = new LinkedHashMap<>();
  private final Set<Application> uncaptured = new HashSet<>();
  private @Nullable Data initial;

  /** For the next class, whose initializers run before JUnit announces it. */
  private @Nullable Baseline next;

  /** The baseline that the cluster holds, with writes that have yet to be captured. */
  private @Nullable Baseline open;

  /** The application to which the writes to {@link #open} also belong. Null if none is open. */
  private @Nullable Application starting;

  Baselines(TrimaranCluster cluster) {
    this.cluster = cluster;
  }

  /** Creates the baseline of a class, which starts from the baseline of its running outer class. */
  void begin(Class<?> type, @Nullable Class<?> outer) {
    if (starting != null || outer != null) {
      capture();
    }
    dropStoppedApplications();
    Baseline baseline = outer == null ? next() : new Baseline(of(outer).data);
    next = null;
    if (outer != null) {
      baseline.own = of(outer).own;
      baseline.inherited = of(outer).inherited;
    }
    prefer(applications.get(type), baseline);
    classes.put(type, baseline);
    open(baseline);
  }

  /** Adds the following writes to the baseline of a class. */
  void beginSetup(Class<?> type) {
    if (starting != null) {
      capture();
    }
    open(of(type));
  }

  void beginTest(Class<?> type) {
    capture();
    cluster.restore(of(type).data);
  }

  void end(Class<?> type) {
    classes.remove(type);
  }

  /**
   * Removes the data of the classes that have ended, in a cluster that keeps running. An
   * application whose data cannot be separated from such data is stopped, so the next class starts
   * it again.
   */
  void awaitNextClass() {
    capture();
    stopApplications(
        startups.entrySet().stream()
            .filter(each -> each.getValue().containsSetup())
            .map(Map.Entry::getKey)
            .toList());
    dropStoppedApplications();
    open(next());
  }

  /** Stops the applications, which would otherwise keep reconnecting to the stopped nodes. */
  void stop() {
    open = null;
    next = null;
    starting = null;
    stopApplications(startups.keySet());
    stopApplications(uncaptured);
    uncaptured.clear();
    startups.clear();
    applications.clear();
  }

  private void stopApplications(Collection<Application> candidates) {
    var running = candidates.stream().filter(Application::isRunning).toList();
    if (!running.isEmpty()) {
      cluster.endFaults(); // An application releases its leases when it stops.
      running.forEach(Application::stop);
    }
  }

  /** Registers an application only for {@link #stop}, in a cluster that restores no data. */
  void addWithoutData(Application application) {
    uncaptured.add(application);
  }

  void useApplication(Class<?> type, boolean hasStarted, Supplier<Application> start) {
    if (hasStarted && startups.containsKey(start.get())) {
      applications.put(type, start.get());
      prefer(start.get(), classes.get(type));
      return;
    }
    Baseline baseline = Objects.requireNonNullElseGet(classes.get(type), this::next);
    dropStoppedApplications();
    open(baseline);
    capture();
    Data inherited = shared();
    // If another party has started the application, its writes cannot be told from the setup's.
    Data before = hasStarted ? inherited : baseline.data;
    Application application = start.get();
    applications.put(type, application);
    startups.put(application, new Startup(inherited, before, baseline.data));
    baseline.own = application;
    baseline.started.add(application);
    // The capture is deferred, so that it includes the beans that are created for injection.
    open = baseline;
    starting = application;
  }

  /** Applies an application's data, and then again the class's setup. */
  private void prefer(@Nullable Application application, @Nullable Baseline baseline) {
    if (application == null || baseline == null || application.equals(baseline.own)) {
      return;
    }
    capture();
    Data own = Objects.requireNonNull(startups.get(application)).data();
    Data inherited = shared().withChanges(initial(), own);
    baseline.data = inherited.withChanges(baseline.inherited, baseline.data);
    baseline.inherited = inherited;
    baseline.own = application;
  }

  private Baseline of(Class<?> type) {
    return Objects.requireNonNull(classes.get(type));
  }

  private Data initial() {
    return Objects.requireNonNull(initial);
  }

  private Baseline next() {
    if (initial == null) {
      initial = read();
      next = new Baseline(initial);
      open = next;
    } else if (next == null) {
      capture();
      next = new Baseline(shared());
    }
    return next;
  }

  private Data shared() {
    Data data = initial();
    for (Startup startup : startups.values()) {
      data = data.withChanges(initial(), startup.data());
    }
    return data;
  }

  private void open(Baseline baseline) {
    if (!baseline.equals(open)) {
      capture();
      cluster.restore(baseline.data);
      open = baseline;
    }
  }

  /** Closes the open baseline, so that later writes belong to no baseline. */
  void capture() {
    Baseline baseline = open;
    Application application = starting;
    open = null;
    starting = null;
    if (baseline == null) {
      return;
    }
    baseline.data = read();
    if (application != null) {
      Startup begun = Objects.requireNonNull(startups.get(application));
      var startup = new Startup(begun.inherited, begun.before, baseline.data);
      startups.put(application, startup);
      baseline.inherited = baseline.inherited.withChanges(startup.before, startup.after);
      for (Baseline other : classes.values()) {
        if (!other.equals(baseline)) {
          other.data = startup.data().withChanges(initial(), other.data);
          other.inherited = startup.data().withChanges(initial(), other.inherited);
        }
      }
    }
  }

  private Data read() {
    cluster.endFaults();
    return cluster.engine().capture();
  }

  /** Without this, an application that is started again would find the data of its predecessor. */
  private void dropStoppedApplications() {
    var stopped = startups.keySet().stream().filter(each -> !each.isRunning()).toList();
    for (Application application : stopped.reversed()) {
      capture();
      Data with = shared();
      Startup startup = Objects.requireNonNull(startups.remove(application));
      Data without = shared();
      applications.values().removeIf(application::equals);
      for (Baseline each :
          Stream.concat(classes.values().stream(), Stream.ofNullable(next)).toList()) {
        each.inherited = each.inherited.withChanges(with, without);
        each.data =
            each.started.remove(application)
                ? each.data.withChanges(startup.after, startup.before)
                : each.data.withChanges(with, without);
      }
    }
  }
}
