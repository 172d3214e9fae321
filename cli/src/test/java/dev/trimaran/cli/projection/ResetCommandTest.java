package dev.trimaran.cli.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code trimaran proj reset} cannot be undone, so it asks for confirmation. */
class ResetCommandTest {

  private final ByteArrayOutputStream told = new ByteArrayOutputStream();
  @TempDir private Path directory = Path.of("");
  private String url = "";

  @BeforeEach
  void build() throws Exception {
    url = "jdbc:sqlite:" + directory.resolve("seen.db");
    Projection seen =
        Projection.named("seen")
            .schema("CREATE TABLE {seen} (stream TEXT)")
            .onType("Opened", (_, _) -> {});
    Projector.of(new MemoryEventLog(), JsonEvents.of(), new JdbcDatabase(url))
        .rebuild(seen, 1, _ -> {});
  }

  private void reset(String typed, String... arguments) {
    var in = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
    var out = new PrintStream(told, true, StandardCharsets.UTF_8);
    var command = new ResetCommand();
    command.attach(new Console(in, out, out, false));
    new CommandLine(command).parseArgs(arguments);
    command.run();
  }

  private boolean isThere() {
    return !Projector.list(new JdbcDatabase(url)).isEmpty();
  }

  @Test
  void resetChangesNothingWithoutConfirmation() {
    for (String typed : new String[] {"", "\n", "no\n"}) {
      assertThatThrownBy(() -> reset(typed, "seen", "--db", url))
          .isInstanceOf(TrimaranException.class)
          .hasMessageContaining("nothing was changed");
      assertThat(isThere()).isTrue();
    }
    assertThat(told.toString(StandardCharsets.UTF_8)).contains("[seen]", "Continue? [y/N]");
  }

  @Test
  void resetIsConfirmedAtThePromptOrWithTheYesFlag() throws Exception {
    reset("y\n", "seen", "--db", url);
    assertThat(isThere()).isFalse();
    build();
    reset("", "seen", "--db", url, "--yes");
    assertThat(isThere()).isFalse();
  }

  @Test
  void reportsAnUnknownProjectionWithoutPrompting() {
    assertThatThrownBy(() -> reset("", "other", "--db", url))
        .isInstanceOf(TrimaranException.class)
        .hasMessageContaining("there is no projection other");
    assertThat(told.size()).isZero();
  }
}
