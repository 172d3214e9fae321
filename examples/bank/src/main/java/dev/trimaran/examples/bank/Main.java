package dev.trimaran.examples.bank;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import java.nio.file.Path;

/** Chooses the storage: PostgreSQL if {@code BANK_DATABASE} has its JDBC URL, otherwise files. */
final class Main {

  void main() throws Exception {
    String url = System.getenv("BANK_DATABASE");
    if (url == null) {
      IO.println("Event log: embedded");
      var log = EmbeddedEvents.start(Path.of("target/events"));
      Bank.run(log, new JdbcDatabase("jdbc:sqlite:target/balances.db"));
    } else {
      IO.println("Event log: PostgreSQL");
      try (var pool = new HikariDataSource()) {
        pool.setJdbcUrl(url);
        Bank.run(PostgresEventLog.builder(pool).schema("bank_example").open(), pool);
      }
    }
  }
}
