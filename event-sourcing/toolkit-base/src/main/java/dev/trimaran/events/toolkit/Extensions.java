package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.audit.TagAudit;
import dev.trimaran.events.toolkit.decider.CommandListener;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.HandlerGroup;
import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.JobListener;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state that a derived {@link EventStore} inherits, other than its policies. */
record Extensions(
    Listeners listeners,
    EventSerializer writer,
    @Nullable HandlerGroup handlers,
    TagAudit tags,
    Erasure erasure,
    InstantSource clock) {

  /** No list has a listener twice. */
  record Listeners(
      List<ProcessListener> processes,
      List<HandlerListener> handlers,
      List<JobListener> jobs,
      List<CommandListener> commands) {

    static final Listeners NONE = new Listeners(List.of(), List.of(), List.of(), List.of());

    Listeners plusProcesses(ProcessListener added) {
      return new Listeners(plus(processes, added), handlers, jobs, commands);
    }

    Listeners plusHandlers(HandlerListener added) {
      return new Listeners(processes, plus(handlers, added), jobs, commands);
    }

    Listeners plusJobs(JobListener added) {
      return new Listeners(processes, handlers, plus(jobs, added), commands);
    }

    Listeners plusCommands(CommandListener added) {
      return new Listeners(processes, handlers, jobs, plus(commands, added));
    }

    private static <L> List<L> plus(List<L> known, L added) {
      return Stream.concat(known.stream(), Stream.of(added)).distinct().toList();
    }
  }

  static Extensions of(EventLog log, EventSerializer events) {
    return new Extensions(
        Listeners.NONE,
        events,
        new HandlerGroup(log, events),
        new TagAudit(log, events, System::nanoTime),
        new Erasure(events),
        InstantSource.system());
  }

  Extensions withListeners(Listeners others) {
    return new Extensions(others, writer, handlers, tags, erasure, clock);
  }

  Extensions withWriter(EventSerializer other) {
    return new Extensions(listeners, other, handlers, tags, erasure, clock);
  }

  Extensions withClock(InstantSource other) {
    return new Extensions(listeners, writer, handlers, tags, erasure, other);
  }

  Extensions withoutWorkers() {
    return new Extensions(
        new Listeners(List.of(), List.of(), List.of(), listeners.commands),
        writer,
        null,
        tags,
        erasure,
        clock);
  }

  /** Returns the group in which a worker starts, given the worker's kind and name. */
  HandlerGroup groupFor(String worker) {
    if (handlers == null) {
      throw new IllegalStateException(
          "cannot run "
              + worker
              + " on a store from withLog, whose log may end with a transaction: use the original store");
    }
    return handlers;
  }
}
