package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.PersonalData;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The dependencies of a running projection: log, database and options. */
record ProjectionContext(
    EventLog log,
    EventSerializer events,
    Database database,
    ProjectionRegistry registry,
    Options options,
    ProjectionReporter reporter,
    Map<String, Set<String>> abandonedKeys) {

  /** Creates a context without listeners. */
  ProjectionContext(
      EventLog log,
      EventSerializer events,
      Database database,
      ProjectionRegistry registry,
      Options options) {
    this(
        log,
        events,
        database,
        registry,
        options,
        new ProjectionReporter(),
        new ConcurrentHashMap<>());
  }

  ProjectionContext with(ProjectionReporter other) {
    return new ProjectionContext(log, events, database, registry, options, other, abandonedKeys);
  }

  /**
   * Returns the streams whose calls have timed out and still run. A retry must not overlap them.
   */
  Set<String> abandonedKeys(Projection projection) {
    return abandonedKeys.computeIfAbsent(projection.name(), _ -> ConcurrentHashMap.newKeySet());
  }

  /** Returns a monitor for calls outside a worker. */
  CallMonitor newMonitor(Projection projection) {
    return new CallMonitor(
        WorkerClock.SYSTEM,
        abandonedKeys(projection),
        new PersonalData(log, projection.types(events), declaresSubjects(), WorkerClock.SYSTEM));
  }

  boolean declaresSubjects() {
    return !events.subjectTypes().isEmpty();
  }
}
