package dev.trimaran.raft.client;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Address;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a {@link KvClient}.
 *
 * @param endpoints one or more {@code host:port} addresses, optionally prefixed with {@code
 *     http://} or {@code https://}. If any endpoint has the prefix {@code https://}, the client
 *     uses TLS for all of them; see {@link KvSecurity}
 * @param choice how the first endpoint of each call is selected
 * @param timeout the total timeout of a call, including all retries
 * @param attemptTimeout the timeout for one attempt of an idempotent call; when it expires, the
 *     next endpoint is tried
 * @param maxMessageBytes the maximum size of a response
 * @param waitForEndpoint what a call does when no endpoint is reachable: if true, it keeps retrying
 *     until its timeout; if false, it fails immediately
 */
public record KvClientConfig(
    List<String> endpoints,
    Choice choice,
    Duration timeout,
    Duration attemptTimeout,
    int maxMessageBytes,
    boolean waitForEndpoint) {

  private static final String HTTP = "http://";
  private static final String HTTPS = "https://";

  /** The policy for selecting the first endpoint of a call. */
  public enum Choice {
    /** Uses the same endpoint until it fails, then switches to the next in the list. */
    STICKY,
    /** Uses each endpoint in turn. */
    ROUND_ROBIN
  }

  public KvClientConfig {
    Checks.argument(
        !hasScheme(endpoints, HTTP) || !hasScheme(endpoints, HTTPS),
        "the endpoints mix http:// and https://; use the same scheme for all of them");
    endpoints = endpoints.stream().map(KvClientConfig::normalize).toList();
    Checks.argument(!endpoints.isEmpty(), "a client needs at least one endpoint");
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
    Checks.argument(attemptTimeout.isPositive(), "the attempt timeout must be positive");
    Checks.argument(maxMessageBytes > 0, "maxMessageBytes must be positive");
  }

  /**
   * Returns the default settings: {@link Choice#STICKY}, a timeout of 5 seconds per call and 2
   * seconds per attempt, and no limit on the response size.
   */
  public static KvClientConfig of(List<String> endpoints) {
    return new KvClientConfig(
        endpoints,
        Choice.STICKY,
        Duration.ofSeconds(5),
        Duration.ofSeconds(2),
        Integer.MAX_VALUE,
        true);
  }

  /** Returns a copy with the given endpoint selection policy. */
  public KvClientConfig withChoice(Choice newChoice) {
    return new KvClientConfig(
        endpoints, newChoice, timeout, attemptTimeout, maxMessageBytes, waitForEndpoint);
  }

  /** Returns a copy with the given total timeout per call. */
  public KvClientConfig withTimeout(Duration newTimeout) {
    return new KvClientConfig(
        endpoints, choice, newTimeout, attemptTimeout, maxMessageBytes, waitForEndpoint);
  }

  /** Returns a copy with the given timeout per attempt. */
  public KvClientConfig withAttemptTimeout(Duration newTimeout) {
    return new KvClientConfig(
        endpoints, choice, timeout, newTimeout, maxMessageBytes, waitForEndpoint);
  }

  /**
   * Returns a copy that does not wait for an endpoint to become reachable. A call then fails as
   * soon as every endpoint has refused the connection.
   */
  public KvClientConfig withoutWaiting() {
    return new KvClientConfig(endpoints, choice, timeout, attemptTimeout, maxMessageBytes, false);
  }

  /** Returns whether the scheme of an endpoint requires TLS. */
  boolean requiresTls() {
    return hasScheme(endpoints, HTTPS);
  }

  /** Returns the endpoints as {@code host:port}. */
  List<String> addresses() {
    return endpoints.stream().map(endpoint -> endpoint.replace(HTTPS, "")).toList();
  }

  private static boolean hasScheme(List<String> endpoints, String scheme) {
    return endpoints.stream().anyMatch(endpoint -> endpoint.strip().startsWith(scheme));
  }

  /** Validates an endpoint. Only the scheme {@code https://} is kept, since it has an effect. */
  private static String normalize(String endpoint) {
    String address = endpoint.strip();
    Checks.argument(
        !address.contains("@"),
        "an endpoint must not contain a user or a password; use KvSecurity.withLogin");
    String scheme = address.startsWith(HTTPS) ? HTTPS : "";
    address = address.substring(address.startsWith(HTTP) ? HTTP.length() : scheme.length());
    while (address.endsWith("/")) {
      address = address.substring(0, address.length() - 1);
    }
    Checks.argument(
        address.matches("(\\[[0-9a-fA-F:.]+]|[^:/\\s]+):\\d{1,5}"),
        "an endpoint must be host:port, not '" + endpoint + "'");
    return scheme + Address.parse(address);
  }
}
