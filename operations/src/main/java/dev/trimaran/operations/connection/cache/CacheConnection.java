package dev.trimaran.operations.connection.cache;

import dev.trimaran.client.cache.CacheFailures;
import dev.trimaran.client.cache.RingReply;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.TransportErrors;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Sends requests to the first node of the cache that accepts a connection, and converts their
 * failures. A request is never sent twice. An instance holds no socket, and is thread-safe.
 */
public final class CacheConnection {

  private final ServiceConfig config;
  private final int database;

  public CacheConnection(ServiceConfig config, int database) {
    this.config = config;
    this.database = database;
  }

  public ServiceConfig config() {
    return config;
  }

  /** Returns the connection to database 0 on one node of the same cache. */
  public CacheConnection forNode(String address) {
    return new CacheConnection(config.withAddresses(List.of(address)), 0);
  }

  /** Sends one command, and returns its reply as described in {@link RedisReply}. */
  public @Nullable Object request(String command, List<String> arguments) {
    return execute(open -> RedisReply.request(open, command, arguments));
  }

  /** Connects, runs {@code work}, and converts any failure to a {@link TrimaranException}. */
  public <T extends @Nullable Object> T execute(Function<Connection, T> work) {
    List<String> all = config.addresses();
    for (int i = 0; ; i++) {
      String address = all.get(i);
      Connection connection;
      try {
        connection = translateErrors(address, () -> connect(address));
      } catch (TrimaranException e) {
        if (!(e instanceof TrimaranException.Unreachable) || i == all.size() - 1) {
          throw e;
        }
        continue;
      }
      return translateErrors(
          address,
          () -> {
            try (connection) {
              return work.apply(connection);
            } catch (JedisConnectionException e) {
              throw connectionLost(address, e);
            }
          });
    }
  }

  private <T extends @Nullable Object> T translateErrors(String address, Supplier<T> work) {
    try {
      return work.get();

    } catch (JedisDataException e) {
      throw config.advise(CacheFailures.errorReply(address, String.valueOf(e.getMessage())));
    } catch (JedisConnectionException e) {
      throw error(e, address);
    }
  }

  /** Describes a failure to connect to a node. */
  public TrimaranException error(JedisConnectionException failure, String address) {
    return config.advise(
        TransportErrors.of(List.of(address), config.credentials(), failure)
            .orElseGet(() -> unreachable(address, failure)));
  }

  private Connection connect(String address) {
    DefaultJedisClientConfig jedis =
        jedis(config.credentials())
            .timeoutMillis((int) config.timeout().toMillis())
            .database(database)
            .clientName(config.clientName())
            .build();
    return new Connection(HostAndPort.from(address), jedis);
  }

  /**
   * Returns the error for a connection that was lost after the request was sent. In that case, the
   * cache may have executed the request.
   */
  private static TrimaranException connectionLost(
      String address, JedisConnectionException failure) {
    String detail = "no reply from the cache at " + address + " (" + Failures.reason(failure) + ")";
    return Failures.mentioning(
        new TrimaranException.OutcomeUnknown(
            "INDEFINITE",
            detail + "; a write may or may not have happened",
            detail,
            "check whether a write was applied before you retry it; for a blocking command, "
                + Phrase.INCREASE_TIMEOUT),
        Phrase.INCREASE_TIMEOUT);
  }

  private static TrimaranException unreachable(String address, JedisConnectionException failure) {
    if (String.valueOf(failure.getMessage()).startsWith("Unknown reply")) {
      return Service.CACHE.wrongProtocolError(address);
    }
    // Jedis reports the failure to connect to each address of the host as a suppressed exception.
    Throwable cause = failure.getSuppressed().length > 0 ? failure.getSuppressed()[0] : failure;
    return Failures.mentioning(
        TrimaranException.unreachable(
            "cannot connect to the cache at " + address + ": " + Failures.reason(cause),
            TransportErrors.isHangUp(cause)
                ? Service.CACHE.portHint()
                : Phrase.CHECK_CACHE.toString()),
        Phrase.CHECK_CACHE);
  }

  /** Returns the start of a configuration for the cache, which uses RESP2. */
  public static DefaultJedisClientConfig.Builder jedis(Credentials credentials) {
    // Spring Boot selects Jedis 7, which has no resp2().
    DefaultJedisClientConfig.Builder config =
        DefaultJedisClientConfig.builder().protocol(RedisProtocol.RESP2);
    if (credentials.usesTls()) {
      config.ssl(true).sslSocketFactory(ClientConfigs.sslContext(credentials).getSocketFactory());
    }
    if (credentials.hasLogin()) {
      config.password(credentials.password());
    }
    return credentials.user().isEmpty() ? config : config.user(credentials.user());
  }

  /** Sends {@code RING} with the given arguments. */
  public RingReply ring(List<String> words) {
    try {
      return RingReply.of(request("RING", words));
    } catch (TrimaranException e) {
      if (e.is(TrimaranException.Rejected.Reason.UNSUPPORTED)) {
        throw e.withMessage("this server has no ring: it is Redis or an older release of Trimaran")
            .withHint(Phrase.SELECT_RING);
      }
      throw e;
    }
  }
}
