package dev.trimaran.events.toolkit.process.steps;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the steps of all processes of one {@code ProcessDefinition}. A <em>process</em> is one
 * instance of a process manager. A <em>step</em> is an event that records which actions a process
 * chose in response to one {@code Input}. Each process has its own stream, such as {@code
 * process:transfer-7} for process 7 of the definition {@code transfer}.
 */
public final class StepLog {

  /**
   * A step that is stored in the log.
   *
   * @param step only the {@linkplain ProcessStep#outline outline} if the step is erased
   * @param context the correlation and causation IDs for the events that the step's commands
   *     produce
   */
  public record RecordedStep(
      ProcessStep step,
      long position,
      UUID eventId,
      EventContext context,
      Metadata metadata,
      boolean isErased) {}

  /**
   * Records the results of commands that no step or event shows.
   *
   * @param finished the IDs of commands, and the inputs of steps whose commands are all finished
   * @param rejected the reason for each rejection that the process has failed to handle
   * @param after a write without which this record is void, because a failover can lose the
   *     commands' events just before the record is written
   * @param unfinished the position of the step in which the process got stuck, if another chain
   *     follows that step. A log without a guard can store a chain after losing an earlier command
   */
  public record Outcome(
      List<UUID> finished,
      Map<UUID, String> rejected,
      OwnWrites.@Nullable Write after,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long unfinished) {
    static final Outcome NONE = new Outcome(List.of(), Map.of(), null, null);

    public static Outcome of(UUID command) {
      return new Outcome(List.of(command), Map.of(), null, null);
    }
  }

  private static final String STEP = "ProcessStep";
  private static final String OUTCOME = "outcome";

  /** An outcome is stored as a field of an empty step with this input. */
  private static final UUID OUTCOME_INPUT = new UUID(0, 0);

  /** The metadata field with the part of a step that survives an erasure. */
  private static final String OUTLINE = "outline";

  private static final JsonEvents JSON =
      ValueMapper.ownRecords(ProcessStep.class)
          .tagged(ProcessStep.class, step -> List.of("process:" + step.definition()));

  private final EventLog log;
  private final String definition;

  /** The IDs of the steps that this object has tried to write, until they are checked. */
  private final Set<UUID> attempted = ConcurrentHashMap.newKeySet();

  /** A lease holder passes a {@link FencedLog}. Readers and operators need no lease. */
  public StepLog(EventLog log, String definition) {
    this.log = log;
    this.definition = definition;
  }

  /**
   * Returns the context (correlation id, causation id and trace) that is stored with a step. The
   * step's commands are executed in the same context.
   */
  public static EventContext contextOf(RecordedEvent event) {
    return JSON.contextOf(event);
  }

  /**
   * Returns a context that names the given step as the cause of new events. If the step sets a
   * deadline, the expiry of that deadline is handled in this context.
   */
  static EventContext causedBy(RecordedEvent event) {
    return JSON.contextOf(event).causedBy(event.id());
  }

  public EventLog log() {
    return log;
  }

  public String streamOf(String process) {
    return "process:" + definition + "-" + process;
  }

  /** Returns an event's step or outline, or null if it is no step or a scavenge has emptied it. */
  public static @Nullable ProcessStep stepOf(RecordedEvent event) {
    if (Shredded.is(event)) {
      JsonNode outline = JSON.mapper().readTree(event.event().metadata()).path(OUTLINE);
      return outline.isString()
          ? JSON.mapper().readValue(outline.stringValue(), ProcessStep.class)
          : null;
    }
    List<Object> values = JSON.read(event);
    return !values.isEmpty()
            && values.getFirst() instanceof ProcessStep step
            && !step.input().equals(OUTCOME_INPUT)
        ? step
        : null;
  }

  /** Returns the outcome in an event that is no step, unless that outcome is void. */
  Outcome outcomeOf(RecordedEvent event) {
    if (!event.type().equals(STEP) || Shredded.is(event)) {
      return Outcome.NONE;
    }
    JsonNode stored = JSON.mapper().readTree(event.event().data()).path(OUTCOME);
    Outcome outcome =
        stored.isObject() ? JSON.mapper().treeToValue(stored, Outcome.class) : Outcome.NONE;
    return outcome.after() != null && OwnWrites.isReplaced(log, outcome.after())
        ? Outcome.NONE
        : outcome;
  }

