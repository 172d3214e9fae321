package dev.trimaran.spring.cache;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A change to a cache that waits for the current transaction. Only this class needs spring-tx. */
record AfterCommit(Runnable change) implements TransactionSynchronization {
  static boolean isInTransaction() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.isActualTransactionActive();
  }

  static void run(Runnable change) {
    TransactionSynchronizationManager.registerSynchronization(new AfterCommit(change));
  }

  /** The application's own listeners must see the change. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /**
   * Spring would skip {@code afterCommit} for a change that another {@code afterCommit} has made.
   */
  @Override
  public void afterCompletion(int status) {
    if (status == STATUS_COMMITTED) {
      change.run();
    }
  }
}
