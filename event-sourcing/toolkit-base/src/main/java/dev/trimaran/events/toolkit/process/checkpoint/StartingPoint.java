package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.status.WorkerException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Where an event handler or a process manager begins if it has no checkpoint. */
public enum StartingPoint {
  NOW,
  START,

  /**
   * Like {@link #START}, but only without old events. A side effect cannot be taken back, and a
   * worker is also new after a rename.
   */
  UNSTATED;

  private static final Duration MAX_AGE = Duration.ofDays(1);

  /**
   * Returns the position of the first checkpoint.
   *
   * @throws WorkerException if the application must choose a starting point
   */
  long position(WorkerLog streams, List<String> types) {
    if (this == UNSTATED && hasPast(streams.log())) {
      streams
          .firstPage(Reads.ofTypes(types).upToDate().atMost(1))
          .events()
          .forEach(oldest -> requireRecent(streams, oldest));
    }
    return this == NOW ? streams.end() : 0;
  }

  /** A test may advance the clock of a log in memory before it starts its first worker. */
  private static boolean hasPast(EventLog log) {
    return log.isDurable()
        || Stream.of(WorkerLog.Kind.HANDLER, WorkerLog.Kind.PROCESS)
            .flatMap(kind ->
                WorkerLog.names(log, kind).stream().map(name -> new WorkerLog(log, kind, name)))
            .anyMatch(worker -> !worker.lease().events().isEmpty());
  }

  private static void requireRecent(WorkerLog streams, RecordedEvent oldest) {
    Instant limit = oldest.created().plus(MAX_AGE);
    // Only a write reveals the log's clock. A start that fails again finds the previous write.
    if (!lastWriteTime(streams).isAfter(limit)) {
      streams.appendRegistration();
    }
    if (lastWriteTime(streams).isAfter(limit)) {
      throw new WorkerException(
          """
          %s has no checkpoint, so it would act on all past events, beginning with %s of %s in \
          %s. Add .fromNow() to its definition to omit them, or .fromStart() to handle them.%s If \
          you have renamed it, restore its name to continue from its checkpoint\
          """
              .formatted(
                  streams.label(),
                  oldest.type(),
                  oldest.created(),
                  oldest.stream(),
                  streams.kind() == WorkerLog.Kind.HANDLER
                      ? " On @EventHandler, set fromNow = true or fromStart = true."
                      : ""));
    }
  }

  private static Instant lastWriteTime(WorkerLog streams) {
    List<RecordedEvent> last =
        streams.firstPage(Read.matching(EventQuery.ALL).upToDate().backwards().atMost(1)).events();
    return last.isEmpty() ? Instant.MIN : last.getFirst().created();
  }
}
