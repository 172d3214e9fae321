package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Requires a transaction on the database of the PostgreSQL log. The {@link EventStore} bean joins
 * such a transaction too, but commits each append immediately if there is none.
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
  private final JoinedTransactions transactions;
  private final boolean isInMemory;

  TransactionalEvents(
      ObjectProvider<EventStore> stores, JoinedTransactions transactions, boolean isInMemory) {
    this.stores = stores;
    this.transactions = transactions;
    this.isInMemory = isInMemory;
  }

  /**
   * Returns an event store that reads and appends in the current transaction. Once that has ended,
   * the store behaves like the {@code EventStore} bean.
   *
   * @throws IllegalStateException if the thread has no transaction on the log's database
   */
  public EventStore store() {
    EventStore store = stores.getObject();
    Optional<EventLog> view =
        store.log() instanceof PostgresEventLog log ? transactions.any(log) : Optional.empty();
    if (view.isPresent()) {
      return store.withLog(view.get());
    }
    Assert.state(
        TransactionSynchronizationManager.isActualTransactionActive(),
        "TransactionalEvents needs a transaction: call it from a @Transactional method, or use"
            + " the EventStore bean");
    if (isInMemory) {
      return store;
    }
    throw new IllegalStateException(
        store.log() instanceof PostgresEventLog
            ? "the current transaction is not in the event log's database: use the transaction"
                + " manager of the primary DataSource"
            : "TransactionalEvents needs a PostgresEventLog: remove your own EventLog bean");
  }
}
