package dev.trimaran.cli.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.model.Cutover;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.importer.model.PostgresSource;
import dev.trimaran.operations.importer.model.Source;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.text.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ImportCommandTest {

  private static Source source(String line, String password) {
    return CommandLine.populateCommand(new SourceOptions(), line.split(" "))
        .parse(password, Duration.ofSeconds(1));
  }

  private static Cutover prompt(InputStream in, ProgressListener progress) {
    var out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
    return new CutoverPrompt(new Console(in, out, out, false), progress);
  }

  @Test
  void theSchemeSelectsTheSystem() {
    assertThat(source("https://a,b:1", ""))
        .returns(Service.KV, Source::service)
        .returns(List.of("a:2379", "b:1"), source -> source.config().addresses())
        .returns(true, source -> source.config().credentials().usesTls());
    assertThat(source("valkey://a/3", "secret"))
        .returns(Service.CACHE, Source::service)
        .returns(Optional.of(3), Source::database)
        .returns("secret", source -> source.config().credentials().password())
        .hasToString("a:6379");
    assertThat(source("esdb://admin:secret@a?tls=false", "").service()).isEqualTo(Service.EVENTS);
  }

  @Test
  void errorsInTheSourceDoNotShowItsPassword() {
    Map.of(
            "u:secret@a:1", "must be a URL",
            "mysql://u:secret@a", "scheme 'mysql'",
            "etcd://u:secret@a", "--source-user",
            "redis://u:secret@a:99999", "the port",
            "redis://u:secret@a --source-key k", "given together",
            "etcd://a --source-user u", "needs a password")
        .forEach((line, message) ->
            assertThatThrownBy(() -> source(line, ""))
                .isInstanceOfSatisfying(
                    TrimaranException.class,
                    e ->
                        assertThat(e.message() + e.hint())
                            .contains(message)
                            .doesNotContain("secret")));
  }

  private static PostgresSource postgres(String line) {
    return CommandLine.populateCommand(new SourceOptions(), line.split(" "))
        .parsePostgres(Map.of("PGPASSWORD", "secret"), Duration.ofSeconds(1));
  }

  @Test
  void checksAPostgresUrlWithoutShowingItsPassword() {
    assertThat(postgres("postgres://u@[::1]/bank?schema=a%20b"))
        .hasToString("[::1]:5432/bank")
        .returns(Optional.of("a b"), PostgresSource::schema);
    Map.of(
            "postgresql://u:secret@a/b", "cannot contain a password",
            "jdbc:postgresql://a/b?password=secret", "cannot contain a password",
            "postgresql://u:1/secret@a/b", "one host and a database",
            "postgresql://a", "one host and a database",
            "postgresql://a:99999/b", "port between",
            "postgresql://a/b%", "hexadecimal",
            "postgresql://a/b?sslMode=require", "'sslMode'",
            "postgresql://u@a/b --source-user v", "given twice",
            "postgresql://a/b --source-key k", "given together")
        .forEach((line, message) ->
            assertThatThrownBy(() -> postgres(line))
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret"));
  }

  @Test
  void enterCutsOverButTheEndOfInputDoesNot() throws InterruptedException {
    var enter = new ByteArrayInputStream(new byte[] {'\n'});
    assertThat(prompt(enter, ProgressListener.NONE).await(Duration.ofMinutes(1))).isTrue();

    var closed = new CompletableFuture<String>();
    var progress =
        new ProgressListener() {
          @Override
          public void note(String line) {
            if (line.contains("standard input is closed")) {
              closed.complete(line);
            }
          }
        };
    Cutover cutover = prompt(InputStream.nullInputStream(), progress);
    assertThat(cutover.await(Duration.ZERO)).isFalse();
    assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
    assertThat(cutover.await(Duration.ZERO)).isFalse();
  }

  @Test
  void countsAllDifferencesButListsOnlyTen() {
    ImportReport report = new ImportReport();
    report.compared("keys", 20);
    IntStream.rangeClosed(0, 10).forEach(i -> report.difference("k" + i, "differs"));
    assertThat(Json.write(ImportCommand.data(report)))
        .contains("\"equal\":false", "\"count\":11", "k9")
        .doesNotContain("k10");
  }
}
