package dev.trimaran.server.config;

import dev.trimaran.base.codec.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Locale;

/**
 * A network address, and the scheme with which it was written.
 *
 * <p>The scheme is no part of an address's identity: {@link #equals} and {@link #toString} ignore
 * it. A member therefore keeps its ID and its stored addresses when a cluster switches to TLS.
 *
 * @param host a host name or an IP address, without brackets
 * @param port the TCP port, or 0 for any free port
 * @param scheme whether the address was written with {@code http://} or {@code https://}
 */
public record HostPort(String host, int port, Scheme scheme) {

  /** The scheme of an address, which selects between clear text and TLS. */
  public enum Scheme {
    /** No scheme. The address uses TLS if a certificate is configured for it. */
    NONE,
    /** Clear text, even if a certificate is configured. */
    HTTP,
    /** TLS. */
    HTTPS,
    /** A listen address that was given twice, once with each scheme, and accepts both. */
    BOTH
  }

  /** Creates an address without a scheme. */
  public HostPort(String host, int port) {
    this(host, port, Scheme.NONE);
  }

  /**
   * Parses {@code host:port}, {@code [v6]:port} or {@code :port}, with an optional {@code http://}
   * or {@code https://} prefix.
   */
  public static HostPort parse(String settingName, String text) {
    String rest = text.strip();
    Scheme scheme = Scheme.NONE;
    int separator = rest.indexOf("://");
    if (separator >= 0) {
      scheme =
          switch (rest.substring(0, separator).toLowerCase(Locale.ROOT)) {
            case "http" -> Scheme.HTTP;
            case "https" -> Scheme.HTTPS;
            case "unix", "unixs" ->
                throw new ConfigException(
                    "%s is '%s', but Unix sockets are not supported; use host:port"
                        .formatted(settingName, text));
            default ->
                throw new ConfigException(
                    "%s is '%s'; expected host:port, http://host:port or https://host:port"
                        .formatted(settingName, text));
          };
      rest = rest.substring(separator + "://".length());
    }
    if (rest.endsWith("/")) {
      rest = rest.substring(0, rest.length() - 1);
    }
    if (!rest.contains(":")) {
      throw new ConfigException("%s is '%s', which has no port".formatted(settingName, text));
    }
    Address address;
    try {
      address = Address.parse(rest);
    } catch (IllegalArgumentException _) {
      throw new ConfigException(
          "%s is '%s', whose port is not a number from 0 to 65535".formatted(settingName, text));
    }
    String host = address.host();
    if (host.contains(":") && !rest.startsWith("[" + host + "]")) {
      throw new ConfigException(
          "%s is '%s'; write an IPv6 address in brackets: [::1]:2379".formatted(settingName, text));
    }
    return new HostPort(host.isEmpty() ? "0.0.0.0" : host, address.port(), scheme);
  }

  /** Returns this address with another scheme. */
  public HostPort with(Scheme other) {
    return new HostPort(host, port, other);
  }

  /** Returns this address as a URL in etcd's format. An address without a scheme gets http. */
  public String url() {
    return (scheme == Scheme.HTTPS || scheme == Scheme.BOTH ? "https://" : "http://") + this;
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
  public boolean equals(Object other) {
    return other instanceof HostPort that && host.equals(that.host) && port == that.port;
  }

  @Override
  public int hashCode() {
    return 31 * host.hashCode() + port;
  }

  @Override
  public String toString() {
    return Address.format(host, port);
  }
}
