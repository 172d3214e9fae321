package dev.trimaran.admin.local.process;

import dev.trimaran.admin.local.layout.Layout;
import dev.trimaran.admin.local.layout.Layout.Member;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that the TCP ports of nodes are free before the nodes are started. */
public final class PortCheck {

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
    members.forEach(member -> ports(member).forEach(port -> requireFree(layout, port)));
  }

  /**
   * Fails if a dashboard port is in use. A cluster with {@code --chaos} needs these ports, because
   * network faults are injected through the dashboards.
   */
  public static void requireDashboards(Layout layout, List<Member> members) {
    for (Member member : members) {
      requireFree(layout, new Port(member, layout.dashboardPort(member), "dashboard", ""));
    }
  }

  /** Returns whether the port can be bound on 127.0.0.1. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress("127.0.0.1", port));
      return true;
    } catch (IOException | IllegalArgumentException ignored) {
      return false;
    }
  }

  private static void requireFree(Layout layout, Port port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName(layout.host()), port.number()));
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
