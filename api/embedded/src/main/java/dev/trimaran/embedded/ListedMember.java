package dev.trimaran.embedded;

import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An entry of the member list. */
record ListedMember(String name, String host, Map<Port, Integer> ports) {

  static final String LOOPBACK = "127.0.0.1";

  private static final Pattern ENTRY =
      Pattern.compile("(?:(\\w[\\w.-]*)=)?(\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?");
  private static final int MIN_PORT = 1 + Port.KV.standard - Port.EVENTS.standard;
  private static final int MAX_PORT = 65_535 + Port.KV.standard - Port.DASHBOARD.standard;

  /** Parses comma-separated entries of the form {@code [name=]host[:port]}. */
  static List<ListedMember> parseAll(String text) {
    List<ListedMember> members =
        Stream.of(text.split(",", -1)).map(String::strip).map(ListedMember::parse).toList();
    Set<String> used = new HashSet<>();
    for (ListedMember member : members) {
      if (!used.add(member.name)) {
        throw TrimaranException.usage(
            "the member " + member.name + " is listed twice", "list each member once");
      }
      for (Port port : Port.values()) {
        if (!used.add(member.address(port))) {
          throw TrimaranException.usage(
              "two members would listen on " + member.address(port),
              "give the members of one host ports that are 10 apart, such as 2379, 2389 and 2399");
        }
      }
    }
    return members;
  }

  private static ListedMember parse(String text) {
    Matcher entry = ENTRY.matcher(text);
    if (!entry.matches()) {
      throw TrimaranException.usage(
          "'" + text + "' is not a valid member",
          "write host, host:port or name=host:port; a name consists of letters, digits, '.', '_' and '-'");
    }
    int base = entry.group(3) == null ? Port.KV.standard : Integer.parseInt(entry.group(3));
    if (base < MIN_PORT || base > MAX_PORT) {
      throw TrimaranException.usage(
          "the port of " + text + " leaves no room for the member's other ports",
          "use a port from " + MIN_PORT + " to " + MAX_PORT);
    }
    Map<Port, Integer> ports = new EnumMap<>(Port.class);
    for (Port port : Port.values()) {
      ports.put(port, base + port.standard - Port.KV.standard);
    }
    String host = entry.group(2);
    String derived =
        host.replaceAll("[\\[\\]:]", "_") + (base == Port.KV.standard ? "" : "-" + base);
    return new ListedMember(Objects.requireNonNullElse(entry.group(1), derived), host, ports);
  }

  /** Returns a member on loopback ports that were free a moment ago. */
  static ListedMember onFreePorts(String name) throws IOException {
    Map<Port, Integer> ports = new EnumMap<>(Port.class);
    for (Port port : Port.values()) {
      while (!ports.containsKey(port)) {
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
          if (!ports.containsValue(socket.getLocalPort())) {
            ports.put(port, socket.getLocalPort());
          }
        }
      }
    }
    return new ListedMember(name, LOOPBACK, ports);
  }

  /** Keeps other programs from taking a port. */
  ServerSocket reserve(Port port) throws IOException {
    return new ServerSocket(
        Objects.requireNonNull(ports.get(port)), 1, InetAddress.getByName(host));
  }

  String address(Port port) {
    return host + ":" + ports.get(port);
  }

  boolean isLoopback() {
    return resolve().filter(InetAddress::isLoopbackAddress).isPresent();
  }

  boolean isOnThisMachine() throws SocketException {
    InetAddress address = resolve().orElse(null);
    return address != null
        && (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null);
  }

  private Optional<InetAddress> resolve() {
    try {
      return Optional.of(InetAddress.getByName(host));
    } catch (UnknownHostException e) {
      return Optional.empty(); // A host that has not started yet may have no DNS record.
    }
  }
}
