package dev.trimaran.base.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses IP addresses without a DNS lookup, for which Java 21 has no method. */
public final class IpLiterals {

  private static final Pattern IPV4 = Pattern.compile("(\\d{1,3}\\.){0,3}\\d{1,10}");

  private IpLiterals() {}

  /**
   * Parses an IPv6 address, with or without brackets, or a decimal IPv4 address. In a short form
   * such as {@code 127.1}, the last number fills the remaining bytes.
   */
  public static Optional<InetAddress> parse(String text) {
    try {
      if (text.contains(":")) {
        // The JDK never takes text in brackets for a host name.
        return Optional.of(InetAddress.getByName(text.startsWith("[") ? text : "[" + text + "]"));
      }
      return IPV4.matcher(text).matches() ? ipv4(text.split("\\.", -1)) : Optional.empty();
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  private static Optional<InetAddress> ipv4(String[] numbers) throws UnknownHostException {
    long address = 0;
    for (int i = 0; i < numbers.length; i++) {
      int bits = i < numbers.length - 1 ? Byte.SIZE : Integer.SIZE - i * Byte.SIZE;
      long number = Long.parseLong(numbers[i]);
      if (number >> bits != 0) {
        return Optional.empty();
      }
      address = address << bits | number;
    }
    return Optional.of(
        InetAddress.getByAddress(ByteBuffer.allocate(Integer.BYTES).putInt((int) address).array()));
  }
}
