package dev.trimaran.events.toolkit.process.steps;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.steps.StepLog.RecordedStep;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stream of one process, as far as it can be understood without the application's code. The
 * steps form <em>chains</em>: a step for an event or a deadline, followed by the steps for the
 * rejections that it has caused. A worker finishes a chain before it begins the next.
 */
public final class StepHistory {

  /** The estimated memory overhead of an event in addition to its JSON, in bytes. */
  private static final int EVENT_BYTES = 500;

  /** With more subjects, one read of the stream is cheaper than a read for each subject. */
  private static final int MAX_PROBED_SUBJECTS = 8;

  /** How many parts of a split command are searched for the cause of a rejection. */
  private static final int MAX_PARTS = 32;

  private static final int MAX_SEARCHED_EVENTS = 256;

  private final StepLog log;
  private final String process;
  private final OpenDeadlines deadlines;
  private final Map<UUID, RecordedStep> byInput = new HashMap<>();
  private final NavigableMap<Long, RecordedStep> byPosition = new TreeMap<>();

  /** The position of the first step of each chain. */
  private final NavigableSet<Long> chains = new TreeSet<>();

  /** The IDs of finished commands, and the inputs of finished steps. */
  private final Set<UUID> finished = new HashSet<>();

  /** See {@link StepLog.Outcome#rejected}. */
  private final Map<UUID, String> rejected = new HashMap<>();

  /** The first readable step of each subject. An erasure of the subject includes that step. */
  private final Map<String, SubjectSource> subjects = new HashMap<>();

  /** The stream alone proves that the steps before this position are finished. */
  private long provenBefore;

  /** See {@link StepLog.Outcome#unfinished}. The next chain shows that the step has finished. */
  private long unfinished = Long.MAX_VALUE;

  private @Nullable KnownEvent newest;

  /**
   * Whether the current read has found {@link #newest}, after which it may apply further events.
   */
  private boolean isConfirmed;

  private long last = Page.NONE;
  private long end;
  private long endMarkerRevision = -1;
  private boolean isErased;
  private boolean isLastChainFromEarlierRelease;
  private long bytes;

  public StepHistory(StepLog log, String process, UnaryOperator<String> currentDeadlineName) {
    this.log = log;
    this.process = process;
    this.deadlines = new OpenDeadlines(currentDeadlineName);
  }

  // ---- reading and writing

  /**
   * Reads new steps and erasures. Returns false if the last known event is gone, because the stream
   * was deleted or the log has lost it. This object must then be discarded.
   */
  public boolean catchUp() {
    findErasures();
    isConfirmed = newest == null;
    last = log.read(process, newest == null ? 0 : newest.revision(), this::apply);
    return isConfirmed;
  }

  /** Replaces the steps that have been erased since they were read with their outlines. */
  public void findErasures() {
    if (subjects.size() > MAX_PROBED_SUBJECTS
        || subjects.values().stream().anyMatch(this::isGone)) {
      log.read(
          process,
          0,
          event -> {
            if (Shredded.is(event) && byPosition.containsKey(event.position())) {
              subjects.values().removeIf(first -> first.position() == event.position());
              index(event);
            }
          });
    }
  }

  public boolean isGone(SubjectSource data) {
    return data.isGone(log.log());
  }

