package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseTest {

  /**
   * A projection and a caller that waits for it can both create the table. SQLite can fail a read
   * transaction that upgrades to a write.
   */
  @Test
  void severalThreadsCanCreateAMissingTableConcurrently(@TempDir Path directory) throws Exception {
    var database = new Database(new JdbcDatabase("jdbc:sqlite:" + directory.resolve("a.db")));
    Callable<Boolean> prepare =
        () -> {
          database.prepare();
          return true;
        };
    database.prepare();
    try (var threads = Executors.newFixedThreadPool(4)) {
      for (int round = 0; round < 20; round++) {
        database.transaction(db -> Database.update(db, "DROP TABLE trimaran_format"));
        for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(4, prepare))) {
          assertThat(each.get()).isTrue();
        }
      }
    }
  }
}
