package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.worker.core.Checkpoint;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Overdue;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.core.Waiting;
import dev.trimaran.events.toolkit.worker.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored lease and checkpoint of a process manager or an event handler. See the module's {@code
 * FORMATS.md}.
 *
 * @param owner the ID of the lease holder, or an empty string if there is none
 * @param position the log position of the next event to read
 * @param deadlinesFrom the log position from which steps must be read to recover all pending
 *     deadlines
 * @param undoneFrom a log position; steps at or after it may contain commands that have not been
 *     executed yet
 * @param stuck the processes that are stuck; a handler has a stream of its own for that
 * @param details null if a release before 0.5.0 wrote the checkpoint
 */
public record ProcessProgress(
    String owner,
    long position,
    long deadlinesFrom,
    long undoneFrom,
    List<StoredStuck> stuck,
    @Nullable Details details) {

  /** The reason of a process that is catching up. */
  public static final String RESUMING = "waits for another retry";

  /**
   * The fields that a checkpoint of release 0.4.0 lacks.
   *
   * @param types see {@link Coverage}, also for {@code missed}
   * @param dueUs see {@link Checkpoint#dueUs}
   * @param nextRequest the revision of the first unread request, or -1 if nothing is stuck
   * @param inputs the ID of each stuck process's failed input
   * @param resuming the processes in {@code stuck} that are catching up
   * @param deployment null unless a holder of release 0.6.0 or later wrote the checkpoint
   * @param overdue null unless such a holder has counted the deadlines
   */
  public record Details(
      List<String> types,
      Map<String, Long> missed,
      long dueUs,
      long nextRequest,
      Map<String, String> inputs,
      List<String> resuming,
      List<HungCall> hung,
      @Nullable Evidence evidence,
      @Nullable Deployment deployment,
      @Nullable Overdue overdue) {

    public Versions versions() {
      return deployment == null ? Versions.UNKNOWN : new Versions(deployment.versions());
    }

    /**
     * Returns the waiting events. For a definition with other types, they count as missed instead.
     */
    public @Nullable Waiting waiting(List<String> followed) {
      return deployment != null && followed.equals(types) ? deployment.waiting() : null;
    }

    /** Returns the stored coverage, apart from the events that {@link #waiting} returns. */
    public Coverage coverage(long position, List<String> followed) {
      var stored =
          new Coverage(
              position, types, missed, deployment == null ? Map.of() : deployment.scopesByType());
      return waiting(followed) == null ? stored : stored.advance(position);
    }

    public Details withMissed(Map<String, Long> other) {
      return new Details(
          types, other, dueUs, nextRequest, inputs, resuming, hung, evidence, deployment, overdue);
    }

    /** Returns the details of a checkpoint that no instance of this release has loaded yet. */
    public static Details of(List<String> types, Map<String, Long> missed) {
      return new Details(types, missed, 0, -1, Map.of(), List.of(), List.of(), null, null, null);
    }
  }

  /**
   * The basis of the checkpoint. The log can lose it between its verification and the write.
   *
   * @param lastWrite the newest step or command
   * @param fallback the previous checkpoint's position, from which it is safe to continue then
   * @param missed the previous checkpoint's missed types
   * @param resumed the previous position of each stuck process that has advanced since
   */
  public record Evidence(
      @Nullable History history,
      OwnWrites.@Nullable Write lastWrite,
      long fallback,
      Map<String, Long> missed,
      Map<String, Long> resumed) {}

  /** Returns the position of the first step that a new holder needs, except in stuck processes. */
  public long stepsFrom() {
    return Math.min(deadlinesFrom, undoneFrom);
  }

  /** See {@link Deployment#settled}. */
  public Map<String, Long> settled() {
    Deployment deployment = details == null ? null : details.deployment();
    return deployment == null ? Map.of() : deployment.settled();
  }

  /** Returns the evidence of the next checkpoint, which lets it fall back to this one. */
  public Evidence evidenceForNext(
      List<StoredBacklog> nextBacklogs,
      @Nullable History history,
      OwnWrites.@Nullable Write lastWrite) {
    Map<String, Long> resumed = new TreeMap<>();
    stuck.forEach(each -> resumed.put(each.key(), each.position()));
    nextBacklogs.forEach(each ->
        resumed.computeIfPresent(each.key(), (key, from) -> from < each.position() ? from : null));
    return new Evidence(
        history, lastWrite, position, Objects.requireNonNull(details).missed(), resumed);
  }

  /** Undoes all progress since the previous checkpoint, including that behind its position. */
  public ProcessProgress fallBack() {
    Details stored = Objects.requireNonNull(details);
    Evidence evidence = Objects.requireNonNull(stored.evidence());
    long safe = evidence.fallback();
    Map<String, Long> missed = new TreeMap<>(stored.missed());
    evidence.missed().forEach((type, from) -> missed.merge(type, from, Math::min));
    missed.replaceAll((type, from) -> Math.min(from, safe));

    Map<String, Long> resumed = evidence.resumed();
    List<StoredStuck> backlogs = new ArrayList<>(stuck);
    backlogs.removeIf(each -> resumed.containsKey(each.key()));
    resumed.forEach((key, from) -> backlogs.add(new StoredStuck(key, from, RESUMING)));
    backlogs.removeIf(each -> each.position() >= safe);
    Map<String, String> inputs = new TreeMap<>(stored.inputs());
    inputs.keySet().removeAll(resumed.keySet());
    List<String> resuming =
        Stream.concat(stored.resuming().stream(), resumed.keySet().stream()).distinct().toList();
    Deployment deployment =
        stored.deployment() == null ? null : stored.deployment().fallBack(safe, resumed.keySet());
    var earlier =
        new Details(
            stored.types(), missed, 0, -1, inputs, resuming, List.of(), null, deployment, null);
    return new ProcessProgress(owner, safe, 0, safe, backlogs, earlier);
  }

  /** Returns a free lease with a checkpoint that starts at a position. */
  public static ProcessProgress at(long position, List<String> types) {
    return new ProcessProgress(
        "", position, position, position, List.of(), Details.of(types, Map.of()));
  }

  public ProcessProgress with(String newOwner, Details newDetails) {
    return new ProcessProgress(newOwner, position, deadlinesFrom, undoneFrom, stuck, newDetails);
  }
}
