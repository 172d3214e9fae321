package dev.trimaran.pki;

import dev.trimaran.base.Checks;
import dev.trimaran.base.tls.IpLiterals;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The content of a certificate that is to be issued.
 *
 * @param commonName the subject's common name, or an empty string for none
 * @param hosts DNS names and IP addresses, which become subject alternative names
 */
public record CertificateRequest(
    String commonName, List<String> hosts, Usage usage, Instant notBefore, Instant notAfter) {

  /** The default validity period of a certificate. */
  public static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);

  /** A certificate starts this long before it is issued, in case another clock is behind. */
  public static final Duration BACKDATING = Duration.ofHours(1);

  /** The maximum length of a common name (RFC 5280, appendix A.1). */
  public static final int MAX_NAME_CHARS = 64;

  private static final int MAX_HOST_CHARS = 253;
  private static final Pattern DNS_NAME =
      Pattern.compile("(\\*\\.)?([\\w-]{1,63}\\.)*(?!\\d+$)[\\w-]{1,63}");

  /**
   * Validates the request.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public CertificateRequest {
    hosts = hosts.stream().distinct().toList();
    Checks.argument(
        commonName.length() <= MAX_NAME_CHARS,
        "the name '" + commonName + "' is longer than " + MAX_NAME_CHARS + " characters");
    for (String host : hosts) {
      Checks.argument(
          address(host).isPresent()
              || (host.length() <= MAX_HOST_CHARS && DNS_NAME.matcher(host).matches()),
          "'"
              + host
              + "' is not a host name or IP address; write it in ASCII, without a scheme or port");
    }
    Checks.argument(notBefore.isBefore(notAfter), "a certificate must start before it expires");
  }

  /** Requests a certificate for both sides of a connection, valid from now for a year. */
  public static CertificateRequest node(String name, String... hosts) {
    return startingNow(name, List.of(hosts), Usage.SERVER_AND_CLIENT);
  }

  /** Requests a server certificate, valid from now for a year. */
  public static CertificateRequest server(String name, String... hosts) {
    return startingNow(name, List.of(hosts), Usage.SERVER);
  }

  /** Requests a client certificate, valid from now for a year. */
  public static CertificateRequest client(String name) {
    return startingNow(name, List.of(), Usage.CLIENT);
  }

  private static CertificateRequest startingNow(String name, List<String> hosts, Usage usage) {
    Instant now = Instant.now();
    return new CertificateRequest(
        name, hosts, usage, now.minus(BACKDATING), now.plus(DEFAULT_VALIDITY));
  }

  /** Returns this request with another validity period. */
  public CertificateRequest valid(Instant from, Instant until) {
    return new CertificateRequest(commonName, hosts, usage, from, until);
  }

  /** Returns this request with a validity period that ends after the given time from now. */
  public CertificateRequest validFor(Duration validity) {
    Instant now = Instant.now();
    return valid(now.minus(BACKDATING), now.plus(validity));
  }

  /** Returns this request with a validity period that ended yesterday, for tests. */
  public CertificateRequest expired() {
    Instant now = Instant.now();
    return valid(now.minus(Duration.ofDays(2)), now.minus(Duration.ofDays(1)));
  }

  /** Parses an IP address, without the JDK's short forms such as {@code 10.1}. */
  static Optional<InetAddress> address(String host) {
    return host.contains(":") || host.chars().filter(c -> c == '.').count() == 3
        ? IpLiterals.parse(host)
        : Optional.empty();
  }
}
