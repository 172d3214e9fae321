package dev.trimaran.cli.projection;

import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.cli.stream.PostgresOption;
import dev.trimaran.events.toolkit.log.EventLog;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** Selects the log that holds the workers' checkpoints: a Trimaran store, or PostgreSQL. */
final class LogOptions {

  @Mixin private final EventOptions store = new EventOptions();

  @Mixin private final PostgresOption postgres = new PostgresOption();

  <T> T call(Function<EventLog, T> work) {
    if (postgres.isSet()) {
      return postgres.call(work);
    }
    return DatabaseOptions.translateErrors(() -> {
      try (EventLog log = store.connect().log()) {
        return work.apply(log);
      }
    });
  }
}
