package dev.trimaran.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.kubernetes.Informer.Change;
import dev.trimaran.server.kubernetes.Informer.Session;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Runs two API servers on three nodes, which are killed in turn while the API servers compact the
 * history. Every list and every watch must agree with the writer's history.
 */
final class KubernetesCheck {

  private static final int KILLS = 8;
  private static final int WRITES_BETWEEN_FAULTS = 100;

  private KubernetesCheck() {}

  /** Takes Trimaran's launcher, the path of kube-apiserver, and a directory for data and logs. */
  public static void main(String[] args) throws Exception {
    Path directory = Path.of(args[2]);
    try (var cluster = ClusterUnderTest.start(Program.trimaran(Path.of(args[0])), 3, directory)) {
      cluster.awaitAll(Await.TIMEOUT);
      try (var cached = new ApiServer(args[1], directory, cluster.endpoints(), true);
          var direct = new ApiServer(args[1], directory, cluster.endpoints(), false)) {
        run(cluster, List.of(cached, direct));
      }
    }
  }

  private static void run(ClusterUnderTest cluster, List<ApiServer> servers) throws Exception {
    var writer = new ObjectWriter(servers);
    List<Informer> informers = servers.stream().map(Informer::new).toList();
    Future<?> writing = start(Executors.callable(writer::run));
    List<Future<?>> following = new ArrayList<>();
    for (Informer informer : informers) {
      following.add(
          start(() -> {
            informer.run();
            return informer;
          }));
    }
    for (int kill = 0; kill < KILLS; kill++) {
      awaitWrites(writer, writing);
      List<Node> victims =
          switch (kill % 4) {
            case 1 -> List.of(cluster.members().get(kill % 3));
            case 3 -> cluster.members();
            default -> List.of(cluster.awaitLeader(Role.KV));
          };
      cluster.kill(victims);
      if (victims.size() == 1) {
        awaitWrites(writer, writing);
      }
      for (Node node : victims) {
        cluster.restart(node);
      }
      cluster.awaitAll(Await.TIMEOUT);
    }
    awaitWrites(writer, writing);
    writer.stop();
    writing.get();
    long last = writer.history.getLast().version();
    for (int i = 0; i < informers.size(); i++) {
      Informer informer = informers.get(i);
      Await.until("the last write", () -> informer.version() >= last);
      informer.stop();
      following.get(i).get();
      informer.sessions.add(new Session(informer.list(), List.of()));
      check(servers.get(i).name, informer, writer.history);
    }
    long compacted = cluster.probe(cluster.servers().getFirst()).hashKv(0).getCompactRevision();
    assertThat(compacted).as("the compacted revision").isGreaterThan(last / 2);
    System.out.printf("%d writes, %d kills, compacted to %d%n", writer.writes(), KILLS, compacted);
  }

  private static Future<?> start(Callable<?> work) {
    var task = new FutureTask<>(work);
    Thread.ofVirtual().start(task);
    return task;
  }

  private static void awaitWrites(ObjectWriter writer, Future<?> writing) throws Exception {
    int goal = writer.writes() + WRITES_BETWEEN_FAULTS;
    Await.until("more writes", () -> writer.writes() >= goal || writing.isDone());
    if (writing.isDone()) {
      writing.get();
    }
  }

  private static void check(String server, Informer informer, List<Change> history) {
    int events = 0;
    for (Session session : informer.sessions) {
      int next = positionOf(session.start(), history);
      List<Change> received =
          session.changes().stream()
              .map(each -> each.isDeletion() ? new Change(each.name(), 0, true) : each)
              .toList();
      assertThat(received)
          .as("the events of %s after version %s", server, session.start().version())
          .isEqualTo(history.subList(next, Math.min(history.size(), next + received.size())));
      events += received.size();
    }
    assertThat(events).as("events from %s", server).isGreaterThan(history.size() / 2);
    assertThat(positionOf(informer.sessions.getLast().start(), history)).isEqualTo(history.size());
    System.out.printf(
        "%s: %d lists in %d pages, %d events%n",
        server, informer.sessions.size(), informer.pages, events);
  }

  /** Returns the length of the prefix of the history that produces exactly the listed state. */
  private static int positionOf(Informer.Listing list, List<Change> history) {
    Map<String, Long> state = new TreeMap<>();
    int position = -1;
    for (int i = 0; ; i++) {
      position = position < 0 && state.equals(list.objects()) ? i : position;
      if (i == history.size() || history.get(i).version() > list.version()) {
        break;
      }
      Change change = history.get(i);
      state.compute(change.name(), (name, before) -> change.isDeletion() ? null : change.version());
      position = change.isDeletion() ? position : -1; // Only a deletion may follow the list.
    }
    assertThat(position).as("%s equals the state at its version", list).isNotNegative();
    return position;
  }
}
