package dev.trimaran.cli.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cli.output.Console;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code trimaran proj run --once} exits both when it has caught up and when it cannot continue.
 */
class RunCommandTest {

  private static final String MODEL =
      """
      -- projection seen
      -- version %d
      CREATE TABLE {seen} (stream TEXT %s);
      -- on Opened
      INSERT INTO {seen} VALUES (:$stream);
      """;

  private final ByteArrayOutputStream told = new ByteArrayOutputStream();
  private final EventLog log = new MemoryEventLog();

  @TempDir private Path directory = Path.of("");

  private void runOnce(String model) throws InterruptedException {
    runOnce(model, "jdbc:sqlite:" + directory.resolve("seen.db"));
  }

  private void runOnce(String model, String url) throws InterruptedException {
    var out = new PrintStream(told, true, StandardCharsets.UTF_8);
    var command = new RunCommand();
    command.attach(new Console(InputStream.nullInputStream(), out, out, false));
    command.once = true;
    var database = new JdbcDatabase(url);
    try (var running =
        Projector.of(log, JsonEvents.of(), database).async(SqlProjection.parse(model))) {
      command.follow(log, running, "seen");
    }
  }

  private void open() {
    byte[] nothing = "{}".getBytes(StandardCharsets.UTF_8);
    var opened =
        new ProposedEvent(
            UUID.randomUUID(), "Opened", ContentType.JSON, nothing, nothing, List.of());
    log.append(Append.to("account-1", ExpectedRevision.ANY, List.of(opened)));
  }

  @Test
  void failsIfATableCannotBeCreated() {
    open();
    assertThatThrownBy(() -> runOnce(String.format(Locale.ROOT, MODEL, 1, "PRIMARY KY")))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("seen cannot continue")
        .hasMessageContaining("KY");
  }

  @Test
  void failsIfAnotherProjectionVersionBuiltTheTables() throws Exception {
    open();
    runOnce(String.format(Locale.ROOT, MODEL, 1, ""));
    assertThat(told.toString(StandardCharsets.UTF_8)).contains("seen has processed all events");
    told.reset();
    assertThatThrownBy(() -> runOnce(String.format(Locale.ROOT, MODEL, 2, "")))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("built by version 1: rebuild it");
    assertThat(told.toString(StandardCharsets.UTF_8)).doesNotContain("has processed all events");
  }

  @Test
  void thePositionIsTheStoredCheckpointWhileAWorkerIsStarting() throws Exception {
    open();
    String model = String.format(Locale.ROOT, MODEL, 1, "");
    runOnce(model);
    var starting = new CountDownLatch(1);
    var resume = new CountDownLatch(1);
    InvocationHandler pausesWorker =
        (_, method, arguments) -> {
          if (Thread.currentThread().getName().startsWith("projection-seen-")) {
            starting.countDown();
            resume.await();
          }
          return method.invoke(log, arguments);
        };
    var paused =
        (EventLog)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {EventLog.class}, pausesWorker);
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("seen.db"));
    try (var running =
        Projector.of(paused, JsonEvents.of(), database).async(SqlProjection.parse(model))) {
      starting.await();
      long position = running.position();
      resume.countDown();
      assertThat(position).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:nosuch:x",
        "jdbc:postgresql://ann:secret@localhost/x",
        "jdbc:postgresql://localhost:port/x?user=ann&password=secret"
      })
  void failsIfNoJdbcDriverAcceptsTheUrl(String url) {
    open();
    assertThatThrownBy(() -> runOnce(String.format(Locale.ROOT, MODEL, 1, ""), url))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("no JDBC driver accepts the URL jdbc:")
        .hasMessageContaining("use jdbc:sqlite:FILE")
        .hasMessageNotContaining("secret");
  }

  @Test
  @Tag("slow")
  void failsIfTheDatabasePasswordIsWrong() throws Exception {
    open();
    String url = "jdbc:h2:mem:locked;DB_CLOSE_DELAY=-1;USER=ann;PASSWORD=";
    runOnce(String.format(Locale.ROOT, MODEL, 1, ""), url + "right");
    assertThatThrownBy(() -> runOnce(String.format(Locale.ROOT, MODEL, 1, ""), url + "wrong"))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("Wrong user name or password");
  }

  @Test
  void failsIfTheDatabaseIsReadOnly() throws Exception {
    open();
    runOnce(String.format(Locale.ROOT, MODEL, 1, ""));
    open();
    String readOnly = "jdbc:sqlite:" + directory.resolve("seen.db") + "?open_mode=1";
    assertThatThrownBy(() -> runOnce(String.format(Locale.ROOT, MODEL, 1, ""), readOnly))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("readonly");
  }
}
