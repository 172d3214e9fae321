package dev.trimaran.admin.migration.redis;

import dev.trimaran.admin.migration.model.Source;
import dev.trimaran.client.cache.CacheConnection;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.IOUtils;

/** Opens connections to the nodes of the source. */
final class SourceConnector {

  private final Source source;

  SourceConnector(Source source) {
    this.source = source;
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
    ServiceConfig node = source.config().withAddresses(List.of(address.toString()));
    // Unlike CacheConnection, this sets no client name, which the source's user may not be allowed
    // to do.
    var config =
        ClientConfigs.jedis(node.credentials())
            .timeoutMillis((int) node.timeout().toMillis())
            .build();
    Connection connection = null;
    try {
      connection = new Connection(address, config);
      connection.ping();
      return connection;
    } catch (JedisDataException | JedisConnectionException e) {
      IOUtils.closeQuietly(connection);
      throw explain(new Source(source.service(), node, source.database()), e);
    }
  }

  private static TrimaranException explain(Source node, RuntimeException failure) {
    if (failure instanceof JedisConnectionException lost) {
      // Jedis reports the failure to connect to each address of the host as a suppressed exception.
      Throwable[] attempts = failure.getSuppressed();
      return node.explain(
          new CacheConnection(node.config(), 0).error(lost, node.toString()),
          attempts.length > 0 ? attempts[0] : failure);
    }
    String text = String.valueOf(failure.getMessage());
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
