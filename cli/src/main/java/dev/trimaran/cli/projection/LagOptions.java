package dev.trimaran.cli.projection;

import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.cli.stream.PostgresOption;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.status.Lag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Selects the log against which projections are measured, because their database lacks it. */
final class LagOptions {
  @Spec(Spec.Target.MIXEE)
  @Nullable CommandSpec command;

  @Mixin private final EventOptions store = new EventOptions();

  @Option(
      names = "--lag",
      description =
          "Connect to the event store, and show how many events wait and how long the oldest has waited.")
  boolean lag;

  @Option(
      names = "--log-db",
      paramLabel = "URL",
      description =
          "Like --lag, but for an event log in PostgreSQL:"
              + " postgresql://USER@HOST:PORT/DATABASE?schema=NAME.")
  @Nullable String url;

  boolean isSet() {
    return lag || url != null;
  }

  /** Returns the lags that are requested and known, by the projection's name. */
  Map<String, Lag> measure(DatabaseOptions database, List<ProjectionState> states) {
    if (!isSet()) {
      return Map.of();
    }
    return DatabaseOptions.translateErrors(() -> {
      if (url != null) {
        return PostgresOption.of(Objects.requireNonNull(command), "--log-db", url)
            .call(log -> lags(Projector.admin(database.source(), log), states));
      }
      try (EventLog log = store.connect().log()) {
        return lags(Projector.admin(database.source(), log), states);
      }
    });
  }

  private static Map<String, Lag> lags(WorkerAdmin admin, List<ProjectionState> states) {
    Map<String, Lag> lags = new HashMap<>();
    for (ProjectionState state : states) {
      WorkerOutput.found(() -> admin.lag(state.name()), "")
          .ifPresent(known -> lags.put(state.name(), known));
    }
    return lags;
  }
}
