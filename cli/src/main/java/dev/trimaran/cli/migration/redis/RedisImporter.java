package dev.trimaran.cli.migration.redis;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.migration.job.ImportJob;
import dev.trimaran.cli.migration.job.ImportReport;
import dev.trimaran.cli.migration.job.ImportState;
import dev.trimaran.cli.migration.job.Importer;
import dev.trimaran.cli.migration.job.Retry;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Imports from Redis or Valkey, and reconnects after a failure of either side. */
public final class RedisImporter implements Importer {

  /** The maximum number of passes in a row that may be interrupted. */
  static final int MAX_INTERRUPTED_PASSES = 10;

  /** The pause between two requests for changes, during which changes of a key are merged. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final ImportJob job;
  private final CacheOptions cache;
  private final SourceConnector connector;
  private final OtherWriters otherWriters;
  private Runnable beforePass = () -> {};
  private long repairedKeys;
  private int interruptedPasses;

  public RedisImporter(ImportJob job) {
    this.job = job;
    cache = job.target().cache();
    otherWriters = new OtherWriters(cache);
    connector = new SourceConnector(job.source(), job.timeout());
  }

  @Override
  public ImportReport run() throws IOException, InterruptedException {
    if (job.source().database().isPresent() || cache.selectsDatabase()) {
      throw new CliError(
          ExitCode.USAGE,
          "USAGE",
          "a URL selects a database, but the import always copies all databases",
          "remove the database number from the URL");
    }
    List<String> unsupportedCommands = connected(this::begin);
    ImportReport report = null;
    try {
      while (report == null) {
        report = job.retry().call(() -> connected(this::attempt)).orElse(null);
      }
    } catch (OutOfMemoryError _) {
      throw new CliError(
          ExitCode.FAILED,
          "VALUE_TOO_LARGE",
          "a value of the source is too large for the heap of this command",
          "run the same command again with a larger heap, such as TRIMARAN_JAVA_OPTS=-Xmx4g");
    }
    report.count("keys_written_or_deleted", repairedKeys);
    if (!unsupportedCommands.isEmpty()) {
      report.put("unsupported_commands", unsupportedCommands);
    }
    return report;
  }

  private <T> T connected(BiFunction<SourceNodes, TargetCache, T> work) {
    try (var source = new SourceNodes(job.source().addresses(), connector::connect)) {
      source.connect();
      return cache.execute(
          connection -> work.apply(source, new TargetCache(new Server("the target", connection))));
    }
  }

  /** Makes all checks that precede the first write, and returns the unsupported commands. */
  private List<String> begin(SourceNodes source, TargetCache target) {
    Server server = target.server();
    Compatibility.checkServer(server);
    if (Compatibility.isSameServer(source, server)) {
      throw job.sameServer();
    }
    Map<String, Long> unsupported = Compatibility.unsupportedCommands(source, server);
    if (!unsupported.isEmpty()) {
      job.progress().note("warning: the source has run commands that the target does not support:");
      unsupported.forEach((command, calls) ->
          job.progress().note("  " + command + " (" + calls + (calls == 1 ? " call)" : " calls)")));
    }
    Compatibility.warnings(source, server).forEach(text -> job.progress().note("warning: " + text));
    source.keyCounts().keySet().forEach(target::select);
    boolean isEmpty = server.keyCounts().isEmpty() && FunctionLibraries.of(server).isEmpty();
    ImportState state =
        job.begin(
            job.source().toString(),
            String.join(",", cache.addresses()),
            isEmpty,
            otherWriters::obstacle);
    otherWriters.record(state);
    if (!job.overwrites()) {
      beforePass = () -> otherWriters.check(state);
    }
    return List.copyOf(unsupported.keySet());
  }

  /**
   * Runs the import from its first pass to the comparison. Returns nothing if a transient failure
   * occurs after some progress, because that failure starts a new outage with its own retries.
   */
  private Optional<ImportReport> attempt(SourceNodes source, TargetCache target) {
    ChangedKeys changes = new ChangedKeys(ChangedKeys.MAX_BYTES);
    var synchronizer = new Synchronizer(job, source, target, changes, beforePass);
    try (changes) {
      if (job.follows()) {
        changes.subscribe(source);
      }
      synchronizer.catchUp();
      if (job.follows()) {
        follow(synchronizer);
      }
      return Optional.of(synchronizer.compare());
    } catch (CliError e) {
      boolean hasProgressed = synchronizer.hasCompletedPass() || synchronizer.repairedKeys() > 0;
      if (!Retry.isTransient(e) || !hasProgressed || ++interruptedPasses > MAX_INTERRUPTED_PASSES) {
        throw e;
      }
      job.progress().note("reconnecting and checking all keys again: " + e.message());
      return Optional.empty();
    } finally {
      repairedKeys += synchronizer.repairedKeys();
    }
  }

  private void follow(Synchronizer synchronizer) {
    try {
      while (!job.cutover().await(POLL_INTERVAL)) {
        synchronizer.catchUp();
        interruptedPasses = 0;
        long total = repairedKeys + synchronizer.repairedKeys();
        job.progress().status("following changes: " + total + " keys written or deleted");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CliError(ExitCode.INTERRUPTED, "INTERRUPTED", "the import was interrupted", "");
    }
    synchronizer.cutOver();
  }
}