  /**
   * Passes each event of one process to the consumer, starting at the stream revision {@code from}.
   *
   * @return the last revision of the process's stream, as defined by {@link Page#last}
   */
  long read(String process, long from, Consumer<RecordedEvent> consumer) {
    return read(Read.stream(streamOf(process)), from, consumer);
  }

  /**
   * Passes the steps of all processes to the consumer, starting at the log position {@code from}.
   */
  public void readAll(long from, BiConsumer<ProcessStep, RecordedEvent> consumer) {
    read(
        allSteps(),
        from,
        event -> {
          ProcessStep step = stepOf(event);
          if (step != null) {
            consumer.accept(step, event);
          }
        });
  }

  /**
   * Returns whether another writer has stored a step with commands in a range of positions. A range
   * can be checked only once.
   */
  public boolean hasForeignStep(long from, long before) {
    Set<UUID> own = new HashSet<>();
    for (long next = from; next < before; ) {
      Page page = page(next, (int) Math.min(before - next, Read.MAX_EVENTS));
      for (RecordedEvent event : page.events()) {
        if (event.position() >= before) {
          break;
        } else if (attempted.contains(event.id())) {
          own.add(event.id());
        } else if (stepOf(event) instanceof ProcessStep step && step.hasCommands()) {
          return true;
        }
      }
      next = page.end() ? before : page.next();
    }
    attempted.removeAll(own);
    return false;
  }

  /** Returns one page of the steps of all processes. */
  public Page page(long from, int maxSteps) {
    return log.read(allSteps().upToDate().from(from).atMost(maxSteps));
  }

  private Read allSteps() {
    var steps = new EventQuery.Item(List.of(STEP), List.of("process:" + definition));
    return Read.matching(new EventQuery(List.of(steps)));
  }

  private long read(Read request, long from, Consumer<RecordedEvent> consumer) {
    Page page;
    long next = from;
    do {
      page = log.read(request.upToDate().from(next));
      page.events().forEach(consumer);
      next = page.next();
    } while (!page.end());
    return page.last();
  }

  /** An outcome has no tag, because {@link #readAll} does not need it. */
  public ProposedEvent encode(String process, Outcome outcome) {
    ProposedEvent empty =
        JSON.write(
            UUID.randomUUID(),
            ProcessStep.empty(definition, process, OUTCOME_INPUT),
            EventContext.NONE);
    ObjectNode data = ((ObjectNode) JSON.mapper().readTree(empty.data())).putPOJO(OUTCOME, outcome);
    return new ProposedEvent(
        empty.id(),
        STEP,
        empty.contentType(),
        JSON.mapper().writeValueAsBytes(data),
        empty.metadata(),
        List.of());
  }

  public static ProposedEvent encode(
      ProcessStep step, EventContext context, @Nullable SubjectSource data) {
    // A process whose stream was deleted begins again, and may need another end marker.
    UUID id = step.isEndMarker() ? UUID.randomUUID() : DerivedIds.id(step.input(), step.process());
    ProposedEvent event = JSON.write(id, step, context);
    if (data == null) {
      return event;
    }
    // The outline is a string, because a log may rewrite the metadata, and PostgreSQL rejects NUL.
    ObjectNode metadata =
        ((ObjectNode) JSON.mapper().readTree(event.metadata()))
            .put(SubjectMetadata.SUBJECT, data.subject())
            .put(OUTLINE, JSON.mapper().writeValueAsString(step.outline()));
    return new ProposedEvent(
        id,
        STEP,
        event.contentType(),
        event.data(),
        SubjectMetadata.derived(JSON.mapper().writeValueAsBytes(metadata), data.position()),
        event.tags());
  }

  /**
   * Appends an event to a process's stream, and returns it without its timestamp. Returns null if
   * the stream has changed since it was read.
   *
   * @param last the stream's last revision when it was read, as defined by {@link Page#last}
   * @throws LostSteps if another holder has taken the lease
   */
  @Nullable RecordedEvent write(String process, long last, ProposedEvent event) {
    var expected = last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last);
    String stream = streamOf(process);
    if (!event.tags().isEmpty()) { // A step, not an outcome.
      attempted.add(event.id());
    }
    AppendResult result = log.append(Append.to(stream, expected, List.of(event)));
    // A repeated append has the ID of the stored step, but possibly another decision.
    return result instanceof AppendResult.Written written && !written.repeated()
        ? new RecordedEvent(
            written.position(), stream, written.revisions().getFirst(), Instant.EPOCH, event)
        : null;
  }
}
