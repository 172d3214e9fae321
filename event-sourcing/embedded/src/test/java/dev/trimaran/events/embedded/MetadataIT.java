package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Application metadata propagates from an event to the events that it causes, on every kind of log.
 */
@ParameterizedClass
@EnumSource(LogKind.class)
class MetadataIT {
  record Placed(String customer) {}

  record Noted(String text) {}

  /** The values resemble fields that the logs interpret. */
  private static final Metadata ACME =
      Metadata.NONE
          .with("tenant", "acme")
          .with("a", "$subject")
          .with("b", "\"$shredded\":true\u0001é");

  private static final Decider<Noted, Integer, Noted> NOTES =
      Decider.of(0, MetadataIT::note, (state, event) -> state);

  private final LogFixture fixture;
  private final EventStore store;
  private final List<String> seen = new CopyOnWriteArrayList<>();

  MetadataIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    JsonEvents events =
        JsonEvents.of(Placed.class, Noted.class)
            .tagged(Noted.class, noted -> List.of("note:" + noted.text()));
    store =
        EventStore.over(
            fixture.newLog(),
            kind == LogKind.REMOTE ? events : events.subject(Placed.class, Placed::customer));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static List<Noted> note(Noted note, int state) {
    if (note.text().isEmpty()) {
      throw new IllegalStateException("the note is empty");
    }
    return List.of(note);
  }

  private static String tenant() {
    return Metadata.current().get("tenant").orElse("none");
  }

  private List<Metadata> stored(String stream) {
    return store.log().read(Read.stream(stream).upToDate()).events().stream()
        .map(Metadata::of)
        .toList();
  }

  /** One test covers all paths, because a cluster takes a second to start. */
  @Test
  void metadataPropagatesThroughWritersAndWorkers() throws Exception {
    ACME.call(() -> store.append("orders", ExpectedRevision.ANY, List.of(new Placed("c1"))));
    store.append("orders", ExpectedRevision.ANY, List.of(new Placed("c2")));
    EventStore sourced =
        store.withMetadata(() -> Metadata.NONE.with("tenant", "default").with("user", "u7"));
    checkCommands(sourced);
    // Neither the store's metadata source nor the worker's thread may add to the metadata of the
    // causing event.
    Metadata.NONE
        .with("tenant", "other")
        .call(() -> {
          checkHandler(sourced);
          checkProcess(sourced);
          checkProjections();
          return this;
        });
    if (fixture.kind() != LogKind.REMOTE) {
      assertThat(store.forget("c1")).isTrue();
      assertThat(stored("orders")).containsExactly(ACME, Metadata.NONE);
    }
  }

  private void checkCommands(EventStore sourced) throws Exception {
    ACME.call(() -> store.decide(Query.tagged("note:1"), NOTES, new Noted("1")));
    ACME.call(() -> sourced.handle("note-1", NOTES, new Noted("1"), UUID.randomUUID()));
    assertThat(stored("note-1")).containsExactly(ACME, ACME.with("user", "u7"));
    if (store.log() instanceof PostgresEventLog postgres) {
      try (var connection = fixture.pool(LogFixture.postgres().url()).getConnection()) {
        connection.setAutoCommit(false);
        ACME.call(() ->
            sourced
                .withLog(postgres.inTransaction(connection))
                .handle("note-2", NOTES, new Noted("2")));
        connection.commit();
      }
      assertThat(stored("note-2")).containsExactly(ACME.with("user", "u7"));
    }
  }

  private void checkHandler(EventStore sourced) throws Exception {
    long last = store.log().read(Read.stream("orders").upToDate()).events().getLast().position();
    try (var worker =
        sourced
            .handler("mail")
            .on(Placed.class, (event, call) -> sourced.handle("mails", NOTES, new Noted(tenant())))
            .start()) {
      assertThat(worker.await(last, Await.TIMEOUT)).isTrue();
    }
    assertThat(store.read("mails")).containsExactly(new Noted("acme"), new Noted("none"));
    assertThat(stored("mails")).containsExactly(ACME, Metadata.NONE);
  }

  private List<Action> decide(Input<Placed> input, String evolvedTenant) {
    seen.add(input.getClass().getSimpleName() + " " + tenant() + " " + evolvedTenant);
    return switch (input) {
      case Happened(Placed placed) ->
          List.of(Remind.at("due", Instant.now().plus(Duration.ofDays(1))));
      case Expired(String process, String name) -> List.of(new Send("notes", new Noted("")));
      case Refused(Object command, String reason) ->
          List.of(new Send("notes-" + tenant(), new Noted("3")));
    };
  }

  private void checkProcess(EventStore sourced) throws Exception {
    var definition =
        ProcessDefinition.<String, Placed>of(
                "bill", Decider.of("new", this::decide, (state, action) -> tenant()))
            .follows(Placed.class, placed -> tenant())
            .commands(Noted.class, NOTES)
            .subject(Noted.class, noted -> null);
    for (int days : List.of(0, 2)) {
      try (var worker =
          sourced.worker(
              definition, InstantSource.offset(InstantSource.system(), Duration.ofDays(days)))) {
        while (worker.runOnce(Duration.ZERO)) {}
      }
    }
    assertThat(seen)
        .containsExactly(
            "Happened acme new",
            "Happened none new",
            "Expired acme acme",
            "Refused acme acme",
            "Expired none none",
            "Refused none none");
    assertThat(stored("process:bill-acme")).containsExactly(ACME, ACME, ACME);
    assertThat(stored("notes-acme")).containsExactly(ACME);
    assertThat(stored("notes-none")).containsExactly(Metadata.NONE);
    assertThat(stored("process:bill")).containsOnly(Metadata.NONE);
  }

  private void checkProjections() throws Exception {
    var database = fixture.newDatabase();
    var projector = Projector.of(store.log(), store.events(), database);
    var inJava =
        Projection.named("effects")
            .schema("CREATE TABLE {unused} (id INT)")
            .on(Placed.class, (event, db) -> db.effect("mail", tenant()));
    var inSql =
        SqlProjection.parse(
            """
            -- projection tenants
            CREATE TABLE {tenants} (tenant VARCHAR(10));
            -- on Placed
            INSERT INTO {tenants} VALUES (:$metadata.tenant);
            """);
    long last = store.log().read(Read.stream("orders").upToDate()).events().getLast().position();
    for (var projection : List.of(inJava, inSql)) {
      try (var running = projector.async(projection)) {
        assertThat(running.await(last, Await.TIMEOUT)).isTrue();
      }
    }
    seen.clear();
    projector.deliver(inJava, effect -> seen.add(effect.payload()));
    try (var connection = database.getConnection();
        var statement = connection.createStatement();
        var rows =
            statement.executeQuery("SELECT tenant FROM tenants ORDER BY tenant NULLS LAST")) {
      while (rows.next()) {
        seen.add(rows.getString(1));
      }
    }
    assertThat(seen).containsExactly("acme", "none", "acme", null);
  }
}
