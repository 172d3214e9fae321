package dev.trimaran.operations.importer.redis;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.job.ImportState;
import dev.trimaran.operations.importer.job.OwnedData;
import dev.trimaran.operations.importer.job.SourceGuard;
import dev.trimaran.operations.importer.model.ImportReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Imports from Redis or Valkey, and reconnects after a failure of either side. */
public final class RedisImporter {

  /** The maximum number of passes in a row that may be interrupted. */
  static final int MAX_INTERRUPTED_PASSES = 10;

  /** The pause between two requests for changes, during which changes of a key are merged. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The address that the import prefers, because the others may be different servers. */
  private static final String SOURCE_ADDRESS = "source-address";

  private final ImportJob job;
  private final ImportState state;
  private List<String> unsupportedCommands = List.of();
  private UUID connectionId = UUID.randomUUID();
  private long repairedKeys;
  private int interruptedPasses;

  public RedisImporter(ImportJob job) {
    this.job = job;
    List<String> targets = job.target().config().get().addresses();
    state = job.open(job.source().toString(), String.join(",", targets));
  }

  public ImportReport run() {
    Guards guards = connected(this::begin);
    ImportReport report = null;
    try {
      while (report == null) {
        report =
            job.retrying(() -> connected((source, target) -> attempt(source, target, guards)))
                .orElse(null);
      }
    } catch (OutOfMemoryError _) {
      throw KeyPass.outOfMemory("the keys of the source");
    }
    report.count("keys_written_or_deleted", repairedKeys);
    if (!unsupportedCommands.isEmpty()) {
      report.put("unsupported_commands", unsupportedCommands);
    }
    return report;
  }

  private <T> T connected(BiFunction<SourceNodes, TargetCache, T> work) {
    List<String> addresses =
        Stream.concat(
                state.get(SOURCE_ADDRESS).stream(), job.source().config().addresses().stream())
            .distinct()
            .toList();
    try (var source = new SourceNodes(addresses, job.source())) {
      source.connect();
      return new CacheConnection(job.target().config().get(), job.target().database().orElse(0))
          .execute(connection ->
              work.apply(source, new TargetCache(new Server("the target", connection))));
    }
  }

  /** Makes all checks that precede the first write. */
  private Guards begin(SourceNodes source, TargetCache target) {
    Server server = target.server();
    Compatibility.checkServer(server);
    if (Compatibility.isSameServer(source, server)) {
      throw job.sameServer();
    }
    Compatibility.checkDatabases(job, source, server);
    if (job.follows()) {
      try (var trial = new ChangedKeys(ChangedKeys.MAX_BYTES)) {
        trial.subscribe(source);
      }
    }
    Map<String, Long> unsupported = Compatibility.unsupportedCommands(source, server);
    if (!unsupported.isEmpty()) {
      job.progress().note("warning: the source has run commands that the target does not support:");
      unsupported.forEach((command, calls) ->
          job.progress().note("  " + command + " (" + calls + (calls == 1 ? " call)" : " calls)")));
    }
    Compatibility.warnings(source, server).forEach(text -> job.progress().note("warning: " + text));
    source.keyCounts().keySet().forEach(target::select);
    unsupportedCommands = List.copyOf(unsupported.keySet());
    long sourceItems = source.primaries().stream().mapToLong(RedisImporter::items).sum();
    long targetItems = items(server);
    var history = new RedisHistory(source, connectionId);
    var guards =
        new Guards(
            SourceGuard.start(job, state, history, sourceItems, targetItems),
            history,
            new OwnedData(job, state),
            new OtherWriters(job.target(), state, job.overwrites()));
    state.put(Map.of(SOURCE_ADDRESS, source.seed()));
    job.begin(state, targetItems == 0, guards.otherWriters()::obstacle);
    guards.owned().begin(state, Guards.inventory(server));
    guards.otherWriters().record();
    return guards;
  }

  private static long items(Server server) {
    return server.keyCount() + FunctionLibraries.of(server).size();
  }

  /**
   * Runs the import from its first pass to the comparison. Returns nothing if a transient failure
   * occurs after some progress, because that failure starts a new outage with its own retries.
   */
  private Optional<ImportReport> attempt(SourceNodes source, TargetCache target, Guards guards) {
    ChangedKeys changes = new ChangedKeys(ChangedKeys.MAX_BYTES);
    var synchronizer =
        new Synchronizer(
            job,
            new Session(
                source, target, changes, guards.with(new RedisHistory(source, connectionId))));
    try (changes) {
      if (job.follows()) {
        changes.subscribe(source);
      }
      synchronizer.catchUp();
      if (job.follows()) {
        follow(synchronizer);
      }
      return Optional.of(synchronizer.compare());
    } catch (TrimaranException e) {
      boolean hasProgressed = synchronizer.hasCompletedPass() || synchronizer.repairedKeys() > 0;
      if (!e.isTransient() || !hasProgressed || ++interruptedPasses > MAX_INTERRUPTED_PASSES) {
        throw e;
      }
      job.progress().note("reconnecting and checking all keys again: " + e.message());
      return Optional.empty();
    } finally {
      connectionId = UUID.randomUUID();
      repairedKeys += synchronizer.repairedKeys();
    }
  }

  private void follow(Synchronizer synchronizer) {
    while (!job.awaitCutover(POLL_INTERVAL)) {
      synchronizer.catchUp();
      interruptedPasses = 0;
      long total = repairedKeys + synchronizer.repairedKeys();
      job.progress().status("following changes: " + total + " keys written or deleted");
    }
    synchronizer.cutOver();
  }
}
