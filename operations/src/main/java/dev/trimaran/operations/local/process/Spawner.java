package dev.trimaran.operations.local.process;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.Platform;
import dev.trimaran.base.hosting.Launcher;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.security.LocalSecurity;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts nodes as background processes that keep running after the CLI exits. */
public final class Spawner {

  public static final String LOOPBACK_PREFIX = "127.0.0.1:";

  /**
   * Replaces {@code setsid}, which macOS does not have. An ignored signal stays ignored after
   * {@code exec}, and the JVM does not shut down on a signal that was ignored when it started.
   */
  static final List<String> IGNORE_TERMINAL_SIGNALS =
      List.of("sh", "-c", "trap '' HUP INT QUIT TSTP; exec \"$@\"", "sh");

  private final WritableDirectory cluster;
  private final Layout layout;
  private final List<String> serverFlags;

  /**
   * Creates a spawner.
   *
   * @param serverFlags extra flags for {@code trimaran server}, appended to the flags derived from
   *     the layout
   */
  public Spawner(WritableDirectory cluster, Layout layout, List<String> serverFlags) {
    this.cluster = cluster;
    this.layout = layout;
    this.serverFlags = serverFlags;
  }

  /** Starts the process of {@code member}, with the output redirected to the member's log file. */
  public Process start(Member member) throws IOException {
    Process process = run(member, new ArrayList<>(newSessionPrefix()));
    cluster.process(member).record(process.toHandle());
    return process;
  }

  /**
   * Returns the command prefix that shields a process from Ctrl-C and from the terminal closing.
   */
  public static List<String> newSessionPrefix() {
    if (Platform.isWindows()) {
      return List.of(); // The JDK gives a process with redirected output a console of its own.
    }
    return isOnPath("setsid") ? List.of("setsid") : IGNORE_TERMINAL_SIGNALS;
  }

  /**
   * Starts a server process that performs a one-off task, such as a restore, and then exits. The
   * server flags select the task.
   */
  public Process startTask(Member member) throws IOException {
    return run(member, new ArrayList<>());
  }

  private Process run(Member member, List<String> command) throws IOException {
    DurableFiles.createPublicDirectories(cluster.home(member));
    command.addAll(Launcher.command(launcher(), List.of("server")));
    command.addAll(flags(member));
    command.addAll(dashboardFlags(member));
    boolean isSecure = cluster.credentials().isPresent();
    if (isSecure) {
      command.addAll(new LocalSecurity(cluster).flags(member));
      if (member.eventsPort() != 0) {
        command.addAll(List.of("--events-advertise", member.secureEvents()));
      }
    } else if (!InetAddress.getByName(member.host()).isLoopbackAddress()) {
      command.add("--insecure-bind");
    }
    command.addAll(serverFlags);
    ProcessBuilder builder = detached(command, cluster.log(member));
    cluster.process(member).prepareStart(builder.environment());
    if (isSecure) {
      LocalSecurity.RESERVED_VARIABLES.forEach(builder.environment()::remove);
    }
    return builder.start();
  }

  /** Starts a command with no input, and appends its output to a log file. */
  public static Process startDetached(List<String> command, Path log) throws IOException {
    return detached(command, log).start();
  }

