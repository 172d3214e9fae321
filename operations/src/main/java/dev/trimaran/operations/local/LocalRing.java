package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.process.PortCheck;
import dev.trimaran.operations.local.process.Readiness;
import dev.trimaran.operations.local.process.Spawner;
import dev.trimaran.operations.local.security.LocalSecurity;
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

/**
 * Starts and tracks the cache-only nodes of a local cluster. {@code trimaran ring} adds these nodes
 * to the cache cluster, which is also called the ring, and removes them again.
 */
public final class LocalRing {

  private final WritableDirectory cluster;

  private LocalRing(WritableDirectory cluster) {
    this.cluster = cluster;
  }

  /** Returns the ring in a directory, or empty if the directory contains no cache cluster. */
  public static Optional<LocalRing> in(Path directory) {
    WritableDirectory cluster = new WritableDirectory(directory);
    return cluster.layout().filter(Layout::hasRing).map(_ -> new LocalRing(cluster));
  }

  /** Returns the nodes whose numbers are available to {@code ring add}. */
  private Stream<Member> addableNodes(Layout layout) {
    return IntStream.rangeClosed(layout.nodes() + 1, Layout.MAX_TOTAL_NODES)
        .filter(number -> !layout.raftNodes().contains(number))
        .mapToObj(layout::member)
        .filter(member -> !cluster.isRemoved(member));
  }

  /**
   * Returns the first node name that is not in use. A name is in use if it appears in the local
   * cluster's layout or in {@code inRing}.
   */
  public String freeName(Set<String> inRing) {
    Layout layout = cluster.requireLayout();
    return addableNodes(layout)
        .filter(member -> !layout.members().contains(member) && !inRing.contains(member.name()))
        .findFirst()
        .orElseThrow(() ->
            TrimaranException.failed(
                "TOO_MANY_NODES",
                "a local cluster can have at most " + Layout.MAX_TOTAL_NODES + " nodes",
                "start more nodes manually: trimaran server --cache-seeds ..."))
        .name();
  }

  /**
   * Returns the node with this name, or empty if {@code ring add} never created it in this
   * directory.
   */
  private Optional<Member> added(String name) {
    Layout layout = cluster.requireLayout();
    return addableNodes(layout)
        .filter(member -> member.name().equals(name) && Files.isDirectory(cluster.home(member)))
        .findFirst();
  }

  /** Returns whether the node was added to this directory and is running. */
  public boolean isRunning(String name) {
    return added(name).flatMap(member -> cluster.process(member).running()).isPresent();
  }

  /** Returns whether the node was added to this directory and is not running. */
  public boolean mayStart(String name) {
    return added(name).isPresent() && !isRunning(name);
  }

  /** Records whether an added node is leaving the ring, so that {@code up} does not restart it. */
  public void setLeaving(String name, boolean setLeaving) throws IOException {
    Optional<Member> member = added(name);
    if (member.isPresent()) {
      cluster.setLeaving(member.get(), setLeaving);
    }
  }

  /** Records that the ring has been sharded, so that {@code up} describes it correctly. */
  public void markSharded() throws IOException {
    try (FileChannel _ = cluster.lock()) {
      Layout layout = cluster.requireLayout();
      Layout.Ring ring = layout.ring();
      cluster.write(
          layout.with(new Layout.Ring(RingRequest.SHARDED, ring.clusterPort(), ring.added())));
    }
  }

  /**
   * Starts a cache-only node and adds it to the layout, so that {@code up} also starts it.
   *
   * @param name a name returned by {@link #freeName}, or a name for which {@link #mayStart} is true
   * @return a liveness check for the caller to run while it waits for the node to join. If the node
   *     has exited, the check throws an error that contains the last lines of the node's log
   */
  public Runnable start(String name, List<String> serverFlags) throws IOException {
    ServerFlags.requireFlags(serverFlags, "put server flags after --");
    ServerFlags given = ServerFlags.parse(serverFlags);
    cluster.credentials().ifPresent(_ -> LocalSecurity.requireNoReservedFlag(given.words()));
    try (FileChannel _ = cluster.lock()) {
      Layout before = cluster.requireLayout();
      int number = Integer.parseInt(name.substring(1));
      Layout layout =
          before.withAdded(
              Stream.concat(before.ring().added().stream(), Stream.of(number)).toList());
      Member member = layout.member(number);
      PortCheck.requireFree(layout, List.of(member));
      boolean isNew = !layout.equals(before);
      SavedFlags saved = SavedFlags.read(cluster, List.of(member));
      ServerFlags flags = SavedFlags.add(cluster, member, given, isNew);
      cluster.write(layout);
      cluster.setLeaving(member, false);
      Process process = new Spawner(cluster, layout, flags.words()).start(member);
      return () -> requireAlive(member, process, isNew, saved);
    }
  }

  /** Fails if the node has exited. A new node that exits immediately is dropped from the layout. */
  private void requireAlive(Member member, Process process, boolean isNew, SavedFlags previous) {
    try {
      if (!process.isAlive()) {
        cluster.setLeaving(member, isNew);
        previous.write(cluster);
        throw Readiness.nodeExitedError(cluster, member, process);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
