package dev.trimaran.examples.bank;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import java.nio.file.Path;

/** Chooses the storage: PostgreSQL if {@code BANK_DATABASE} has its JDBC URL, otherwise files. */
public final class Main {

  private Main() {}

  public static void main(String[] args) throws Exception {
    String url = System.getenv("BANK_DATABASE");
    if (url == null) {
      System.out.println("event log:  embedded");
      var log = EmbeddedEvents.start(Path.of("target/events"));
      Bank.run(log, new JdbcDatabase("jdbc:sqlite:target/balances.db"));
    } else {
      System.out.println("event log:  PostgreSQL");
      try (var pool = new HikariDataSource()) {
        pool.setJdbcUrl(url);
        Bank.run(PostgresEventLog.builder(pool).schema("bank_example").open(), pool);
      }
    }
  }
}
