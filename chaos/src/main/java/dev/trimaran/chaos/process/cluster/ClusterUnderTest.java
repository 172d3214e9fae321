package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.client.etcd.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Servers of one program on loopback. They die with this process, by {@link #close} or, on Ctrl-C,
 * by a shutdown hook. Used by one thread, but for {@link #close}.
 */
public final class ClusterUnderTest implements AutoCloseable {

  private static final long POLL_MILLIS = 50;

  private final Program program;
  private final ServerGroup group;
  private final List<ServerProcess> servers = new ArrayList<>();
  private final List<NodeProbe> probes = new ArrayList<>();

  private ClusterUnderTest(Program program, ServerGroup group) {
    this.program = program;
    this.group = group;
  }

  /**
   * Starts the servers, without waiting for them.
   *
   * @param directory where the cluster's own directory is made
   */
  public static ClusterUnderTest start(Program program, int nodes, Path directory)
      throws IOException {
    Checks.argument(nodes >= 1, "a cluster has at least one node");
    ServerGroup group = ServerGroup.in(directory, program.name());
    ClusterUnderTest cluster = new ClusterUnderTest(program, group);
    List<Member> members = freePlaces(nodes);
    for (Member member : members) {
      cluster.servers.add(
          group.add(
              member,
              program.commandLine(member, members, group.data(member)),
              program.environment()));
      cluster.probes.add(new NodeProbe(member.endpoint()));
    }
    cluster.servers.forEach(ServerProcess::start);
    return cluster;
  }

  private static List<Member> freePlaces(int nodes) throws IOException {
    List<Integer> ports = FreePorts.pick(3 * nodes);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      members.add(
          new Member("n" + (i + 1), ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2)));
    }
    return members;
  }

  /** Where logs and data are. */
  public Path directory() {
    return group.directory();
  }

  public Program program() {
    return program;
  }

  public List<ServerProcess> servers() {
    return List.copyOf(servers);
  }

  public List<String> endpoints() {
    return servers.stream().map(server -> server.member().endpoint()).toList();
  }

  public NodeProbe probe(ServerProcess server) {
    return probes.get(servers.indexOf(server));
  }

  /** The server that says it leads, in the highest term if several say so. */
  public Optional<ServerProcess> leader() {
    ServerProcess leader = null;
    long term = -1;
    for (ServerProcess server : servers) {
      Optional<StatusResponse> status =
          server.isAlive() ? probe(server).status() : Optional.empty();
      if (status.isPresent()
          && status.get().getLeader() != 0
          && status.get().getLeader() == status.get().getHeader().getMemberId()
          && status.get().getRaftTerm() > term) {
        leader = server;
        term = status.get().getRaftTerm();
      }
    }
    return Optional.ofNullable(leader);
  }

  /**
   * Waits until every server answers and knows a leader.
   *
   * @throws NoService when one does not in time, or has died by itself
   */
  public void awaitAll(Duration limit) throws InterruptedException {
    for (ServerProcess server : servers) {
      awaitAnswer(server, limit);
    }
  }

  /** Waits until {@code server} answers and knows a leader. */
  public void awaitAnswer(ServerProcess server, Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (probe(server).status().filter(status -> status.getLeader() != 0).isEmpty()) {
      if (!server.isAlive()) {
        throw new NoService(server.member().name() + " exited unexpectedly:\n" + tail(server));
      }
      if (System.nanoTime() - deadline > 0) {
        throw new NoService(
            server.member().name() + " knows no leader after " + limit.toSeconds() + " s");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Waits until one says it leads. */
  public ServerProcess awaitLeader(Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    Optional<ServerProcess> leader = leader();
    while (leader.isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new NoService("there is no leader after " + limit.toSeconds() + " s");
      }
      Thread.sleep(POLL_MILLIS);
      leader = leader();
    }
    return leader.get();
  }

  /** Removes what a dead server stored. */
  public void wipe(ServerProcess server) throws IOException {
    Checks.that(!server.isAlive(), "only a stopped server can be wiped");
    ServerGroup.delete(group.data(server.member()));
  }

  /** The end of a server's log. */
  public String tail(ServerProcess server) {
    return server.tail();
  }

  /** Removes logs and data; the servers must be gone. */
  public void deleteFiles() throws IOException {
    group.deleteFiles();
  }

  /** Kills every server and waits until all are gone. The files stay. */
  @Override
  public void close() {
    group.close();
    probes.forEach(NodeProbe::close);
  }
}
