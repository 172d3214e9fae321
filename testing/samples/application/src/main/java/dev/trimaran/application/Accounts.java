package dev.trimaran.application;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Balances, from the cache where it has them. */
@Component
class Accounts {

  private final JdbcClient database;
  private final AtomicInteger lookups = new AtomicInteger();

  Accounts(JdbcClient database) {
    this.database = database;
  }

  @Cacheable("balances")
  public int balance(String account) {
    lookups.incrementAndGet();
    return database
        .sql("SELECT SUM(amount) FROM deposits WHERE account = ?")
        .param(account)
        .query(Integer.class)
        .single();
  }

  /** How often the cache had none. */
  public int lookups() {
    return lookups.get();
  }
}
