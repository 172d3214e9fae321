package dev.trimaran.operations.importer.job;

import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.operations.importer.model.Cutover;
import dev.trimaran.operations.importer.model.ImportOptions;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.importer.model.Source;
import dev.trimaran.operations.importer.model.Target;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One import: its settings, and the services an importer needs. */
public final class ImportJob {

  /** How long consecutive failures are retried. */
  private static final Duration MAX_OUTAGE = Duration.ofMinutes(1);

  private static final long NOTE_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

  private final @Nullable Source source;
  private final Target target;
  private final ImportOptions options;
  private final ProgressListener progress;
  private final AtomicLong notedNanos = new AtomicLong(System.nanoTime() - NOTE_INTERVAL_NANOS);
  private @Nullable ImportState state;

  /** Creates a job. The source is null for PostgreSQL, which is not reached through our client. */
  public ImportJob(
      @Nullable Source source, Target target, ImportOptions options, ProgressListener progress) {
    this.source = source;
    this.target = target;
    this.options = options;
    this.progress = progress;
  }

  public Source source() {
    return Objects.requireNonNull(source);
  }

  public Target target() {
    return target;
  }

  public boolean follows() {
    return options.followUntil().isPresent();
  }

  public boolean overwrites() {
    return options.overwrites();
  }

  public boolean skipsUnsupported() {
    return options.skipsUnsupported();
  }

  /** Returns whether {@code --state} was given. */
  public boolean hasStateFile() {
    return options.stateFile().isPresent();
  }

  public ProgressListener progress() {
    return progress;
  }

  /** Like {@link Cutover#await}. An import that does not follow changes cuts over at once. */
  public boolean awaitCutover(Duration timeout) {
    try {
      return !follows() || options.followUntil().orElseThrow().await(timeout);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /**
   * Repeats idempotent work after a transient failure, such as a failover. The outage is measured
   * from the first failure of this call, so the work should be one request or batch. The first
   * request to each side should not be retried, so that a wrong address is reported at once.
   */
  public <T> T retrying(Supplier<T> work) {
    return retrying(work, MAX_OUTAGE);
  }

  <T> T retrying(Supplier<T> work, Duration maxOutage) {
    try {
      return Retry.BACKOFF.within(maxOutage).call(work::get, this::noteOutage);
    } catch (InterruptedException e) {
      throw interrupted();
    } catch (TrimaranException e) {
      String stopped = "the import stopped after retrying for " + maxOutage.toSeconds() + " s: ";
      throw e.isTransient()
          ? Failures.reword(
              e,
              stopped + e.message(),
              "when both sides are available, run the same command again to resume the import")
          : e;
    }
  }

  /** Reports a failure, unless a concurrent request has just reported the same outage. */
  private void noteOutage(TrimaranException error) {
    long last = notedNanos.get();
    long now = System.nanoTime();
    if (now - last >= NOTE_INTERVAL_NANOS && notedNanos.compareAndSet(last, now)) {
      progress.note("retrying: " + error.message());
    }
  }

  /** Restores the thread's interrupt status, and returns the error to throw. */
  public static TrimaranException interrupted() {
    Thread.currentThread().interrupt();
    return TrimaranException.interrupted(
        "the import was interrupted", "run the same command again to resume it");
  }

  /**
   * Reads the state file if it exists.
   *
   * @param sourceId identifies the source across restarts and failovers; contains no secret
   * @param targetId identifies the target in the same way, so that equal IDs mean the same server
   * @throws TrimaranException if both sides are the same, or if the state file belongs to another
   *     import
   */
  public ImportState open(String sourceId, String targetId) {
    if (sourceId.equals(targetId)) {
      throw sameServer();
    }
    return new ImportState(stateFile(), sourceId, targetId);
  }

  /**
   * Checks that the import may write to the target, and writes the state file.
   *
   * @param obstacle returns the reason why resuming could destroy data, such as a recreated target;
   *     it is not called for an empty target or with {@code --overwrite}
   * @throws TrimaranException if an import without {@code --overwrite} finds data that it did not
   *     write
   */
  public void begin(
      ImportState opened, boolean isTargetEmpty, Supplier<Optional<String>> obstacle) {
    boolean protectsData = !isTargetEmpty && !options.overwrites();
    if (opened.isResumed()) {
      Optional<String> reason = protectsData ? obstacle.get() : Optional.empty();
      if (reason.isPresent()) {
        throw TrimaranException.wrongState(
            "CANNOT_RESUME",
            "cannot resume the import that is recorded in " + stateFile() + ": " + reason.get(),
            "import into an empty cluster, or add --overwrite to replace the target's data");
      }
      progress.note("resuming the import that is recorded in " + stateFile());
    } else if (protectsData) {
      throw TrimaranException.wrongState(
          "TARGET_NOT_EMPTY",
          "the target's "
              + source().service().title()
              + " already has data, so nothing was imported",
          "import into an empty cluster, or add --overwrite; to resume an interrupted import, pass"
              + " its state file to --state");
    }
    opened.save(Map.of());
    state = opened;
  }

  private Path stateFile() {
    String name = source().config().addresses().getFirst().replaceAll("[^\\w.]+", "-");
    return options.stateFile().orElse(Path.of("trimaran-import-" + name + ".state"));
  }

  /** Returns the error for a source that is also the target. */
  public TrimaranException sameServer() {
    return TrimaranException.invalid(
        "SAME_SERVER",
        "the source at " + source + " is also the target",
        "select the Trimaran cluster to import into with --dir or --endpoints");
  }

  /** Returns the error for an option that has no meaning for this import. */
  public static TrimaranException inapplicable(String option, String reason) {
    return TrimaranException.usage(
        option + " does not apply to this import: " + reason, "remove " + option);
  }

  /** Returns the error for data that the target cannot store. */
  public static TrimaranException unsupported(String name, String reason) {
    return TrimaranException.failed(
        "UNSUPPORTED",
        "cannot import " + name + ": " + reason,
        "to import everything else, run the same command again with --skip-unsupported");
  }

  /** Deletes the state file if both sides are equal. */
  public void finish(ImportReport report) throws IOException {
    if (report.isEqual() && state != null) {
      state.delete();
    }
  }
}
