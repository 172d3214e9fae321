package dev.trimaran.cli.migration.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ImportJobTest {

  @TempDir private Path directory = Path.of("");

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private static ImportOptions options(String line) {
    return CommandLine.populateCommand(new ImportOptions(), line.split(" "));
  }

  private ImportJob job(String flags, InputStream in) {
    var out = new PrintStream(printed, true, UTF_8);
    return new ImportJob(
        options("redis://:secret@old --state " + state() + flags),
        new Console(in, out, out, false));
  }

  private ImportJob job(String flags) {
    return job(flags, InputStream.nullInputStream());
  }

  private static ImportState begin(
      ImportJob job, String source, String target, boolean isTargetEmpty) {
    ImportState state = job.open(source, target);
    job.begin(state, isTargetEmpty, Optional::empty);
    return state;
  }

  private Path state() {
    return directory.resolve("state");
  }

  @Test
  void theSchemeSelectsTheSystem() {
    assertThat(Source.of(options("https://a,b:1"), ""))
        .returns(Service.KV, Source::service)
        .returns(List.of("a:2379", "b:1"), Source::addresses)
        .returns(true, source -> source.credentials().usesTls());
    assertThat(Source.of(options("valkey://a/3"), "secret"))
        .returns(Service.CACHE, Source::service)
        .returns(Optional.of(3), Source::database)
        .returns("secret", source -> source.credentials().password())
        .hasToString("a:6379");
    assertThat(Source.of(options("esdb://admin:secret@a?tls=false"), "").service())
        .isEqualTo(Service.EVENTS);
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
            assertThatThrownBy(() -> Source.of(options(line), ""))
                .isInstanceOfSatisfying(
                    TrimaranException.class,
                    e ->
                        assertThat(e.message() + e.hint())
                            .contains(message)
                            .doesNotContain("secret")));
    assertThatThrownBy(() -> job(" --translate 1")).hasMessageContaining("does not apply");
  }

  @Test
  void onlyAnUnfinishedImportMayChangeExistingData() throws IOException {
    assertThatThrownBy(() -> begin(job(""), "a", "b", false))
        .hasMessageContaining("already has data");
    assertThatThrownBy(() -> begin(job(" --overwrite"), "a", "a", true))
        .hasMessageContaining("also the target");
    begin(job(""), "a", "b", true).save(Map.of("cursor", "7"));
    assertThat(state()).content().doesNotContain("secret");
    assertThatThrownBy(() -> begin(job(""), "a", "c", false))
        .hasMessageContaining("another target");
    assertThatThrownBy(() -> begin(job(""), "c", "b", false))
        .hasMessageContaining("another source");

    ImportJob resumed = job("");
    assertThat(begin(resumed, "a", "b", false).get("cursor")).contains("7");
    ImportReport report = new ImportReport();
    report.compared("keys", 1);
    resumed.finish(report);
    assertThatThrownBy(() -> begin(job(""), "a", "b", false))
        .hasMessageContaining("already has data");
  }

  @Test
  void anUnrelatedFileIsNotOverwritten() throws IOException {
    Files.writeString(state(), "notes");
    assertThatThrownBy(() -> begin(job(""), "a", "b", true))
        .hasMessageContaining("was not written by");
    assertThat(state()).hasContent("notes");
  }

  @Test
  void differencesFailTheImportAndKeepItResumable() {
    ImportJob job = job(" -o json");
    begin(job, "a", "b", true);
    ImportReport report = new ImportReport();
    report.compared("keys", 20);
    IntStream.rangeClosed(0, ImportReport.MAX_LISTED)
        .forEach(i -> report.difference("k" + i, "differs"));
    assertThatThrownBy(() -> job.finish(report)).hasMessageContaining("differ");
    assertThat(printed.toString(UTF_8))
        .contains("\"equal\":false", "\"count\":11", "k9")
        .doesNotContain("k10");
    assertThat(state()).exists();
  }

  @Test
  void enterCutsOverButTheEndOfInputDoesNot() throws InterruptedException {
    assertThat(job("").cutover().isRequested()).isTrue();
    var enter = new ByteArrayInputStream(new byte[] {'\n'});
    assertThat(job(" --follow", enter).cutover().await(Duration.ofMinutes(1))).isTrue();

    var closed = new CompletableFuture<String>();
    var err =
        new PrintStream(printed, true, UTF_8) {
          @Override
          public void println(String line) {
            if (line.contains("standard input is closed")) {
              closed.complete(line);
            }
          }
        };
    var console = new Console(InputStream.nullInputStream(), err, err, false);
    Cutover cutover = new ImportJob(options("redis://old --follow"), console).cutover();
    assertThat(cutover.isRequested()).isFalse();
    assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
    assertThat(cutover.isRequested()).isFalse();
  }

  @Test
  void onlyTransientFailuresAreRetriedAndOnlyForALimitedTime() {
    Retry retry = new Retry(Duration.ZERO, _ -> {});
    AtomicInteger attempts = new AtomicInteger();
    for (TrimaranException failure :
        List.of(
            TrimaranException.denied("DENIED", "failed", ""),
            TrimaranException.unreachable("failed", ""))) {
      attempts.set(0);
      assertThatThrownBy(() ->
              retry.call(() -> {
                attempts.incrementAndGet();
                throw failure;
              }))
          .hasMessageContaining(failure instanceof Denied ? "failed" : "stopped after retrying");
      assertThat(attempts).hasValue(failure instanceof Denied ? 1 : 2);
    }
  }

  @Test
  void ownedDataSurvivesAPartialWriteAndCompactionClaimsNothing() throws IOException {
    ImportJob job = job("");
    ImportState state = begin(job, "a", "b", true);
    new OwnedData(job, state).add(Collections.nCopies((int) OwnedData.MAX_OBSOLETE + 9, 1L));
    Files.write(state.ownedFile(), new byte[3], StandardOpenOption.APPEND);
    OwnedData owned = new OwnedData(job, state);
    owned.add(List.of(2L));
    assertThat(LongStream.of(1, 2, 3).filter(owned::contains)).containsExactly(1L, 2L);
    owned.compact(() -> 2, items -> LongStream.of(2, 3).forEach(items));
    assertThat(LongStream.of(1, 2, 3).filter(owned::contains)).containsExactly(2L);
  }
}
