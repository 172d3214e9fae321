package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.linearizability.Budget;
import dev.trimaran.chaos.linearizability.LinearizabilityChecker;
import dev.trimaran.chaos.linearizability.Verdict;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.verdict.Hashes;
import dev.trimaran.chaos.process.verdict.Readback;
import dev.trimaran.chaos.process.verdict.Replica;
import dev.trimaran.chaos.process.verdict.Revisions;
import dev.trimaran.chaos.process.workload.Load;
import dev.trimaran.chaos.specification.KeyValueSpecification;
import dev.trimaran.raft.client.KvException;
import java.util.ArrayList;
import java.util.List;

/** Runs the consistency checks at the end of a key-value fault test and collects the violations. */
final class RunChecker {

  private RunChecker() {}

  /** Checks the history of client operations. */
  static List<String> checkHistory(History history) {
    List<String> violations = new ArrayList<>(Revisions.violations(history));
    Verdict verdict =
        new LinearizabilityChecker<>(new KeyValueSpecification(), Budget.DEFAULT).check(history);
    switch (verdict) {
      case Verdict.Legal _ -> {}
      case Verdict.Illegal illegal -> violations.add(illegal.explanation());
      case Verdict.Unknown unknown ->
          violations.add("linearizability could not be determined: " + unknown.reason());
    }
    return violations;
  }

  /** Checks the data on the servers after all writes have stopped. */
  static List<String> checkServers(ClusterUnderTest cluster, History history) {
    Readback readback = new Readback(history, Load::isUnique);
    List<String> violations = new ArrayList<>();
    long revision = Long.MAX_VALUE;
    for (ServerProcess server : cluster.servers()) {
      String name = server.member().name();
      try {
        Replica replica = Replica.read(name, server.member().endpoint(), Load.uniquePrefix());
        violations.addAll(readback.violations(name, replica.held()));
        revision = Math.min(revision, replica.revision());
      } catch (KvException e) {
        violations.add(name + " could not be read at the end: " + e.text());
      }
    }
    if (revision != Long.MAX_VALUE) {
      violations.addAll(Hashes.violations(cluster, revision));
    }
    return violations;
  }
}
