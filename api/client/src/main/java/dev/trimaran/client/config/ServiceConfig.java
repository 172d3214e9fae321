package dev.trimaran.client.config;

import dev.trimaran.base.Checks;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Where one system is and how to log in to it. The servers need not be Trimaran's.
 *
 * @param addresses the {@code host:port} of each node, in the order in which to try them
 * @param timeout the timeout of each request
 * @param clientName the name under which the cache and the event store list the connection
 * @param hints chooses the hint of a failure, so that a program can name its own settings in it
 */
public record ServiceConfig(
    List<String> addresses,
    Credentials credentials,
    Duration timeout,
    String clientName,
    Function<TrimaranException, String> hints) {

  public ServiceConfig {
    addresses = List.copyOf(addresses);
    Checks.argument(!addresses.isEmpty(), "a connection needs at least one address");
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
  }

  /** Creates settings with the library's own name and hints. */
  public ServiceConfig(List<String> addresses, Credentials credentials, Duration timeout) {
    this(addresses, credentials, timeout, "trimaran-java", TrimaranException::hint);
  }

  public ServiceConfig withAddresses(List<String> others) {
    return new ServiceConfig(others, credentials, timeout, clientName, hints);
  }

  public ServiceConfig withTimeout(Duration other) {
    return other.equals(timeout)
        ? this
        : new ServiceConfig(addresses, credentials, other, clientName, hints);
  }

  /** Returns the failure with the hint that {@link #hints} chooses. */
  public TrimaranException advise(TrimaranException failure) {
    return failure.withHint(hints.apply(failure));
  }
}
