package dev.trimaran.chaos.process.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.LinkFault;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The faults that servers with {@code --chaos} inject themselves: disk faults and network
 * partitions. As with {@code trimaran fault cut}, each server drops the messages that it would send
 * across a partition.
 *
 * <p>The methods that contact a server return an empty string on success, and otherwise the reason
 * for the failure. They are idempotent, so the caller can repeat them.
 */
final class ServerFaults {

  private final ClusterLayout layout;
  private final Set<Node> isolated = new HashSet<>();

  ServerFaults(ClusterLayout layout) {
    this.layout = layout;
  }

  /** Returns the command with the flags that make a node accept faults. */
  Program enable(int node, Program command) {
    return command.with("--chaos", "--dashboard-listen", layout.address(node, Port.DASHBOARD));
  }

  boolean hasPartition() {
    return !isolated.isEmpty();
  }

  /** Checks that a node accepts faults, without injecting any. */
  String check(Node node) {
    return send(node, List.of(), LinkFault.NONE);
  }

  /** Partitions a node from all other nodes. */
  String isolate(Node node, List<Node> all) {
    isolated.add(node);
    return setLinks(node, all, LinkFault.CUT);
  }

  /** Reconnects a node to the nodes that are not isolated themselves. */
  String heal(Node node, List<Node> all) {
    isolated.remove(node);
    return setLinks(node, all, LinkFault.NONE);
  }

  /** Sets the state of a node's disks to {@code full}, {@code failing} or {@code none}. */
  String setDiskFault(Node node, String fault) {
    return post(node, "/api/disk", "{\"fault\":\"" + fault + "\"}");
  }

  private String setLinks(Node node, List<Node> all, LinkFault fault) {
    List<Node> peers = all.stream().filter(at -> at != node && !isolated.contains(at)).toList();
    // A node that does not respond, such as one that is exiting, must not delay the other nodes.
    List<String> failures =
        Stream.concat(
                Stream.of(send(node, peers, fault)),
                peers.stream().map(peer -> send(peer, List.of(node), fault)))
            .filter(failure -> !failure.isEmpty())
            .toList();
    return String.join("; ", failures);
  }

  private String send(Node sender, List<Node> receivers, LinkFault fault) {

    List<String> peers =
        receivers.stream()
            .flatMap(peer -> Stream.of(peer.name(), layout.address(peer.number(), Port.CACHE_BUS)))
            .toList();
    String request = fault.request(peers, fault.equals(LinkFault.NONE) ? 0 : LinkFault.MAX_SECONDS);
    return post(sender, LinkFault.PATH, request);
  }

  private String post(Node node, String path, String request) {
    if (!node.process().isAlive()) {
      return "";
    }
    String problem = node + " does not accept faults: ";
    try {
      HttpURLConnection call =
          node.connector().http(layout.address(node.number(), Port.DASHBOARD), path);
      try {
        call.setDoOutput(true);
        call.setRequestProperty("Authorization", authorization());
        call.getOutputStream().write(request.getBytes(UTF_8));
        int status = call.getResponseCode();
        return status == HttpURLConnection.HTTP_OK ? "" : problem + "HTTP " + status;
      } finally {
        call.disconnect();
      }
    } catch (IOException e) {
      return problem + e.getMessage();
    }
  }

  /** The servers inherit this process's environment, which may set a dashboard password. */
  private static String authorization() {
    String password = System.getenv().getOrDefault("TRIMARAN_DASHBOARD_PASSWORD", "");
    return "Basic " + Base64.getEncoder().encodeToString((":" + password).getBytes(UTF_8));
  }
}
