package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.application.Launch;
import dev.trimaran.apichaos.check.Guarantee;
import dev.trimaran.apichaos.check.Result;
import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Change;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.History;
import dev.trimaran.apichaos.history.HistoryReader;
import dev.trimaran.apichaos.history.HistoryWriter;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.apichaos.history.Request;
import dev.trimaran.apichaos.network.FaultProxy;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The three applications, their histories and the checkers. */
final class ApiWorkload implements Workload {

  private static final long POLL_MILLIS = 50;

  /** The run lasts at least this many periods, so that a fast machine also records enough. */
  private static final int MIN_JOB_STARTS = 10;

  private final ApiPlan plan;
  private final ClusterUnderTest cluster;
  private final HistoryReader reader;
  private final HistoryWriter writer;
  private final StoreObserver store;
  private final List<Instance> instances = new ArrayList<>();
  private final Thread follower =
      Thread.ofPlatform().daemon().name("history-reader").unstarted(this::follow);
  private final Set<String> completeWatches = ConcurrentHashMap.newKeySet();
  private final Map<Guarantee, Result> results = new EnumMap<>(Guarantee.class);
  private final AtomicInteger jobStarts = new AtomicInteger();
  private volatile boolean isClosed;
  private volatile Findings readerFailure = Findings.NONE;
  private @Nullable Instance victim;
  private List<Change> changes = List.of();
  private boolean hasLeakedLock;

  ApiWorkload(ApiPlan plan, ClusterUnderTest cluster) throws IOException {
    this.plan = plan;
    this.cluster = cluster;
    this.reader = new HistoryReader(cluster.directory());
    this.writer = new HistoryWriter(cluster.directory(), "test");
    this.store = new StoreObserver(cluster);

    for (int number : cluster.layout().founders()) {
      String name = Fixture.APPLICATIONS.get(number - 1);
      var proxy = new FaultProxy(ports(Port.CLIENT), ports(Port.CACHE));
      var launch =
          new Launch(
              name,
              plan.embedded(),
              cluster.endpoints(),
              proxy.port(),
              proxy.cacheAddresses(),
              cluster.directory().toString(),
              31 * plan.settings().seed() + number,
              plan.planted());
      instances.add(
          new Instance(
              launch,
              plan.embedded()
                  ? cluster.layout().server(number)
                  : cluster.layout().application(name),
              proxy));
    }
  }

  private Set<Integer> ports(Port kind) {
    return cluster.layout().founders().stream()
        .map(node -> cluster.layout().port(node, kind))
        .collect(Collectors.toSet());
  }

  List<Instance> instances() {
    return instances;
  }

  Map<Guarantee, Result> results() {
    return results;
  }

  @Override
  public String name() {
    return "api";
  }

  /** During a fault, both of the other applications must be able to write. */
  @Override
  public List<OutageMeter> meters() {
    return instances.stream().filter(each -> each != victim).map(each -> each.meter).toList();
  }

  @Override
  public void start() throws InterruptedException {
    follower.start();
    if (!plan.embedded()) {
      instances.forEach(this::launch);
    }
    awaitProgress();
    for (Instance instance : instances) {
      // An embedded application calls its own store directly, until a fault affects that member.
      if ((!plan.embedded()
              && ports(Port.CLIENT).stream().noneMatch(instance.proxy::hasConnectedTo))
          || ports(Port.CACHE).stream().noneMatch(instance.proxy::hasConnectedTo)) {
        throw new UnavailableException(
            instance.launch.name()
                + " does not use its proxy, so network faults would have no effect");
      }
    }
  }

  void launch(Instance instance) {
    instance.process.start(plan.applicationProgram().with(instance.launch.flags()));
  }

  private void follow() {
    try {
      while (!isClosed) {
        reader.poll(this::observe);
        Thread.sleep(POLL_MILLIS);
      }
      reader.poll(this::observe);
    } catch (IOException | InterruptedException | RuntimeException e) {
      readerFailure = Findings.inconclusive("cannot read the histories: " + e.getMessage());
    }
  }

  private void observe(Operation operation) {
    instances.forEach(instance -> instance.observe(operation));
    if (operation.action() == Action.JOB) {
      jobStarts.incrementAndGet();
    }
    if (operation.key().equals(Fixture.END)) {
      completeWatches.add(operation.process());
    }
  }

  void beginFault(Instance target, String description) {
    victim = target;
    writer.note(new Request(Action.FAULT, description, 0));
  }

  /** Waits until all applications have recovered, and looks for locks that the fault has leaked. */
  void endFault() throws InterruptedException {
    victim = null;
    int starts = jobStarts.get();
    awaitProgress();
    cluster.await("the job starts again", () -> jobStarts.get() > starts);
    hasLeakedLock = hasLeakedLock || !store.audit(writer);
  }

  private void awaitProgress() throws InterruptedException {
    long now = System.nanoTime();
    for (Instance instance : instances) {
      instance.awaitProgress(cluster, now);
    }
  }

  /** The applications run until they are killed, because the checks need no quiet period. */
  @Override
  public void stop() {}

  @Override
  public Findings checkNodes() throws InterruptedException {
    cluster.await("the job has started often enough", () -> jobStarts.get() >= MIN_JOB_STARTS);
    changes = store.finish();
    cluster.await(
        "every watch delivers the last change", () -> completeWatches.size() == instances.size());
    return Findings.NONE;
  }

  @Override
  public Findings checkHistory() {
    if (!readerFailure.ok()) {
      return readerFailure;
    }
    var history = new History(reader.operations(), changes);
    Findings findings = Findings.NONE;
    for (Guarantee guarantee : Guarantee.values()) {
      Result result = guarantee.check(history);
      results.put(guarantee, result);
      findings = findings.plus(result.findings().prefixed(guarantee.title() + ": "));
    }
    return findings;
  }

  @Override
  public void saveHistory(Path directory) throws IOException {
    Files.write(
        directory.resolve("store.jsonl"),
        changes.stream().map(JsonMapper.shared()::writeValueAsString).toList());
  }

  @Override
  public void close() {
    isClosed = true;
    instances.forEach(instance -> instance.proxy.close());
    store.close();
    writer.close();
    try {
      follower.join();
    } catch (InterruptedException e) {
      readerFailure = Findings.inconclusive("interrupted while reading the histories");
      Thread.currentThread().interrupt();
    }
  }
}
