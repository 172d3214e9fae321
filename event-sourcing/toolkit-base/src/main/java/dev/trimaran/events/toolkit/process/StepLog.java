package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Stores the steps of one process definition. Each process has its own stream, such as {@code
 * process:transfer-7}.
 */
final class StepLog {

  private static final JsonEvents JSON =
      JsonEvents.of(ProcessStep.class)
          .tagged(ProcessStep.class, step -> List.of("process:" + step.definition()));

  private final EventLog log;
  private final String definition;

  StepLog(EventLog log, String definition) {
    this.log = log;
    this.definition = definition;
  }

  /** Returns the event context of a step and its commands. */
  static EventContext contextOf(RecordedEvent event) {
    return JSON.contextOf(event);
  }

  /** Returns the context for the events that a step causes. */
  static EventContext causedBy(RecordedEvent event) {
    return JSON.contextOf(event).causedBy(event.id());
  }

  private String streamOf(String process) {
    return "process:" + definition + "-" + process;
  }

  /**
   * Reads the steps of a process, starting at a revision.
   *
   * @return the last revision, as defined by {@link Page#last}
   */
  long read(String process, long from, BiConsumer<ProcessStep, RecordedEvent> to) {
    return read(Read.stream(streamOf(process)), from, to);
  }

  /** Reads the steps of all processes, starting at a position. */
  void readAll(long from, BiConsumer<ProcessStep, RecordedEvent> to) {
    var steps = new EventQuery.Item(List.of("ProcessStep"), List.of("process:" + definition));
    read(Read.matching(new EventQuery(List.of(steps))), from, to);
  }

  private long read(Read what, long from, BiConsumer<ProcessStep, RecordedEvent> to) {
    Page page;
    long next = from;
    do {
      page = log.read(what.upToDate().from(next));
      for (RecordedEvent event : page.events()) {
        JSON.read(event).forEach(step -> to.accept((ProcessStep) step, event));
      }
      next = page.next();
    } while (!page.end());
    return page.last();
  }

  /**
   * Writes a step, unless another worker has written one first. The next read reveals the outcome.
   *
   * @param last the revision that the step is based on, as defined by {@link Page#last}
   */
  void write(ProcessStep step, long last, EventContext context) {
    var expected = last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last);
    var event = JSON.write(DerivedIds.id(step.input(), step.process()), step, context);
    log.append(Append.to(streamOf(step.process()), expected, List.of(event)));
  }
}
