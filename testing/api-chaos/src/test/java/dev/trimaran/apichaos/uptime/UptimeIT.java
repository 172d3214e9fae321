package dev.trimaran.apichaos.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Nothing grows while the live data stays constant. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 1, unit = TimeUnit.DAYS) // Each workload and each step of CI has a timeout.
class UptimeIT {
  /** The duration of the churn. Without it, the servers get a fixed number of rounds. */
  private static final Duration CHURN = Duration.ofMinutes(Integer.getInteger("churn.minutes", 0));

  private static final int N = Integer.getInteger("uptime.rounds", 2);

  /** How many more counts may show that a suspected growth has ended. */
  private static final int MAX_EXTRA_COUNTS = 6;

  private static final int CHURN_EXTRA_ROUNDS = 12;

  /** The churn pauses after each round, so that all processes together use this much CPU time. */
  private static final double CORES = 0.6;

  private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(8);

  /** An hour fills and recycles several segments of both Raft logs. */
  private static final int CHURN_VALUE_BYTES = 128 << 10;

  /** The metrics that show that a node has done its periodic work. */
  private static final List<String> UPKEEP =
      List.of(
          "trimaran_snapshots_taken_total",
          "etcd_debugging_mvcc_compact_revision",
          "trimaran_scrub_passes_total",
          "etcd_server_leader_changes_seen_total",
          "trimaran_events_leader_changes_total",
          "redis_rdb_last_save_timestamp_seconds");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  private final Rounds rounds = new Rounds();
  private final List<Resources> processes = new ArrayList<>();
  private final List<String> stalled = new ArrayList<>();

  @Test
  void serversAndTheirClientsDoNotGrow() throws Exception {
    try (var servers = new Servers(directory)) {
      if (CHURN.isZero()) {
        servers.start(ChildJvm.server("512m"), intervals(Duration.ofSeconds(3), 100), false);
      } else {
        servers.start(
            ChildJvm.serverWithG1("512m"),
            intervals(CHURN.dividedBy(20), 20 * CHURN.toMinutes()),
            true);
      }
      Target first = servers.targets().getFirst();
      try (Trimaran client = first.connect();
          var workers = new WorkerLoad(client.events(), application())) {
        rounds.add("client", ClientLoad.warmedUp(client)).add("workers", workers);
        rounds.add(
            "new client",
            id -> {
              try (Trimaran other = first.connect()) {
                new ClientLoad(other).useEachSystem(id);
              }
            });
        Workload elections =
            id -> {
              servers.transferLeadership();
              new EventLoad(first, 0).transferLeadership();
            };
        if (CHURN.isZero()) {
          processes.add(servers.resources(1));
          rounds.addProtocols("n1", first, 100).add("elections", elections);
          runRounds(first, workers);
        } else {
          churn(servers, workers, elections);
        }
      }
    }
    assertNoLeaks();
  }

  @Test
  void anEmbeddedMemberAndTypedNodesDoNotGrow() throws Exception {
    Target target = Target.embedded(FreePorts.pickBase());
    Path own = application();
    try (var member =
            EmbeddedMember.builder()
                .members(target.address(Port.CLIENT))
                .directory(own)
                .dashboard()
                .setting("metrics.listen", Target.HOST + ":" + target.metricsPort())
                .setting("auth.bcrypt-cost", "4")
                .setting("raft.snapshot-count", "100")
                .setting("raft.scrub-interval", "3s")
                .start();
        var typed = new TypedLoad(own)) {
      member.awaitReady(Await.TIMEOUT);
      try (var workers = new WorkerLoad(member.client().events(), own)) {
        rounds.addProtocols("member", target, 100).add("typed", typed).add("workers", workers);
        rounds
            .add("client", ClientLoad.warmedUp(member.client()))
            .add("state", id -> member.state());
        runRounds(target, workers);
      }
    }
    assertNoLeaks();
  }

  /** Adds this JVM to the counted processes, and returns its directory. */
  private Path application() throws IOException {
    Path own = Files.createDirectory(directory.resolve("application"));
    processes.add(new Resources("application", ProcessHandle.current().pid(), own));
    return own;
  }

  private static List<String> intervals(Duration interval, long entries) {
    return List.of(
        "--snapshot-count=" + entries,
        "--scrub-interval=" + interval.toSeconds() + "s",
        "--auto-compaction-mode=bounded",
        "--auto-compaction-retention=" + interval.toSeconds() + "s",
        "--cache-append-only",
        "--cache-save=" + interval.toSeconds() + " 1");
  }

