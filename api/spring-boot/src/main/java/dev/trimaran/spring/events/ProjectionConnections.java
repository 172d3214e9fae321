package dev.trimaran.spring.events;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Set;
import javax.sql.DataSource;

/**
 * The connections of the default projector. Projections need a pool of their own: a request that
 * waits for a read model may hold a connection, as it does with JPA's open-in-view, and enough such
 * requests would leave none for the projection. Like {@link PostgresConnections}, this bean is not
 * a {@code DataSource}.
 */
record ProjectionConnections(DataSource source, Runnable release) implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ProjectionConnections.class.getName());

  /** Any other wrapper may set a role or a schema, which a copy of its pool would lack. */
  private static final Set<String> PLAIN_WRAPPERS =
      Set.of(
          "org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy",
          "org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy");

  static ProjectionConnections of(DataSource bean, int poolSize, boolean hasProjections) {
    DataSource plain = unwrap(bean);
    if (poolSize == 0 || DataSources.isUnpooled(plain)) {
      return new ProjectionConnections(bean, () -> {});
    }
    if (plain.getClass().getName().equals(DataSources.HIKARI)) {
      return Hikari.copy(plain, poolSize);
    }
    if (hasProjections) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Projections share the application's DataSource, because "
              + plain.getClass().getName()
              + " is not a plain HikariCP pool, and may set a role or a schema. Requests that hold a"
              + " connection while they wait for a read model can starve its projection. Define a"
              + " Projector bean with a separate pool, or set trimaran.events.projections.pool-size=0"
              + " to confirm this choice.");
    }
    return new ProjectionConnections(bean, () -> {});
  }

  private static DataSource unwrap(DataSource source) {
    DataSource target = DataSources.targetOf(source);
    return target != null && PLAIN_WRAPPERS.contains(source.getClass().getName())
        ? unwrap(target)
        : PoolProxy.unwrap(source);
  }

  @Override
  public void close() {
    release.run();
  }

  /** A separate class, so that HikariCP is loaded only when it is used. */
  private static final class Hikari {
    static ProjectionConnections copy(DataSource source, int size) {
      var original = (HikariDataSource) source;
      // A single connection is how an application keeps SQLite's writers from failing each other.
      if (original.getMaximumPoolSize() == 1
          && String.valueOf(original.getJdbcUrl()).startsWith("jdbc:sqlite:")) {
        return new ProjectionConnections(source, () -> {});
      }
      HikariDataSource pool = HikariPools.copy(original, "trimaran-projections", size);
      return new ProjectionConnections(pool, pool::close);
    }
  }
}
