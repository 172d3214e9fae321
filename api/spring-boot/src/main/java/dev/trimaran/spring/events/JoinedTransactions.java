package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes every PostgreSQL log, including the application's own, join Spring's writing transactions
 * on its database. Like {@code JdbcTemplate}, it uses the connection that is bound to the thread.
 */
record JoinedTransactions(TransactionPhases phases, ObjectProvider<PostgresConnections> connections)
    implements BeanPostProcessor {

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if ((bean instanceof EventStore store ? store.log() : bean) instanceof PostgresEventLog log) {
      phases.startTracking();
      PostgresConnections pools = connections.getIfAvailable();
      log.joinTransactions(() -> find(log, pools, TransactionPhases.Transaction::canWrite));
    }
    return bean;
  }

  /** Returns a view of the thread's transaction, even if that is read-only or has ended. */
  Optional<EventLog> any(PostgresEventLog log) {
    return find(log, connections.getIfAvailable(), transaction -> true);
  }

  private Optional<EventLog> find(
      PostgresEventLog log,
      @Nullable PostgresConnections pools,
      Predicate<TransactionPhases.Transaction> isWanted) {
    Object primary =
        pools != null && log.borrowsFrom(pools.log())
            ? TransactionSynchronizationManager.getResource(pools.application())
            : null;
    for (var bound : TransactionSynchronizationManager.getResourceMap().entrySet()) {
      if (bound.getValue() instanceof ConnectionHolder holder
          && (holder.equals(primary) || isOnDatabaseOf(log, bound.getKey(), holder))) {
        TransactionPhases.Transaction transaction = phases.of(holder);
        if (transaction != null && isWanted.test(transaction)) {
          return Optional.of(new JoinedLog(log, holder, transaction));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isOnDatabaseOf(
      PostgresEventLog log, Object dataSource, ConnectionHolder holder) {
    return log.borrowsFrom(dataSource)
        || (holder.getConnectionHandle() != null && log.hasDatabaseOf(holder.getConnection()));
  }
}
