package dev.trimaran.base.tls;

import java.net.InetAddress;
import java.util.Optional;

/** Parses IP addresses without a DNS lookup. */
public final class IpLiterals {

  private IpLiterals() {}

  /**
   * Parses an IPv6 address, with or without brackets, or a decimal IPv4 address. In a short form
   * such as {@code 127.1}, the last number fills the remaining bytes.
   */
  public static Optional<InetAddress> parse(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
