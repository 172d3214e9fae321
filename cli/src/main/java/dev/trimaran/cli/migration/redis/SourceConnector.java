package dev.trimaran.cli.migration.redis;

import dev.trimaran.cli.migration.job.Source;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.client.transport.ClientConfigs;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.IOUtils;

/** Opens connections to the nodes of the source. */
final class SourceConnector {

  private final Source source;
  private final Duration timeout;

  SourceConnector(Source source, Duration timeout) {
    this.source = source;
    this.timeout = timeout;
  }

  Server connect(HostAndPort address) {
    Server server = new Server("the source at " + address, open(address));
    try {
      Compatibility.checkServer(server);
      return server;
    } catch (TrimaranException e) {
      server.close();
      throw e;
    }
  }

  private Connection open(HostAndPort address) {
    var node =
        new Source(
            source.service(), List.of(address.toString()), source.credentials(), source.database());
    var config =
        ClientConfigs.jedis(source.credentials()).timeoutMillis((int) timeout.toMillis()).build();
    Connection connection = null;
    try {
      connection = new Connection(address, config);
      connection.ping();
      return connection;
    } catch (JedisDataException | JedisConnectionException e) {
      IOUtils.closeQuietly(connection);
      throw explain(node, e);
    }
  }

  private static TrimaranException explain(Source node, RuntimeException failure) {
    String text = String.valueOf(failure.getMessage());
    if (text.startsWith("Unknown reply")) {
      return new Unreachable(
          Unreachable.Reason.WRONG_PORT,
          "the source at " + node + " does not use the Redis protocol",
          "check the scheme and the port in the URL");
    }
    if (failure instanceof JedisConnectionException) {
      // Jedis reports the failure to connect to each address of the host as a suppressed exception.
      Throwable[] attempts = failure.getSuppressed();
      return node.unreachable(attempts.length > 0 ? attempts[0] : failure);
    }
    if (text.startsWith("NOAUTH")) {
      return TrimaranException.denied(
          "DENIED",
          "the source at " + node + " requires a password",
          "set TRIMARAN_SOURCE_PASSWORD; for an ACL user, also add --source-user NAME");
    }
    return text.matches("(?s)(WRONGPASS|NOPERM|DENIED|ERR AUTH).*")
        ? node.denied(text)
        : Server.unavailable("the source at " + node + " replied: " + text);
  }
}
