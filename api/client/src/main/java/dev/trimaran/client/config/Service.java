package dev.trimaran.client.config;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import java.util.Locale;

/** The three services of a cluster, with their default ports and URL schemes. */
public enum Service {
  KV("key-value store", "kv", 2379, "http|https|etcd|trimarans?"),
  CACHE("cache", "cache", 6379, "rediss?|valkeys?"),
  EVENTS("event store", "stream", 2113, "https?|(esdb|kurrentdb|kurrent|kdb)(\\+discover)?");

  private final String title;
  private final String subcommand;
  private final int defaultPort;
  private final String schemes;

  Service(String title, String subcommand, int defaultPort, String schemes) {
    this.title = title;
    this.subcommand = subcommand;
    this.defaultPort = defaultPort;
    this.schemes = schemes;
  }

  /** Returns the name of this service for messages, such as "event store". */
  public String title() {
    return title;
  }

  /** Returns the name of this service in files and messages, such as "events". */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the environment variable that holds the password for this service. */
  public String passwordVariable() {
    return "TRIMARAN_" + name() + "_PASSWORD";
  }

  /** Returns whether {@link #passwordVariable} is set. */
  public boolean hasPassword() {
    String password = System.getenv(passwordVariable());
    return password != null && !password.isEmpty();
  }

  public int defaultPort() {
    return defaultPort;
  }

  /** Returns whether URLs of this service may have the lowercase scheme. */
  public boolean hasScheme(String scheme) {
    return scheme.matches(schemes);
  }

  /**
   * Returns a phrase for error messages that names this service and the subcommand that connects to
   * it.
   */
  String usage() {
    return "an address of the " + title + ", which trimaran " + subcommand + " connects to";
  }

  /**
   * Returns advice to check the TCP port. It is used when a server accepts the connection but may
   * be a different service.
   */
  public String portHint() {
    return "check the port: the "
        + title
        + " uses "
        + defaultPort
        + " by default, and trimaran ps lists the ports of a local cluster";
  }

  /** Returns the error for a server that responds with a protocol other than this service's. */
  public TrimaranException wrongProtocolError(String address) {
    return new Unreachable(
        Unreachable.Reason.WRONG_PORT,
        "the server at " + address + " does not use the protocol of the " + title,
        portHint());
  }
}
