package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Appends events to the PostgreSQL log inside Spring's current transaction, so that they commit or
 * roll back with the application's own rows. The {@link EventStore} bean never joins a transaction.
 *
 * <pre>{@code
 * customers.save(customer);
 * transactionalEvents.store().handle("account-7", account, new Open(customer.id()));
 * }</pre>
 *
 * <p>The first append blocks all other writers of the log until the transaction ends, so append
 * last. JPA's pending changes are flushed before it. After the commit or rollback, as in a {@code
 * TransactionalEventListener}, each append commits on its own. With {@code
 * trimaran.events.in-memory=true}, a rollback does not remove the events.
 */
public final class TransactionalEvents {

  private final ObjectProvider<EventStore> stores;
  private final TransactionPhases phases;

  /** Null if a test has replaced the log with an in-memory log. */
  private final @Nullable DataSource database;

  TransactionalEvents(
      ObjectProvider<EventStore> stores, @Nullable DataSource database, TransactionPhases phases) {
    this.phases = phases;
    this.stores = stores;
    this.database = database;
  }

  /**
   * Returns an event store that reads and appends in the current transaction. Once that has ended,
   * the store commits each append immediately.
   *
   * @throws IllegalStateException if the thread has no transaction on the application's DataSource
   */
  public EventStore store() {
    EventStore store = stores.getObject();
    ConnectionHolder held =
        database != null
                && TransactionSynchronizationManager.getResource(database)
                    instanceof ConnectionHolder bound
            ? bound
            : null;
    TransactionPhases.Transaction transaction = held == null ? null : phases.of(held);
    if (transaction == null && !TransactionSynchronizationManager.isActualTransactionActive()) {
      throw new IllegalStateException(
          "TransactionalEvents needs a transaction: call it from a @Transactional method, or use"
              + " the EventStore bean");
    }
    if (database == null) {
      return store;
    }
    if (held == null || transaction == null) {
      throw new IllegalStateException(
          "the current transaction is not in the event log's database: use the transaction manager"
              + " of the primary DataSource");
    }
    if (!(store.log() instanceof PostgresEventLog log)) {
      throw new IllegalStateException(
          "the EventStore bean cannot join a transaction, because its log is not a"
              + " PostgresEventLog: remove your own EventLog bean");
    }
    return store.withLog(new JoinedLog(log, held, transaction));
  }
}
