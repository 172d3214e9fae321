package dev.trimaran.server.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Locale;

/**
 * A network address.
 *
 * @param host a host name or an IP address, without brackets
 * @param port the TCP port, or 0 for any free port
 */
public record HostPort(String host, int port) {

  /**
   * Parses {@code host:port}, {@code [v6]:port} or {@code :port}, with an optional {@code http://}
   * prefix.
   */
  public static HostPort parse(String settingName, String text) {
    String rest = text.strip();
    String lower = rest.toLowerCase(Locale.ROOT);
    if (lower.startsWith("https://") || lower.startsWith("unix")) {
      throw new ConfigException(
          "%s is '%s', but TLS and Unix sockets are not supported; use http://host:port"
              .formatted(settingName, text));
    }
    if (lower.startsWith("http://")) {
      rest = rest.substring("http://".length());
    }
    if (rest.endsWith("/")) {
      rest = rest.substring(0, rest.length() - 1);
    }
    int colon = rest.lastIndexOf(':');
    if (colon < 0) {
      throw new ConfigException("%s is '%s', which has no port".formatted(settingName, text));
    }
    String host = rest.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    } else if (host.indexOf(':') >= 0) {
      throw new ConfigException(
          "%s is '%s'; write an IPv6 address in brackets: [::1]:2379".formatted(settingName, text));
    }
    return new HostPort(host.isEmpty() ? "0.0.0.0" : host, port(settingName, text, rest, colon));
  }

  private static int port(String settingName, String text, String rest, int colon) {
    try {
      int port = Integer.parseInt(rest.substring(colon + 1));
      if (port >= 0 && port <= 65_535) {
        return port;
      }
    } catch (NumberFormatException _) {
      // reported below with the whole address
    }
    throw new ConfigException(
        "%s is '%s', whose port is not a number from 0 to 65535".formatted(settingName, text));
  }

  /** Returns this address as a URL in etcd's format. */
  public String url() {
    return "http://" + this;
  }

  /** Resolves the host name. This method may block during the DNS lookup. */
  public InetSocketAddress resolve() {
    return new InetSocketAddress(host, port);
  }

  /**
   * Returns an unresolved socket address, so that the host name is looked up when a connection is
   * made.
   */
  public InetSocketAddress unresolved() {
    return InetSocketAddress.createUnresolved(host, port);
  }

  /** Returns whether this is the wildcard address, which matches every network interface. */
  public boolean isWildcard() {
    return host.matches("0\\.0\\.0\\.0|[0:]*:[0:]*");
  }

  public boolean isLoopback() {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
