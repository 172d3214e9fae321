package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An erasure reaches the read models, on every kind of log. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class ForgottenRowsIT {

  record Moved(String customer, String address) {}

  private static final JsonEvents EVENTS =
      JsonEvents.of(Moved.class).subject(Moved.class, Moved::customer);
  private static final String SCHEMA =
      "CREATE TABLE {addresses} (customer VARCHAR(50), address VARCHAR(50))";

  private static final Projection WITHOUT_RULE =
      Projection.named("addresses")
          .schema(SCHEMA)
          .on(
              Moved.class,
              (moved, db) ->
                  db.update(
                      "INSERT INTO {addresses} VALUES (?, ?)", moved.customer(), moved.address()));

  private static final Projection IN_JAVA =
      WITHOUT_RULE.onForgotten((customer, db) -> {
        db.update("DELETE FROM {addresses} WHERE customer = ?", customer);
        db.update("INSERT INTO {addresses} VALUES ('erased', ?)", customer);
      });

  private static final String SQL =
      """
      -- projection addresses
      %s;
      -- on Moved
      INSERT INTO {addresses} VALUES (:$subject, :address);
      -- on $forgotten
      DELETE FROM {addresses} WHERE customer = :$subject;
      INSERT INTO {addresses} VALUES ('erased', :$subject);
      """
          .formatted(SCHEMA);

  private final LogFixture fixture;
  private final HikariDataSource database;
  private final EventStore store;
  private final Projector projector;

  ForgottenRowsIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    database = fixture.newDatabase();
    store = EventStore.over(fixture.newLog(), EVENTS);
    projector = Projector.of(store.log(), EVENTS, database);
    move("ann", "Elm Street");
    move("bob", "Oak Street");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void move(String customer, String address) {
    store.append(customer, ExpectedRevision.ANY, List.of(new Moved(customer, address)));
  }

  private List<String> rows(Projection projection) throws Exception {
    try (var running = projector.async(projection)) {
      assertThat(
              running.await(store.log().read(Read.matching(EventQuery.ALL)).last(), Await.TIMEOUT))
          .isTrue();
    }
    List<String> rows = new ArrayList<>();
    try (var db = database.getConnection();
        var query = db.createStatement();
        var found =
            query.executeQuery("SELECT customer || ' ' || address FROM addresses ORDER BY 1")) {
      while (found.next()) {
        rows.add(found.getString(1));
      }
    }
    return rows;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void appliesEachErasureOnceAfterADowntimeAndInARebuild(boolean inSql) throws Exception {
    Projection projection = inSql ? SqlProjection.parse(SQL) : IN_JAVA;
    assertThat(rows(projection)).containsExactly("ann Elm Street", "bob Oak Street");

    store.forget("ann");
    move("ann", "Ash Street");
    store.log().forget("bob");
    assertThat(store.forget("cid")).isFalse();
    List<String> expected = List.of("ann Ash Street", "erased ann", "erased bob", "erased cid");
    assertThat(rows(projection)).isEqualTo(expected);

    projector.rebuild(projection, 1, _ -> {});
    assertThat(rows(projection)).isEqualTo(expected);
    assertThat(store.log().read(Read.matching(EventQuery.ALL)).events())
        .flatMap(EVENTS::read)
        .containsExactly(new Moved("ann", "Ash Street"));
  }

  @Test
  void needsARebuildForTheErasuresBeforeItsRule() throws Exception {
    rows(WITHOUT_RULE);
    assertThat(projector.needsRebuild(IN_JAVA)).isFalse();
    store.forget("ann");
    move("bob", "Ash Street");
    assertThat(rows(WITHOUT_RULE)).contains("ann Elm Street");
    assertThat(projector.needsRebuild(IN_JAVA)).isTrue();
  }

  @Test
  void announcesTheErasuresOfALogThatDoesNot() throws Exception {
    var silent =
        (EventLog)
            java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {EventLog.class},
                (_, method, arguments) ->
                    method.getName().equals("forget")
                        ? true
                        : method.invoke(store.log(), arguments));
    EventStore.over(silent, EVENTS).forget("ann");
    assertThat(rows(IN_JAVA)).containsExactly("bob Oak Street", "erased ann");
  }

  @Test
  void rejectsARuleThatCouldLeaveRows() {
    assertThatThrownBy(() -> projector.async(IN_JAVA, 2)).hasMessageContaining("use 1 worker");
    assertThatThrownBy(() -> projector.rebuild(IN_JAVA, 2, _ -> {}))
        .hasMessageContaining("use 1 worker");
    assertThatThrownBy(() -> SqlProjection.parse(SQL.replace("= :$subject", "= :customer")))
        .hasMessageContaining("use :$subject");
    for (String typo : List.of("forgotten", "$forget", "$Forgotten", "$erased")) {
      assertThatThrownBy(
              () -> projector.async(SqlProjection.parse(SQL.replace("$forgotten", typo))))
          .hasMessageContaining("-- on $forgotten");
    }
  }
}