  /** Counts after N, 4 N, 7 N and 10 N rounds. */
  private void runRounds(Target target, WorkerLoad workers)
      throws IOException, InterruptedException {
    for (int i = 0; i < 4; i++) {
      rounds.run(i == 0 ? N : 3 * N);
      count("count " + (i + 1), target, workers);
    }
    recountSuspects(4, 3 * N, target, workers);
  }

  /** Connections in flight and pooled buffers can grow in a few consecutive counts by chance. */
  private void recountSuspects(int counts, int roundsPerCount, Target target, WorkerLoad workers)
      throws IOException, InterruptedException {
    for (int i = 1; i <= MAX_EXTRA_COUNTS && !leaks().isEmpty(); i++) {
      leaks().forEach(leak -> System.out.println("suspected: " + leak));
      rounds.run(roundsPerCount);
      count("count " + (counts + i), target, workers);
    }
    processes.forEach(process -> System.out.println(process.table()));
  }

  /** Counts after each third of the churn. */
  private void churn(Servers servers, WorkerLoad workers, Workload elections)
      throws IOException, InterruptedException {
    List<Target> targets = servers.targets();
    for (int node = 1; node <= targets.size(); node++) {
      processes.add(servers.resources(node));
      rounds.addProtocols("n" + node, targets.get(node - 1), CHURN_VALUE_BYTES);
    }
    Target first = targets.getFirst();
    Workload scavenge = id -> new EventLoad(first, 0).scavenge();
    rounds.run(1); // The first round loads and compiles most of the code.
    long start = System.nanoTime();
    long cpuAtStart = cpuNanos();
    for (int third = 1; third <= 3; third++) {
      Map<String, Double> before = upkeep(targets);
      servers.pause(third);
      Duration end = CHURN.multipliedBy(third).dividedBy(3);
      long thirdStart = System.nanoTime();
      while (System.nanoTime() - thirdStart < CHURN.toNanos() / 3) {
        rounds.run(1);
        if (rounds.completed() % 2 == 0) {
          rounds.repeatUntilDone("elections", elections);
        }
        if (rounds.completed() % 20 == 0) {
          rounds.repeatUntilDone("scavenge", scavenge);
        }
        long excess = (long) ((cpuNanos() - cpuAtStart) / CORES) - (System.nanoTime() - start);
        Await.pause(Duration.ofNanos(Math.clamp(excess, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos())));
      }
      upkeep(targets)
          .forEach((metric, value) -> {
            if (value <= before.getOrDefault(metric, 0.0)) {
              stalled.add(metric + " has stayed at " + value + " until minute " + end.toMinutes());
            }
          });
      rounds.repeatUntilDone("scavenge", scavenge);
      count("minute " + end.toMinutes(), first, workers);
      processes.forEach(process -> System.out.println(process.table()));
    }
    // Some leaks grow only with elections or scavenges, so each further round includes both.
    rounds.add("elections", elections).add("scavenge", scavenge);
    recountSuspects(3, CHURN_EXTRA_ROUNDS, first, workers);
    System.out.println(upkeep(targets));
    System.out.printf(
        "used %.2f cores%n", (double) (cpuNanos() - cpuAtStart) / (System.nanoTime() - start));
  }

  private long cpuNanos() {
    return processes.stream().mapToLong(process -> process.cpuTime().toNanos()).sum();
  }

  private Map<String, Double> upkeep(List<Target> targets) {
    Map<String, Double> values = new TreeMap<>();
    rounds.repeatUntilDone(
        "metrics",
        id -> {
          for (Target target : targets) {
            try (var http = new Http(target)) {
              for (String metric : UPKEEP) {
                values.put("n" + (targets.indexOf(target) + 1) + " " + metric, http.metric(metric));
              }
            }
          }
        });
    return values;
  }

  private void count(String label, Target target, WorkerLoad workers)
      throws IOException, InterruptedException {
    workers.awaitIdle();
    rounds.repeatUntilDone("compaction", id -> KeyValueLoad.compact(target));
    for (Resources process : processes) {
      process.count(label, rounds.completed());
    }
    System.out.println(label + ": " + rounds);
  }

  private List<String> leaks() {
    return processes.stream().flatMap(process -> process.leaks().stream()).toList();
  }

  private void assertNoLeaks() {
    assertThat(Stream.concat(stalled.stream(), leaks().stream()).collect(Collectors.joining("\n")))
        .as("growth without a stated bound, and periodic work that has not run")
        .isEmpty();
  }
}
