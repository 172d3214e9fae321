package dev.trimaran.cli.cluster;

import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes that {@code trimaran ring} adds to a local cluster, and takes out of it. */
public final class LocalRing {

  private final ClusterDirectory cluster;

  private LocalRing(ClusterDirectory cluster) {
    this.cluster = cluster;
  }

  /** Empty where the directory has no cluster whose caches are a ring. */
  public static Optional<LocalRing> in(Path directory) {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    return cluster.layout().filter(Layout::hasRing).map(_ -> new LocalRing(cluster));
  }

  /** The places of nodes that may be added. */
  private static IntStream further(Layout layout) {
    return IntStream.rangeClosed(layout.nodes() + 1, Layout.MOST_WITH_ADDED);
  }

  /** The first name that neither the directory nor the ring has. */
  public String freeName(Set<String> inRing) {
    Layout layout = cluster.existing();
    return further(layout)
        .mapToObj(layout::member)
        .filter(member -> !layout.members().contains(member) && !inRing.contains(member.name()))
        .findFirst()
        .orElseThrow(() ->
            new CliError(
                ExitCode.FAILED,
                "TOO_MANY_NODES",
                "a local cluster can have at most " + Layout.MOST_WITH_ADDED + " nodes",
                "start more nodes manually: trimaran server --cache-seeds ..."))
        .name();
  }

  /** A node that was added here at any time. */
  private Optional<Member> added(String name) {
    Layout layout = cluster.existing();
    return further(layout)
        .mapToObj(layout::member)
        .filter(member -> member.name().equals(name) && Files.isDirectory(cluster.home(member)))
        .findFirst();
  }

  /** Whether a node was added here, and runs. */
  public boolean runs(String name) {
    return added(name).flatMap(member -> cluster.process(member).running()).isPresent();
  }

  /** Whether a node was added here, and does not run. */
  public boolean mayStart(String name) {
    return added(name).isPresent() && !runs(name);
  }

  /** Notes whether an added node is to end, so that {@code up} does not bring it back. */
  public void leaves(String name, boolean leaves) throws IOException {
    Optional<Member> member = added(name);
    if (member.isPresent()) {
      cluster.leaves(member.get(), leaves);
    }
  }

  /**
   * Starts a node that runs only the cache; {@code up} starts it from now on.
   *
   * @param name of {@link #freeName}, or one that {@link #mayStart}
   * @return a check that fails with the node's last words once it has ended
   */
  public Runnable start(String name, List<String> serverFlags) throws IOException {
    Spawner.requireFlags(serverFlags, "put server flags after --");
    try (FileChannel _ = cluster.lock()) {
      Layout before = cluster.existing();
      int number = Integer.parseInt(name.substring(1));
      Layout layout =
          before.withAdded(
              Stream.concat(before.ring().added().stream(), Stream.of(number)).toList());
      Member member = layout.member(number);
      PortCheck.requireFree(layout, List.of(member));
      cluster.write(layout, cluster.eventsTransport());
      cluster.leaves(member, false);
      Process process = new Spawner(cluster, layout, serverFlags).start(member);
      boolean isNew = !layout.equals(before);
      return () -> requireAlive(member, process, isNew);
    }
  }

  /** A new node that ends at once is no part of the cluster. */
  private void requireAlive(Member member, Process process, boolean isNew) {
    try {
      if (!process.isAlive()) {
        cluster.leaves(member, isNew);
        throw Readiness.exited(cluster, member, process);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
