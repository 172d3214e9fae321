package dev.trimaran.cli.transport;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;

/** The three services that the command connects to, and how their addresses are written. */
public enum Service {
  KV("key-value store", "kv", 2379, "http|https|etcd"),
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

  int defaultPort() {
    return defaultPort;
  }

  boolean hasScheme(String scheme) {
    return scheme.matches(schemes);
  }

  /** Says where an address with one of this service's schemes belongs. */
  String usage() {
    return "an address of the " + title + ", which trimaran " + subcommand + " connects to";
  }

  /** The advice for a port that accepts connections but may belong to something else. */
  public String portHint() {
    return "check the port: the "
        + title
        + " uses "
        + defaultPort
        + " by default, and trimaran ps lists the ports of a local cluster";
  }

  /** The error for a port on which another protocol answers. */
  public CliError notAt(String address) {
    return new CliError(
        ExitCode.UNREACHABLE,
        "WRONG_PORT",
        "the server at " + address + " does not use the protocol of the " + title,
        portHint());
  }
}
