package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Typical mistakes with first read models have clear error messages. */
class FirstReadModelTest {

  private static final Options HASTY = Options.DEFAULT.withPoison(Backoff.NONE);

  @TempDir private Path directory = Path.of("");

  private final Bank bank = new Bank();

  private JdbcDatabase sqlite() {
    return new JdbcDatabase("jdbc:sqlite:" + directory.resolve("read-models.db"));
  }

  private Projector projector(JdbcDatabase database) {
    return Projector.of(bank.log, Bank.EVENTS, database, HASTY, InstantSource.system());
  }

  // ---- databases in memory

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:h2:mem:gone",
        "jdbc:h2:mem:",
        "jdbc:h2:mem:;DB_CLOSE_DELAY=-1",
        "jdbc:sqlite::memory:",
        "jdbc:sqlite:",
        "jdbc:sqlite:file:gone?mode=memory&cache=shared"
      })
  void rejectsAnInMemoryDatabaseThatConnectionsDoNotShare(String url) throws Exception {
    bank.deposit("ann", 1);
    var database = new JdbcDatabase(url);
    try (var running = projector(database).inline(Bank.BALANCES)) {
      assertThatThrownBy(() -> running.await(0, ProjectionContract.LONG))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("this in-memory database is not shared between connections")
          .hasMessageContaining("DB_CLOSE_DELAY=-1");
    }
    assertThatThrownBy(() -> Projector.list(database)).hasMessageContaining("in-memory");
  }

  @Test
  void supportsASharedInMemoryDatabase() throws Exception {
    var database = new JdbcDatabase("jdbc:h2:mem:firstreadmodel;DB_CLOSE_DELAY=-1");
    try (var running = projector(database).async(Bank.BALANCES, 2)) {
      assertThat(running.await(bank.deposit("ann", 1, 2), ProjectionContract.LONG)).isTrue();
    }
    assertThat(Bank.shown(database)).isEqualTo(bank.expected());
  }

  // ---- values

  @ParameterizedTest
  @ValueSource(strings = {"jdbc:sqlite:%s/values.db", "jdbc:h2:%s/values"})
  void bindsAnOptionalAsItsValueOrNull(String url) throws Exception {
    var database = new JdbcDatabase(url.replace("%s", directory.toString()));
    List<List<Object>> read = new ArrayList<>();
    Projection values =
        Projection.named("optionals")
            .schema("CREATE TABLE {optionals} (a VARCHAR(9), b INT, c BIGINT, d DOUBLE PRECISION)")
            .on(
                Opened.class,
                (event, db) -> {
                  String insert = "INSERT INTO {optionals} VALUES (?, ?, ?, ?)";
                  db.update(
                      insert,
                      Optional.of(event.account()),
                      OptionalInt.of(2),
                      OptionalLong.of(3),
                      OptionalDouble.of(4.5));
                  db.update(
                      insert,
                      Optional.empty(),
                      OptionalInt.empty(),
                      OptionalLong.empty(),
                      OptionalDouble.empty());
                  read.addAll(
                      db.query(
                          "SELECT a, b, c, d FROM {optionals} WHERE a = ? OR b IS NULL ORDER BY b DESC",
                          row ->
                              List.of(
                                  String.valueOf(row.getString(1)),
                                  row.getInt(2),
                                  row.getLong(3),
                                  row.getDouble(4)),
                          Optional.of("ann")));
                });
    try (var running = projector(database).inline(values)) {
      assertThat(running.await(bank.deposit("ann"), ProjectionContract.LONG)).isTrue();
    }
    assertThat(read)
        .containsExactlyInAnyOrder(List.of("ann", 2, 3L, 4.5), List.of("null", 0, 0L, 0.0));
  }

  @Test
  void aDecimalParameterKeepsItsPrecision() {
    for (String amount : List.of("0.123456789012345678", "4.90", "-10", "1E+3")) {
      var event =
          new ProposedEvent(
              UUID.randomUUID(),
              "Billed",
              ContentType.JSON,
              ("{\"amount\":" + amount + "}").getBytes(StandardCharsets.UTF_8),
              new byte[0],
              List.of());
      var values = new EventValues(new RecordedEvent(0, "s", 0, Instant.EPOCH, event));
      assertThat(String.valueOf(values.get(List.of("amount"))[0])).isEqualTo(amount);
    }
  }

  // ---- events that fail

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsAQuarantinedStreamToTheApplication(boolean inline) throws Exception {
    Projection poisoned =
        Projection.named("poisoned")
            .independentStreams()
            .on(
                Deposited.class,
                (event, db) -> {
                  if (event.amount() == 13) {
                    throw new IllegalStateException("unlucky");
                  }
                });
    List<String> reported = new ArrayList<>();
    Projector projector =
        projector(sqlite())
            .onQuarantine((projection, stream) -> reported.add(projection + " " + stream.stream()));
    long last = bank.deposit("ann", 13, 1);
    try (var running = inline ? projector.inline(poisoned) : projector.async(poisoned)) {
      ProjectionWorkers.awaitPassed(running, last);
      assertThat(running.failure())
          .get()
          .isInstanceOf(QuarantineException.class)
          .asString()
          .contains("poisoned has quarantined stream account-ann", "unlucky", "retry the stream");
    }
    assertThat(reported).containsExactly("poisoned account-ann");

    projector.skip(poisoned, "account-ann");
    try (var running = inline ? projector.inline(poisoned) : projector.async(poisoned)) {
      assertThat(running.await(last, ProjectionContract.LONG)).isTrue();
      assertThat(running.failure()).isEmpty();
    }
  }

  // ---- other releases

  @Test
  void rejectsTablesOfALaterRelease() throws Exception {
    JdbcDatabase database = sqlite();
    assertThat(Projector.list(database)).isEmpty();
    try (Connection db = database.getConnection()) {
      Dialect.execute(db, "UPDATE trimaran_format SET version = version + 1");
    }
    assertThatThrownBy(() -> Projector.list(database))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("have format 2, but this release supports formats up to 1")
        .hasMessageContaining("use the release that created them");
    try (var running = projector(database).inline(Bank.BALANCES)) {
      assertThatThrownBy(() -> running.await(0, ProjectionContract.LONG))
          .hasMessageContaining("have format 2");
    }
  }
}
