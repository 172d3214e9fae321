package dev.trimaran.cli.migration.job;

import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One execution of {@code trimaran import}: its settings, and the services an importer needs. */
public final class ImportJob {

  private final ImportOptions options;
  private final Source source;
  private final Output output;
  private final ImportProgress progress;
  private final Cutover cutover;
  private final Retry retry;
  private @Nullable ImportState state;

  /**
   * Validates the options without connecting to either side.
   *
   * @throws TrimaranException if the options are invalid
   */
  public ImportJob(ImportOptions options, Console console) {
    this.options = options;
    source =
        Source.of(options, Objects.requireNonNullElse(System.getenv(Source.PASSWORD_VARIABLE), ""));
    output = options.output.on(console);
    progress = new ImportProgress(output);
    cutover = new Cutover(options.follow, console, progress);
    retry = new Retry(Retry.MAX_OUTAGE, progress::note);
    if (options.translate != null && source.service() != Service.EVENTS) {
      throw inapplicable("--translate", "only KurrentDB has log positions");
    }
  }

  public Source source() {
    return source;
  }

  public Target target() {
    return options.target;
  }

  /** Returns the timeout for each request to either side. */
  public Duration timeout() {
    return options.target.timeout;
  }

  public boolean follows() {
    return options.follow;
  }

  public boolean overwrites() {
    return options.overwrite;
  }

  public boolean skipsUnsupported() {
    return options.skipUnsupported;
  }

  /** Returns whether {@code --state} was given. */
  public boolean hasStateFile() {
    return options.state != null;
  }

  /** Returns the value of {@code --translate}. */
  public Optional<String> positionToTranslate() {
    return Optional.ofNullable(options.translate);
  }

  public ImportProgress progress() {
    return progress;
  }

  public Cutover cutover() {
    return cutover;
  }

  public Retry retry() {
    return retry;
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
    boolean protectsData = !isTargetEmpty && !options.overwrite;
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
          "the target's " + source.service().title() + " already has data, so nothing was imported",
          "import into an empty cluster, or add --overwrite; to resume an interrupted import, pass"
              + " its state file to --state");
    }
    opened.save(Map.of());
    state = opened;
  }

  private Path stateFile() {
    String name = source.addresses().getFirst().replaceAll("[^\\w.]+", "-");
    return options.state == null ? Path.of("trimaran-import-" + name + ".state") : options.state;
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

  /**
   * Prints the report, and deletes the state file if both sides are equal.
   *
   * @throws TrimaranException if the comparison found differences
   */
  public void finish(ImportReport report) throws IOException {
    if (report.isEqual() && state != null) {
      state.delete();
    }
    output.result(report.data(), report::print);
    if (report.differenceCount() > 0) {
      throw TrimaranException.failed(
          "DIFFERENT",
          "the source and the target differ",
          "stop all writers of both sides and run the same command again; while the source is in"
              + " use, add --follow");
    }
  }
}