  private static ProcessBuilder detached(List<String> command, Path log) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("TRIMARAN_NO_BUILD", "1");
    builder.environment().remove("TRIMARAN_CACHE_CLUSTER_SECRET"); // Use the directory's secret.
    builder.redirectErrorStream(true);
    builder.redirectInput(ProcessBuilder.Redirect.from(ProcessBuilder.Redirect.DISCARD.file()));
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    return builder;
  }

  private List<String> flags(Member member) throws IOException {
    List<String> flags = new ArrayList<>();
    flags.addAll(List.of("--name", member.name()));
    flags.addAll(List.of("--data-dir", WritableDirectory.absolute(cluster.data(member))));
    boolean isWildcard = InetAddress.getByName(member.host()).isAnyLocalAddress();
    List<String> roles = new ArrayList<>();
    if (member.isAdded()) {
      flags.addAll(List.of("--listen-metrics", member.client()));
      flags.addAll(
          List.of(
              "--cache-seeds",
              layout.joinRaftMembers(
                  seed -> isWildcard ? LOOPBACK_PREFIX + seed.busPort() : seed.bus())));
    } else {
      roles.add("kv");
      flags.addAll(List.of("--listen-client", member.client()));
      flags.addAll(List.of("--listen-peer", member.peer()));
      flags.addAll(membershipFlags(member));
    }
    if (member.eventsPort() != 0) {
      roles.add("events");
      flags.addAll(List.of("--events-listen", member.events()));
    }
    if (member.cachePort() != 0) {
      roles.add("cache");
      flags.addAll(List.of("--cache-listen", member.cache()));
    }
    if (layout.hasRing()) {
      flags.addAll(List.of("--cache-vnodes", Integer.toString(layout.ring().shards())));
      flags.addAll(List.of("--cache-cluster-listen", member.cluster()));
      flags.addAll(List.of("--cache-bus-listen", member.bus()));
      flags.addAll(
          List.of("--cache-cluster-secret-file", WritableDirectory.absolute(cluster.secret())));
      if (isWildcard) {
        // A wildcard address cannot be advertised, so advertise the loopback address.
        flags.addAll(List.of("--cache-bus-advertise", LOOPBACK_PREFIX + member.busPort()));
      }
    }
    flags.addAll(List.of("--roles", String.join(",", roles)));
    return flags;
  }

  /** Returns the flags with which a node founds the cluster or joins it. */
  private List<String> membershipFlags(Member member) throws IOException {
    if (member.number() <= layout.nodes()) {
      List<String> founders =
          layout.founders().stream().map(each -> each.name() + "=" + each.peer()).toList();
      return List.of("--initial-cluster", String.join(",", founders));
    }
    List<String> peers = new ArrayList<>();
    for (Member other : layout.raftMembers()) {
      // A node that is the only member left has joined long ago, and never asks these addresses.
      if (!other.equals(member) || layout.raftNodes().size() == 1) {
        peers.add(advertisedPeer(other));
      }
    }
    return List.of("--advertise-peer", advertisedPeer(member), "--join", String.join(",", peers));
  }

  /** Returns the address at which other nodes reach a node, which is never a wildcard address. */
  public static String advertisedPeer(Member member) throws IOException {
    return InetAddress.getByName(member.host()).isAnyLocalAddress()
        ? LOOPBACK_PREFIX + member.peerPort()
        : member.peer();
  }

  /**
   * Returns the server flags that configure the dashboard. If the dashboard port is in use, the
   * flags are omitted and the node runs without a dashboard. With fault injection enabled, the
   * flags are never omitted, because network faults are injected through the dashboard.
   */
  private List<String> dashboardFlags(Member member) throws IOException {
    boolean isChaos = cluster.isChaosAllowed();
    List<String> flags = new ArrayList<>();
    if (isChaos || PortCheck.isFree(layout.dashboardPort(member))) {
      flags.addAll(List.of("--dashboard-listen", layout.dashboard(member)));
      flags.addAll(
          List.of(
              "--dashboard-nodes",
              layout.joinRaftMembers(each -> each.name() + "=" + layout.dashboard(each))));
    }
    if (isChaos) {
      flags.addAll(
          List.of("--chaos", "--chaos-cluster", WritableDirectory.absolute(cluster.path())));
    }
    return flags;
  }

  public static String launcher() {
    String launcher = Launcher.path();
    if (launcher.isEmpty() || !Files.isExecutable(Path.of(launcher))) {
      throw TrimaranException.failed(
          "NO_LAUNCHER",
          "cannot start nodes, because this command was not run through the trimaran script",
          "run: ./trimaran up");
    }
    return launcher;
  }

  private static boolean isOnPath(String program) {
    String path = System.getenv("PATH");
    return path != null
        && List.of(path.split(File.pathSeparator)).stream()
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }
}
