package dev.trimaran.spring.events;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * The connections of the event log in PostgreSQL. The log needs a pool of its own: if every
 * connection of a shared pool belongs to a transaction that calls the log, none of the calls can
 * proceed. This bean is not a {@code DataSource}, because a second bean of that type would disable
 * Spring Boot's JDBC auto-configuration.
 *
 * @param application the application's DataSource, to which Spring binds transactions
 * @param log the source of the log's connections, which never belong to such a transaction
 */
record PostgresConnections(DataSource application, DataSource log, Runnable release)
    implements AutoCloseable {

  private static final int DEFAULT_POOL_SIZE = 5;
  private static final System.Logger LOG = System.getLogger(PostgresConnections.class.getName());

  static PostgresConnections of(DataSource bean, @Nullable Integer poolSize, Duration timeout)
      throws SQLException {
    DataSource database = bean;
    if (database.isWrapperFor(AbstractRoutingDataSource.class)) {
      throw new IllegalStateException(
          "the event log needs one database, but the DataSource routes between several: replace"
              + " the trimaran.events.postgresql properties with a PostgresEventLog bean");
    }
    if (database.isWrapperFor(TransactionAwareDataSourceProxy.class)) {
      database =
          Objects.requireNonNull(
              database.unwrap(TransactionAwareDataSourceProxy.class).getTargetDataSource());
    }
    DataSource application = bean instanceof TransactionAwareDataSourceProxy ? database : bean;
    if (ClassUtils.isPresent(
            "com.zaxxer.hikari.HikariDataSource", PostgresConnections.class.getClassLoader())
        && database.isWrapperFor(HikariDataSource.class)) {
      return Hikari.copy(application, poolSize == null ? DEFAULT_POOL_SIZE : poolSize, timeout);
    }
    if (poolSize != null) {
      throw new IllegalStateException(
          "trimaran.events.postgresql.pool-size has no effect, because the DataSource is not a"
              + " HikariCP pool: remove the property");
    }
    LOG.log(
        System.Logger.Level.WARNING,
        "The event log shares the application's DataSource, which is not a HikariCP pool. Give the"
            + " pool more connections than there are concurrent transactions that use the log.");
    return new PostgresConnections(application, database, () -> {});
  }

  @Override
  public void close() {
    release.run();
  }

  /** A separate class, so that HikariCP is loaded only when it is used. */
  private static final class Hikari {
    private static final long MIN_TIMEOUT_MS = 250;

    static PostgresConnections copy(DataSource application, int size, Duration timeout)
        throws SQLException {
      HikariDataSource original = application.unwrap(HikariDataSource.class);
      HikariDataSource pool = HikariPools.copy(original, "trimaran-events", size);
      pool.setConnectionTimeout(
          Math.clamp(timeout.toMillis(), MIN_TIMEOUT_MS, original.getConnectionTimeout()));
      pool.setAutoCommit(true);
      pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
      // The log keeps a connection for LISTEN, which is not a leak.
      pool.setLeakDetectionThreshold(0);
      return new PostgresConnections(application, pool, pool::close);
    }
  }
}
