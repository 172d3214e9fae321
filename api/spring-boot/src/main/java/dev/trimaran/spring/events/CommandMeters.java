package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.decider.CommandListener;
import dev.trimaran.events.toolkit.decider.CommandReport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.util.ClassUtils;

/** The Micrometer meters of commands, by their class. */
final class CommandMeters implements CommandListener {

  private record Meters(
      Map<CommandReport.Outcome, Timer> durations,
      Counter conflicts,
      DistributionSummary replayed) {}

  private final MeterRegistry registry;
  private final Map<Class<?>, Meters> meters = new ConcurrentHashMap<>();

  CommandMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public void handled(CommandReport report) {
    Meters own = meters.computeIfAbsent(report.type(), this::register);
    Objects.requireNonNull(own.durations.get(report.outcome())).record(report.duration());
    own.conflicts.increment(report.conflicts());
    own.replayed.record((double) report.replayedEvents());
  }

  /** An alert on an increase misses the first failure unless every outcome starts at zero. */
  private Meters register(Class<?> type) {
    Tags tags = Tags.of("command", ClassUtils.getShortName(type));
    Map<CommandReport.Outcome, Timer> durations = new EnumMap<>(CommandReport.Outcome.class);
    for (CommandReport.Outcome outcome : CommandReport.Outcome.values()) {
      durations.put(
          outcome,
          Timer.builder("trimaran.command")
              .description("Duration of commands, with all their attempts")
              .tags(tags)
              .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
    return new Meters(
        durations,
        Counter.builder("trimaran.command.conflicts")
            .description("Number of appends that failed because another writer was first")
            .tags(tags)
            .register(registry),
        DistributionSummary.builder("trimaran.command.replayed")
            .description("Number of events that a command read to build its state")
            .tags(tags)
            .register(registry));
  }
}
