package dev.trimaran.base.codec;

/**
 * A host and a port, whose text is {@code host:port}, or {@code [host]:port} for an IPv6 address.
 *
 * @param host a host name or an IP address, without brackets
 */
public record Address(String host, int port) {

  private static final int MAX_PORT = 65_535;

  /**
   * Splits an address at its last colon. The host is neither checked nor resolved.
   *
   * @throws IllegalArgumentException if the text does not end with a port
   */
  public static Address parse(String text) {
    int colon = text.lastIndexOf(':');
    int port = colon < 0 ? -1 : portOf(text.substring(colon + 1));
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          "the address '" + text + "' must be host:port, with a port of at most " + MAX_PORT);
    }
    boolean hasBrackets = text.startsWith("[") && text.charAt(colon - 1) == ']';
    return new Address(hasBrackets ? text.substring(1, colon - 1) : text.substring(0, colon), port);
  }

  private static int portOf(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException _) {
      return -1;
    }
  }

  /**
   * Joins a host, which may already have brackets, and a port. The port is not checked, so that the
   * code that parses the result can report it.
   */
  public static String format(String host, Object port) {
    return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
  }

  @Override
  public String toString() {
    return format(host, port);
  }
}