  private void apply(RecordedEvent event) {
    if (!isConfirmed) {
      if (KnownEvent.of(event).equals(newest)) {
        isConfirmed = true;
        return;
      }
      // An operator's erasure leaves only an end marker, which supersedes all steps.
      ProcessStep first = StepLog.stepOf(event);
      if (first == null || !first.isEndMarker()) {
        return;
      }
      isConfirmed = true;
    }
    newest = KnownEvent.of(event);
    last = event.revision();
    end = event.position() + 1;
    bytes += event.event().data().length + event.event().metadata().length + EVENT_BYTES;
    ProcessStep step = index(event);
    if (step == null) {
      StepLog.Outcome outcome = log.outcomeOf(event);
      finished.addAll(outcome.finished());
      rejected.putAll(outcome.rejected());
      unfinished = Objects.requireNonNullElse(outcome.unfinished(), unfinished);
      return;
    }
    deadlines.apply(step, event);
    SubjectSource data = SubjectSource.of(event);
    if (data != null) {
      subjects.putIfAbsent(data.subject(), data);
    }
    if (step.isEndMarker()) {
      endMarkerRevision = event.revision();
      provenBefore = event.position();
    } else if (beginsChain(step)) {
      // A new chain proves that the previous chain is finished, unless a failover has lost its
      // commands' events. Only steps of earlier releases rely on that proof: they have no outcomes.
      if (step.isFromEarlierRelease() || isLastChainFromEarlierRelease) {
        provenBefore = event.position();
      }
      chains.add(event.position());
      unfinished = Long.MAX_VALUE;
      isLastChainFromEarlierRelease = step.isFromEarlierRelease();
    }
  }

  private @Nullable ProcessStep index(RecordedEvent event) {
    boolean isShredded = Shredded.is(event);
    if (isShredded) {
      isErased = true;
    }
    ProcessStep step = StepLog.stepOf(event);
    if (step != null) {
      var recorded =
          new RecordedStep(
              step,
              event.position(),
              event.id(),
              StepLog.contextOf(event),
              Metadata.of(event),
              isShredded);
      byInput.put(step.input(), recorded);
      byPosition.put(event.position(), recorded);
    }
    return step;
  }

  private boolean beginsChain(ProcessStep step) {
    if (!step.isFromEarlierRelease()) {
      return step.origin() == ProcessStep.Origin.INPUT;
    }
    // A rejection has the time of its command's step.
    return !step.isMarker()
        && stepsFrom(chainBefore(end)).stream()
            .map(RecordedStep::step)
            .filter(
                earlier -> earlier.at().equals(step.at()) && !earlier.input().equals(step.input()))
            .noneMatch(earlier -> isRejectionOf(earlier, step.input()));
  }

