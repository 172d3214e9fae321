package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.util.Locale;

/** The dependencies of a running projection: log, database and options. */
record ProjectionContext(
    EventLog log,
    EventSerializer events,
    Database database,
    ProjectionRegistry registry,
    Options options,
    ProjectionReporter reporter) {

  /** Creates a context without listeners. */
  ProjectionContext(
      EventLog log,
      EventSerializer events,
      Database database,
      ProjectionRegistry registry,
      Options options) {
    this(log, events, database, registry, options, new ProjectionReporter());
  }

  ProjectionContext with(ProjectionReporter other) {
    return new ProjectionContext(log, events, database, registry, options, other);
  }

  /**
   * Checks that the log contains all events that a read model has already processed.
   *
   * @param nextPosition the first position that the read model has not processed
   * @return true if the check passed, or false if the event store is currently unavailable
   * @throws ProjectionException if the log ends before that position, which means that the log was
   *     restored from an older backup or replaced
   */
  boolean verifyLogReaches(String projection, long nextPosition) {
    if (nextPosition == 0) {
      return true;
    }
    Page end;
    try {
      end = log.read(Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate());
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.UNAVAILABLE) {
        throw e;
      }
      return false;
    }
    if (nextPosition > end.last() + 1) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "projection %s has handled all events before position %d, but the log ends before %d:"
                  + " reset the projection, because the log was restored from a backup or replaced",
              projection,
              nextPosition,
              end.last() + 1));
    }
    return true;
  }
}
