package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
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
 * Stores the steps of all processes of one {@link ProcessDefinition}. A <em>process</em> is one
 * instance of a process manager. A <em>step</em> is an event that records which actions a process
 * chose in response to one {@link Input}. Each process has its own stream, such as {@code
 * process:transfer-7} for process 7 of the definition {@code transfer}.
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

  /**
   * Returns the context (correlation id, causation id and trace) that is stored with a step. The
   * step's commands are executed in the same context.
   */
  static EventContext contextOf(RecordedEvent event) {
    return JSON.contextOf(event);
  }

  /**
   * Returns a context that names the given step as the cause of new events. If the step sets a
   * deadline, the expiry of that deadline is handled in this context.
   */
  static EventContext causedBy(RecordedEvent event) {
    return JSON.contextOf(event).causedBy(event.id());
  }

  private String streamOf(String process) {
    return "process:" + definition + "-" + process;
  }

  /**
   * Passes each step of one process to the consumer, starting at the stream revision {@code from}.
   *
   * @return the last revision of the process's stream, as defined by {@link Page#last}
   */
  long read(String process, long from, BiConsumer<ProcessStep, RecordedEvent> consumer) {
    return read(Read.stream(streamOf(process)), from, consumer);
  }

  /**
   * Passes the steps of all processes to the consumer, starting at the log position {@code from}.
   */
  void readAll(long from, BiConsumer<ProcessStep, RecordedEvent> consumer) {
    var steps = new EventQuery.Item(List.of("ProcessStep"), List.of("process:" + definition));
    read(Read.matching(new EventQuery(List.of(steps))), from, consumer);
  }

  private long read(Read request, long from, BiConsumer<ProcessStep, RecordedEvent> consumer) {
    Page page;
    long next = from;
    do {
      page = log.read(request.upToDate().from(next));
      for (RecordedEvent event : page.events()) {
        JSON.read(event).forEach(step -> consumer.accept((ProcessStep) step, event));
      }
      next = page.next();
    } while (!page.end());
    return page.last();
  }

  /**
   * Appends a step to its process's stream, unless another worker has appended a step since the
   * stream was read. The consumer receives the step as a read would return it, unless it was not
   * written.
   *
   * @param last the stream's last revision when it was read, as defined by {@link Page#last}
   */
  void write(
      ProcessStep step,
      long last,
      EventContext context,
      BiConsumer<ProcessStep, RecordedEvent> consumer) {
    var expected = last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last);
    var event = JSON.write(DerivedIds.id(step.input(), step.process()), step, context);
    String stream = streamOf(step.process());
    // A repeated append has the ID of the stored step, but possibly another decision.
    if (log.append(Append.to(stream, expected, List.of(event)))
            instanceof AppendResult.Written written
        && !written.repeated()) {
      var recorded =
          new RecordedEvent(
              written.position(), stream, written.revisions().getFirst(), step.at(), event);
      consumer.accept((ProcessStep) JSON.read(recorded).getFirst(), recorded);
    }
  }
}