  private static boolean isRejectionOf(ProcessStep step, UUID input) {
    for (int part = 0; part < MAX_PARTS; part++) {
      for (int entry = 0; entry < step.entries().size(); entry++) {
        if (step.entries().get(entry) instanceof ProcessStep.Entry.Sent
            && ProcessStep.rejectionOf(step.commandId(entry, part)).equals(input)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Appends a marker. Returns false if the stream has changed since it was read. */
  public boolean write(ProcessStep marker) {
    return write(StepLog.encode(marker, EventContext.NONE, null));
  }

  /** Appends an outcome. Returns false if the stream has changed since it was read. */
  public boolean write(StepLog.Outcome outcome) {
    return write(log.encode(process, outcome));
  }

  /** Appends an event. Returns false if the stream has changed since it was read. */
  public boolean write(ProposedEvent event) {
    RecordedEvent written = log.write(process, last, event);
    if (written != null) {
      apply(written);
    }
    return written != null;
  }

  // ---- steps

  public String process() {
    return process;
  }

  /** Returns the step recorded for an input, or null if the input is new. */
  public @Nullable RecordedStep stepOf(UUID input) {
    return byInput.get(input);
  }

  /** Returns a view of the steps at or after a position, in order. */
  public Collection<RecordedStep> stepsFrom(long position) {
    return byPosition.tailMap(position).values();
  }

  public @Nullable RecordedStep firstStepFrom(long position) {
    var first = byPosition.ceilingEntry(position);
    return first == null ? null : first.getValue();
  }

  /** Returns the step of the event that has started the process, or null if there is none. */
  public @Nullable RecordedStep firstDecision() {
    return firstStepFrom(chains.isEmpty() ? Long.MAX_VALUE : chains.first());
  }

  /**
   * Returns whether an event of one of the given stored types has started the process. Before
   * 0.9.0, a step has only the ID of its event, which is searched among the events shortly before
   * it.
   */
  public boolean wasStartedBy(List<String> types) {
    RecordedStep first = firstDecision();
    if (first == null) {
      return false;
    }
    if (first.step().startedBy() != null) {
      return types.contains(first.step().startedBy());
    }
    Read earlier = Reads.ofTypes(types).backwards().from(first.position());
    return log.log().read(earlier.atMost(MAX_SEARCHED_EVENTS)).events().stream()
        .map(event -> event.id().toString())
        .anyMatch(first.context().causationId().orElse("")::equals);
  }

  public int size() {
    return byInput.size();
  }

  /** Returns the log position that follows the stream's last event, or 0 if there is none. */
  public long end() {
    return end;
  }

  /** Returns the ID of the stream's last event, which must exist. */
  public UUID lastId() {
    return Objects.requireNonNull(newest).id();
  }

  /** Returns the estimated memory usage in bytes. */
  public long bytes() {
    return bytes;
  }

  public OpenDeadlines deadlines() {
    return deadlines;
  }

  // ---- finished commands

  /** Returns the start of the last chain that begins before a position, or 0. */
  public long chainBefore(long position) {
    return Objects.requireNonNullElse(chains.lower(position), 0L);
  }

  /**
   * Returns the start of the chain to which a failed input belongs, or -1 if it would begin one.
   */
  public long chainOf(UUID input) {
    RecordedStep own = stepOf(input);
    if (own != null && !own.step().isMarker()) {
      return chainBefore(own.position() + 1);
    }
    long chain = chainBefore(end);
    return stepsFrom(chain).stream()
            .map(RecordedStep::step)
            .anyMatch(step ->
                isRejectionOf(step, input) || ProcessStep.skipOf(step.input()).equals(input))
        ? chain
        : -1;
  }

  /** Returns the position of an unfinished step before the last chain, or the largest long. */
  public long unfinished() {
    return unfinished;
  }

  public boolean isLastChainFromEarlierRelease() {
    return isLastChainFromEarlierRelease;
  }

  /** Records in memory that a step's commands have run, in case its input is delivered again. */
  public void markFinished(RecordedStep recorded) {
    finished.add(recorded.step().input());
  }

  /** Returns whether a step is known, without a checkpoint, to have no command left to execute. */
  public boolean isFinished(RecordedStep recorded) {
    ProcessStep step = recorded.step();
    return recorded.position() < provenBefore
        || !step.hasCommands()
        || finished.contains(step.input())
        || stepOf(ProcessStep.skipOf(step.input())) != null;
  }

  /** Returns whether the stream has the outcome of a command. */
  public boolean hasOutcome(UUID command) {
    return finished.contains(command) || stepOf(ProcessStep.rejectionOf(command)) != null;
  }

  /** Returns the stored reason for a rejection that the process has failed to handle, or null. */
  public @Nullable String rejectionReason(UUID command) {
    return rejected.get(command);
  }

  // ---- the end of a process

  /** Returns whether the stream is permanently deleted, so that nothing can be written. */
  public boolean isTombstoned() {
    return last == Page.ENDED;
  }

  public boolean isEnded() {
    return isTombstoned() || deadlines.isEnded();
  }

  /** Returns the revision of the {@linkplain ProcessStep#endMarker end marker}, or -1. */
  public long endMarkerRevision() {
    return endMarkerRevision;
  }

  /** Returns whether any step is erased. */
  public boolean isErased() {
    return isErased;
  }

  /** Returns the first readable step of each subject. */
  public List<SubjectSource> subjects() {
    return List.copyOf(subjects.values());
  }

  /** Returns the oldest known copy of a subject's data, among the steps and the current input. */
  public SubjectSource originOf(String subject, @Nullable SubjectSource input) {
    SubjectSource step = subjects.get(subject);
    if (input != null
        && input.subject().equals(subject)
        && (step == null || input.position() < step.position())) {
      return input;
    }
    return step != null ? step : new SubjectSource(subject, -1);
  }
}
