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
 * A cluster of server processes on loopback. The processes are killed by {@link #close} or, on
 * Ctrl-C, by a shutdown hook. This class is not thread-safe, except that any thread may call {@link
 * #close}.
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
   * Starts the servers without waiting for them to become ready.
   *
   * @param directory the parent of the cluster's directory
   */
  public static ClusterUnderTest start(Program program, int nodes, Path directory)
      throws IOException {
    Checks.argument(nodes >= 1, "a cluster must have at least one node");
    ServerGroup group = ServerGroup.in(directory, program.name());
    ClusterUnderTest cluster = new ClusterUnderTest(program, group);
    List<Member> members = createMembers(nodes);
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

  private static List<Member> createMembers(int nodes) throws IOException {
    List<Integer> ports = FreePorts.pick(3 * nodes);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      members.add(
          new Member("n" + (i + 1), ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2)));
    }
    return members;
  }

  /** Returns the directory that holds the logs and data. */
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

  /**
   * Returns the server that reports itself as leader. If several servers claim to be the leader,
   * returns the server with the highest term.
   */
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
   * Waits until every server responds and knows which server is the leader.
   *
   * @throws UnavailableException if a server times out or exits unexpectedly
   */
  public void awaitAll(Duration limit) throws InterruptedException {
    for (ServerProcess server : servers) {
      awaitAnswer(server, limit);
    }
  }

  /** Waits until {@code server} responds and knows which server is the leader. */
  public void awaitAnswer(ServerProcess server, Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (probe(server).status().filter(status -> status.getLeader() != 0).isEmpty()) {
      if (!server.isAlive()) {
        throw new UnavailableException(
            server.member().name() + " exited unexpectedly:\n" + tail(server));
      }
      if (System.nanoTime() - deadline > 0) {
        throw new UnavailableException(
            server.member().name() + " knows no leader after " + limit.toSeconds() + " s");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Waits until a server reports itself as leader. */
  public ServerProcess awaitLeader(Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    Optional<ServerProcess> leader = leader();
    while (leader.isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new UnavailableException("there is no leader after " + limit.toSeconds() + " s");
      }
      Thread.sleep(POLL_MILLIS);
      leader = leader();
    }
    return leader.get();
  }

  /** Deletes the data directory of a stopped server. */
  public void wipe(ServerProcess server) throws IOException {
    Checks.that(!server.isAlive(), "only a stopped server can be wiped");
    ServerGroup.delete(group.data(server.member()));
  }

  /** Returns the last lines of a server's log. */
  public String tail(ServerProcess server) {
    return server.tail();
  }

  /** Deletes the logs and data. The servers must have exited. */
  public void deleteFiles() throws IOException {
    group.deleteFiles();
  }

  /** Kills all servers and waits for them to exit. The files are kept. */
  @Override
  public void close() {
    group.close();
    probes.forEach(NodeProbe::close);
  }
}
