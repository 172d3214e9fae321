package dev.trimaran.operations.local.process;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that the TCP ports of nodes are free before the nodes are started. */
public final class PortCheck {

  private static final String LOOPBACK = "127.0.0.1";

  /** The kernel completes a local connection at once, unless a firewall drops the packets. */
  private static final int CONNECT_TIMEOUT_MS = 100;

  private PortCheck() {}

  /**
   * A TCP port of a node.
   *
   * @param remedy advice on how to change only this port, or an empty string if no flag does that
   */
  private record Port(Member member, int number, String use, String remedy) {

    @Override
    public String toString() {
      return "port " + number + " of " + member.name() + " (" + use + ")";
    }
  }

  private static List<Port> ports(Member member) {
    String ring = ", choose another --cache-cluster-port";
    return Stream.of(
            new Port(member, member.clientPort(), member.isAdded() ? "metrics" : "etcd API", ""),
            new Port(member, member.peerPort(), "peers", ""),
            new Port(
                member,
                member.cachePort(),
                "cache",
                ", choose another --cache-port, disable the cache with --no-cache"),
            new Port(member, member.clusterPort(), "Redis Cluster clients", ring),
            new Port(member, member.busPort(), "cache bus", ring),
            new Port(
                member,
                member.eventsPort(),
                "event store",
                ", choose another --events-port, disable the event store with --no-events"))
        .filter(port -> port.number() != 0)
        .toList();
  }

  /**
   * Fails if a port of {@code members} is in use. The error names the port and the flag that
   * changes it.
   */
  public static void requireFree(Layout layout, List<Member> members) {
    Map<Integer, Port> all = new HashMap<>();
    for (Member member : layout.members()) {
      for (Port port : ports(member)) {
        Port other = all.put(port.number(), port);
        if (other != null) {
          throw TrimaranException.usage(
              port + " is also " + other + ": node i adds 10(i-1) to each port",
              "choose a --cache-port, --cache-cluster-port and --events-port that are further"
                  + " apart");
        }
      }
    }
    members.forEach(
        member -> ports(member).forEach(port -> requireFree(layout, layout.host(), port)));
  }

  /**
   * Fails if a dashboard port is in use. A cluster with {@code --chaos} needs these ports, because
   * network faults are injected through the dashboards.
   */
  public static void requireDashboards(Layout layout, List<Member> members) {
    for (Member member : members) {
      requireFree(
          layout, LOOPBACK, new Port(member, layout.dashboardPort(member), "dashboard", ""));
    }
  }

  /** Returns whether the port can be bound on 127.0.0.1, and nothing answers on it at localhost. */
  public static boolean isFree(int port) {
    try {
      check(LOOPBACK, port);
      return true;
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }

  /**
   * A successful bind does not prove that a port is unused. macOS and Windows allow binding one
   * address while another program listens on the wildcard address, and every system allows binding
   * 127.0.0.1 while a program listens on ::1. A node would then receive requests that are meant for
   * that program.
   */
  private static void check(String host, int port) throws IOException {
    InetAddress address = InetAddress.getByName(host);
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(address, port));
    }
    List<InetAddress> localhost =
        List.of(InetAddress.getByName(LOOPBACK), InetAddress.getByName("::1"));
    boolean servesLocalhost = address.isAnyLocalAddress() || localhost.contains(address);
    for (InetAddress target : servesLocalhost ? localhost : List.of(address)) {
      if (answers(target, port)) {
        throw new BindException(
            "another program accepts connections on it at " + target.getHostAddress());
      }
    }
  }

  private static boolean answers(InetAddress address, int port) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MS);
      if (socket.getLocalPort() != port) {
        return true;
      }
      // In the ephemeral range, a socket can connect to itself. A reset frees the port at once.
      socket.setSoLinger(true, 0);
      return false;
    } catch (IOException _) {
      return false;
    }
  }

  private static void requireFree(Layout layout, String host, Port port) {
    try {
      check(host, port.number());
    } catch (IOException e) {
      int base = layout.portBase() > 50_000 ? 12_379 : layout.portBase() + 10_000;
      throw TrimaranException.failed(
          "PORT_TAKEN",
          port + " cannot be opened: " + e.getMessage(),
          "stop the program that uses the port"
              + port.remedy()
              + ", or move all ports of a new cluster: --port-base "
              + base);
    }
  }
}
