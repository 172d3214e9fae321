package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.limits.ErasureTag;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.FinishedSteps;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineErasure;
import dev.trimaran.events.toolkit.process.steps.ProcessStep;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.process.steps.StepLog.RecordedStep;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One request of an operator to erase the steps of processes. For each process, it appends an end
 * marker, truncates the stream before the marker, and requests a retry if the process is stuck.
 *
 * <p>The marker and a worker's steps are conditional appends, so no decision follows the marker.
 * The marker precedes the truncation, so a crash never leaves a process that could begin again.
 */
final class StepErasure {
  private static final int MAX_ATTEMPTS = 100;
  private static final int MAX_LISTED = 1_000;

  private final WorkerLog streams;
  private final EventLog log;
  private final StepLog steps;
  private final boolean force;

  /** Read once: an outdated checkpoint can only make a finished command look unfinished. */
  private final FinishedSteps finished;

  private final Map<String, StoredBacklog> stuck = new HashMap<>();
  private final Set<String> unfinished = new LinkedHashSet<>();
  private final List<String> dropped = new ArrayList<>();
  private long erased;

  /** Whether a checkpoint or a step shows that the process manager's name is not mistyped. */
  private boolean exists;

  /** The checkpoint is null if the worker has been deleted, which leaves its steps in the log. */
  StepErasure(WorkerLog streams, @Nullable ProcessProgress checkpoint, boolean force) {
    this.streams = streams;
    this.log = streams.log();
    this.steps = new StepLog(log, streams.name());
    this.force = force;
    this.finished = FinishedSteps.of(streams, checkpoint);
    if (checkpoint != null) {
      exists = true;
      WorkerLog.backlogs(checkpoint, WorkerLog.State.EMPTY)
          .forEach(each -> stuck.put(each.key(), each));
    }
  }

  static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException(
        "only process managers have steps to erase: use WorkerAdmin.processes");
  }

  ErasedProcesses eraseOne(String process) {
    String label = "process " + process + " of " + streams.name();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      StepHistory history = read(process);
      if (history.size() == 0) {
        throw new IllegalArgumentException(
            label
                + " has no steps: check the name and the ID. If you have deleted its stream,"
                + " a scavenge removes its data");
      }
      if (!force && !hasEnded(history)) {
        throw new IllegalStateException(
            label
                + " is still running: wait until it has ended, or force the erasure (--force),"
                + " which ends it");
      }
      if (!force && finished.hasUnfinished(history)) {
        throw new IllegalStateException(
            label
                + " has ended, but may have unfinished commands "
                + openCommands(history)
                + ": let the worker finish them, or force the erasure (--force), which drops them");
      }
      boolean isDone = tryErase(history);
      if (isDone) {
        new DeadlineErasure(streams, process::equals).run();
        return result();
      }
    }
    throw new ConflictException(label, MAX_ATTEMPTS);
  }

  ErasedProcesses eraseEnded() {
    long end = streams.end();
    steps.readAll(
        0,
        (step, event) -> {
          exists = true;
          if (event.position() < end
              && (Shredded.is(event) || step.entries().contains(new ProcessStep.Entry.Ended()))) {
            eraseIfEnded(step.process());
          }
        });
    if (!exists) {
      throw new IllegalArgumentException(
          "the log has no process manager named " + streams.name() + ": check the name");
    }
    // A set of the ended processes would take unbounded memory.
    new DeadlineErasure(streams, process -> true).run();
    return result();
  }

  /** A query also returns the steps of a deleted stream, whose process may have begun again. */
  private void eraseIfEnded(String process) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      StepHistory history = read(process);
      if (history.size() == 0 || !hasEnded(history)) {
        return;
      }
      if (!force && finished.hasUnfinished(history)) {
        if (unfinished.size() < MAX_LISTED) {
          unfinished.add(process);
        }
        return;
      }
      boolean isDone = tryErase(history);
      if (isDone) {
        return;
      }
    }
    throw new ConflictException("process " + process + " of " + streams.name(), MAX_ATTEMPTS);
  }

  private StepHistory read(String process) {
    var history = new StepHistory(steps, process, UnaryOperator.identity());
    history.catchUp();
    return history;
  }

  /** A process with an erased step never decides again, even if no worker has noticed that yet. */
  private static boolean hasEnded(StepHistory history) {
    return history.isEnded() || history.isErased();
  }

  /** Returns false if the stream has changed since it was read. */
  private boolean tryErase(StepHistory history) {
    String process = history.process();
    if (!history.stepsFrom(0).iterator().next().step().isEndMarker()) {
      List<String> open = openCommands(history);
      history.deadlines().all().forEach(deadline -> open.add("deadline " + deadline.name()));
      boolean isWritten = history.write(endMarker(process));
      if (!isWritten) {
        return false;
      }
      String stream = steps.streamOf(process);
      long marker = history.endMarkerRevision();
      log.truncate(stream, marker);
      erased++;
      open.stream()
          .limit(MAX_LISTED - dropped.size())
          .forEach(each -> dropped.add(each + " of process " + process));
    }
    unfinished.remove(process);
    StoredBacklog backlog = stuck.remove(process);
    if (backlog != null) {
      StoredWorker.read(streams).ifPresent(stored -> stored.request(List.of(backlog), false));
    }
    return true;
  }

  private ProposedEvent endMarker(String process) {
    ProposedEvent plain =
        StepLog.encode(ProcessStep.endMarker(streams.name(), process), EventContext.NONE, null);
    List<String> tags = new ArrayList<>(plain.tags());
    tags.add(ErasureTag.NAME);
    return new ProposedEvent(
        plain.id(), plain.type(), plain.contentType(), plain.data(), plain.metadata(), tags);
  }

  private List<String> openCommands(StepHistory history) {
    List<String> open = new ArrayList<>();
    for (RecordedStep recorded : history.stepsFrom(finished.before(history))) {
      ProcessStep step = recorded.step();
      for (int i = 0; i < step.entries().size(); i++) {
        if (step.entries().get(i) instanceof ProcessStep.Entry.Sent(String stream, var command)
            && !history.isFinished(recorded)
            && !history.hasOutcome(step.commandId(i, 0))) {
          open.add("command " + command.type() + " to " + stream);
        }
      }
    }
    return open;
  }

  private ErasedProcesses result() {
    return new ErasedProcesses(erased, List.copyOf(unfinished), dropped);
  }
}
