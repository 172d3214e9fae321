package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.HistoryLines;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.linearizability.Budget;
import dev.trimaran.chaos.linearizability.LinearizabilityChecker;
import dev.trimaran.chaos.linearizability.Verdict;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.Workload;
import dev.trimaran.chaos.process.verdict.Hashes;
import dev.trimaran.chaos.process.verdict.Readback;
import dev.trimaran.chaos.process.verdict.Replica;
import dev.trimaran.chaos.process.verdict.Revisions;
import dev.trimaran.chaos.specification.KeyValueSpecification;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The workload of the key-value store. It checks that the history of its {@link Load} is
 * linearizable, and that every member holds all acknowledged writes.
 */
public final class KeyValueWorkload implements Workload {

  private static final int SHARED_KEY_CLIENTS = 6;

  private final ClusterUnderTest cluster;
  private final OutageMeter meter = new OutageMeter();
  private final Load load;

  /**
   * Creates the clients without starting them.
   *
   * @param pace the interval between puts of unique keys
   * @param pause the pause of each other client between two requests
   */
  public KeyValueWorkload(ClusterUnderTest cluster, Duration pace, Duration pause, long seed) {
    this.cluster = cluster;
    this.load =
        new Load(
            cluster.endpoints(), new Load.Clients(SHARED_KEY_CLIENTS, pace, seed), pause, meter);
  }

  @Override
  public String name() {
    return "kv";
  }

  @Override
  public List<OutageMeter> meters() {
    return List.of(meter);
  }

  @Override
  public void start() {
    load.start();
  }

  @Override
  public void membersChanged() {
    load.useEndpoints(cluster.endpoints());
  }

  @Override
  public void connectorChanged() {
    load.useConnector(cluster.connector(), cluster.endpoints());
  }

  @Override
  public CompletableFuture<Void> readFrom(Node node) {
    return load.readAll(node.member().endpoint());
  }

  @Override
  public void stop() throws InterruptedException {
    load.stop();
  }

  @Override
  public Findings checkNodes() {
    cluster.members().stream().map(this::readFrom).toList().forEach(CompletableFuture::join);
    Readback readback = new Readback(history(), Load::isUnique);
    List<String> violations = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    long revision = Long.MAX_VALUE;
    for (Node node : cluster.members()) {
      try {
        Replica replica = Replica.read(node, Load.uniquePrefix());
        violations.addAll(readback.violations(node.name(), replica.held()));
        revision = Math.min(revision, replica.revision());
      } catch (KvException e) {
        unchecked.add(node.name() + " could not be read at the end: " + e.text());
      }
    }
    var findings = new Findings(violations, unchecked);
    return revision == Long.MAX_VALUE ? findings : findings.plus(Hashes.check(cluster, revision));
  }

  @Override
  public Findings checkHistory() {
    History history = history();
    List<String> violations = new ArrayList<>(Revisions.violations(history));
    List<String> unchecked =
        new ArrayList<>(checkNotVacuous(history.count(Outcome.OK), uniquePuts()));
    Verdict verdict =
        new LinearizabilityChecker<>(new KeyValueSpecification(), Budget.DEFAULT).check(history);
    switch (verdict) {
      case Verdict.Legal ignored -> {}
      case Verdict.Illegal illegal -> violations.add(illegal.explanation());
      case Verdict.Unknown unknown ->
          unchecked.add("linearizability could not be determined: " + unknown.reason());
    }
    return new Findings(violations, unchecked);
  }

  /** Rejects a run in which nothing was acknowledged, because such a run proves nothing. */
  static List<String> checkNotVacuous(long acknowledged, long uniquePuts) {
    if (acknowledged == 0) {
      return List.of("no operation was acknowledged");
    }
    return uniquePuts == 0 ? List.of("no put of a unique key was acknowledged") : List.of();
  }

  /** Returns the history recorded so far. */
  public History history() {
    return load.history();
  }

  /** Returns the number of acknowledged puts of unique keys. */
  public long uniquePuts() {
    return new Readback(history(), Load::isUnique).acknowledged();
  }

  List<Duration> outages() {
    return meter.outages();
  }

  @Override
  public void saveHistory(Path directory) throws IOException {
    Files.write(directory.resolve("history.jsonl"), HistoryLines.write(history()));
  }

  @Override
  public void close() {
    load.close();
  }
}
