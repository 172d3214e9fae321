package dev.trimaran.operations.importer.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import dev.trimaran.operations.importer.Import;
import dev.trimaran.operations.importer.model.ImportOptions;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.importer.model.Source;
import dev.trimaran.operations.importer.model.Target;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportJobTest {

  @TempDir private Path directory = Path.of("");

  /** No test connects to this address. */
  private final ServiceConfig config =
      new ServiceConfig(
          List.of("old:6379"), Credentials.NONE.withLogin("", "secret"), Duration.ofSeconds(1));

  private final Source redis = new Source(Service.CACHE, config, Optional.empty());

  private ImportJob job(boolean overwrites) {
    var options = new ImportOptions(overwrites, false, Optional.of(state()), Optional.empty());
    return new ImportJob(redis, new Target(config), options, ProgressListener.NONE);
  }

  private ImportJob job() {
    return job(false);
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
  void onlyAnUnfinishedImportMayChangeExistingData() throws IOException {
    assertThatThrownBy(() -> begin(job(), "a", "b", false))
        .hasMessageContaining("already has data");
    assertThatThrownBy(() -> begin(job(true), "a", "a", true))
        .hasMessageContaining("also the target");
    begin(job(), "a", "b", true).save(Map.of("cursor", "7"));
    assertThat(state()).content().doesNotContain("secret");
    assertThatThrownBy(() -> begin(job(), "a", "c", false)).hasMessageContaining("another target");
    assertThatThrownBy(() -> begin(job(), "c", "b", false)).hasMessageContaining("another source");

    ImportJob resumed = job();
    assertThat(begin(resumed, "a", "b", false).get("cursor")).contains("7");
    ImportReport report = new ImportReport();
    report.compared("keys", 1);
    resumed.finish(report);
    assertThatThrownBy(() -> begin(job(), "a", "b", false))
        .hasMessageContaining("already has data");
  }

  @Test
  void anUnrelatedFileIsNotOverwritten() throws IOException {
    Files.writeString(state(), "notes");
    assertThatThrownBy(() -> begin(job(), "a", "b", true))
        .hasMessageContaining("was not written by");
    assertThat(state()).hasContent("notes");
  }

  @Test
  void differencesFailTheImportAndKeepItResumable() throws IOException {
    ImportJob job = job();
    begin(job, "a", "b", true);
    ImportReport report = new ImportReport();
    report.compared("keys", 20);
    report.difference("k", "differs");
    job.finish(report);
    assertThatThrownBy(report::requireNoDifferences).hasMessageContaining("differ");
    assertThat(state()).exists();
  }

  @Test
  void onlyTransientFailuresAreRetriedAndOnlyForALimitedTime() {
    AtomicInteger attempts = new AtomicInteger();
    for (TrimaranException failure :
        List.of(
            TrimaranException.denied("DENIED", "failed", ""),
            TrimaranException.unreachable("failed", ""))) {
      attempts.set(0);
      assertThatThrownBy(() ->
              job()
                  .retrying(
                      () -> {
                        attempts.incrementAndGet();
                        throw failure;
                      },
                      Duration.ZERO))
          .hasMessageContaining(failure instanceof Denied ? "failed" : "stopped after retrying");
      assertThat(attempts).hasValue(failure instanceof Denied ? 1 : 2);
    }
  }

  @Test
  void theOwnershipFileSurvivesATornWriteAndCompactionAddsNoEntries() throws IOException {
    ImportJob job = job();
    ImportState state = begin(job, "a", "b", true);
    new OwnedData(job, state).add(Collections.nCopies((int) OwnedData.MAX_OBSOLETE + 9, 1L));
    Files.write(state.ownedFile(), new byte[3], StandardOpenOption.APPEND);
    OwnedData owned = new OwnedData(job, state);
    owned.add(List.of(2L));
    assertThat(LongStream.of(1, 2, 3).filter(owned::contains)).containsExactly(1L, 2L);
    owned.compact(() -> 2, items -> LongStream.of(2, 3).forEach(items));
    assertThat(LongStream.of(1, 2, 3).filter(owned::contains)).containsExactly(2L);
  }

  @Test
  void aOneTimeImportDoesNotWaitForACutover() {
    assertThat(job().awaitCutover(Duration.ZERO)).isTrue();
  }

  @Test
  void translatesOnlyPositionsOfAnEventStore() {
    var fromRedis =
        new Import(redis, new Target(config), ImportOptions.DEFAULT, ProgressListener.NONE);
    assertThatThrownBy(() -> fromRedis.translate("1")).hasMessageContaining("does not apply");
  }
}
