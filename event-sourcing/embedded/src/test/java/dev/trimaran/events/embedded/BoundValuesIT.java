package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.ReadModel;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link ReadModel#update} binds the types that events commonly hold, in every database. */
class BoundValuesIT {

  record Started() {}

  private static final String TIME = "TIMESTAMP WITH TIME ZONE";
  private static final String TEXT = "VARCHAR(100)";

  /** A value, a column for it, and an SQL expression that equals the stored value. */
  private record Sample(Object value, String column, String expected) {
    Sample(Object value) {
      this(value, TEXT, "'" + value + "'");
    }
  }

  private static final ZonedDateTime NOON =
      ZonedDateTime.parse("2027-07-01T12:00+02:00[Europe/Berlin]");
  private static final String NOON_SQL = TIME + " '2027-07-01 10:00:00+00'";

  private static final List<Sample> SAMPLES =
      List.of(
          new Sample(YearMonth.of(2027, 1)),
          new Sample(MonthDay.of(2, 29)),
          new Sample(NOON.getZone()),
          new Sample(Currency.getInstance("EUR")),
          new Sample(Locale.GERMANY),
          new Sample(URI.create("https://example.org/a")),
          new Sample(LogKind.MEMORY),
          new Sample('x'),
          new Sample(NOON, TIME, NOON_SQL),
          new Sample(NOON.toInstant(), TIME, NOON_SQL),
          new Sample(NOON.toOffsetDateTime(), TIME, NOON_SQL),
          new Sample(NOON.toLocalDate(), "DATE", "DATE '2027-07-01'"),
          new Sample(NOON.toLocalTime(), "TIME", "TIME '12:00:00'"),
          new Sample(Year.of(2027), "INTEGER", "2027"),
          new Sample(BigInteger.TEN.pow(15), "NUMERIC(30)", "1000000000000000"),
          new Sample(Duration.ofMinutes(90), "INTERVAL DAY TO SECOND", "INTERVAL '90' MINUTE"),
          new Sample(Period.ofMonths(3), "INTERVAL YEAR TO MONTH", "INTERVAL '3' MONTH"),
          new Sample(new UUID(0, 7), "UUID", "'00000000-0000-0000-0000-000000000007'"));

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "h2", "sqlite"})
  void storesEachValue(String product, @TempDir Path directory) throws Exception {
    boolean isSqlite = product.equals("sqlite");
    try (var fixture =
        new LogFixture(product.equals("postgresql") ? LogKind.POSTGRES : LogKind.MEMORY)) {
      var store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Started.class));
      store.append("a", ExpectedRevision.ANY, List.of(new Started()));
      Projection projection = Projection.named("samples");
      for (int i = 0; i < SAMPLES.size(); i++) {
        projection =
            projection.schema(
                "CREATE TABLE {t%s} (v %s)"
                    .formatted(i, isSqlite ? "TEXT" : SAMPLES.get(i).column()));
      }
      List<Object> found = new CopyOnWriteArrayList<>();
      projection =
          projection.on(
              Started.class,
              (_, db) -> {
                for (int i = 0; i < SAMPLES.size(); i++) {
                  Sample sample = SAMPLES.get(i);
                  db.update(
                      "INSERT INTO {t%s} VALUES (?)".formatted(i), Optional.of(sample.value()));
                  String expected = isSqlite ? "'" + sample.value() + "'" : sample.expected();
                  found.addAll(
                      db.query(
                          "SELECT 1 FROM {t%s} WHERE v = %s AND v = ?".formatted(i, expected),
                          _ -> sample.value(),
                          sample.value()));
                }
              });
      var database =
          isSqlite
              ? new JdbcDatabase("jdbc:sqlite:" + directory.resolve("db"))
              : fixture.newDatabase();
      try (var running = Projector.of(store.log(), store.events(), database).inline(projection)) {
        assertThat(running.await(0, Await.TIMEOUT)).as("%s", running.failure()).isTrue();
      }
      assertThat(found).isEqualTo(SAMPLES.stream().map(Sample::value).toList());
    }
  }
}
