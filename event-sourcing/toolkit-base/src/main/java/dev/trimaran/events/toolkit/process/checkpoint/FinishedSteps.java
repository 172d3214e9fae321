package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a process manager whose commands are finished, according to its checkpoints. A reset
 * or a deletion discards the checkpoint, so it first stores this record in a stream of its own.
 *
 * @param before the steps before this position are finished, except in the stuck processes
 * @param deliveredBefore the events before this position have reached their processes. A step for a
 *     later event can come from a former holder, which may not have finished it
 */
public record FinishedSteps(long before, long deliveredBefore, Map<String, Failure> stuck) {

  /**
   * The point at which a process is stuck.
   *
   * @param input the failed input, if it is known
   * @param isSettled whether the position is exact: the process has not failed, and no checkpoint
   *     has confirmed its steps from there on
   */
  public record Failure(long position, @Nullable UUID input, boolean isSettled) {}

  private static final JsonEvents JSON =
      ValueMapper.ownRecords(FinishedSteps.class)
          .named(FinishedSteps.class, "TrimaranFinishedSteps");

  public static final FinishedSteps NONE = new FinishedSteps(-1, -1, Map.of());

  private static String stream(WorkerLog streams) {
    return streams.leaseStream() + ":finished";
  }

  /** Returns the record of the last reset or deletion. */
  public static FinishedSteps kept(WorkerLog streams) {
    List<RecordedEvent> events =
        streams.firstPage(Read.stream(stream(streams)).upToDate().backwards().atMost(1)).events();
    return events.isEmpty() ? NONE : (FinishedSteps) JSON.read(events.getFirst()).getFirst();
  }

  /** Returns the finished steps for a stored checkpoint, which is null after a deletion. */
  public static FinishedSteps of(WorkerLog streams, @Nullable ProcessProgress progress) {
    if (progress == null) {
      return kept(streams);
    }
    var evidence = progress.details() == null ? null : progress.details().evidence();
    boolean isLost =
        evidence != null
            && evidence.lastWrite() != null
            && OwnWrites.isReplaced(streams.log(), evidence.lastWrite());
    return kept(streams).followedBy(isLost ? progress.fallBack() : progress);
  }

  /** Stores the finished steps of a checkpoint that is about to be discarded. */
  public static void keep(WorkerLog streams, ProcessProgress progress) {
    if (streams.kind() == WorkerLog.Kind.PROCESS) {
      var event = JSON.write(UUID.randomUUID(), of(streams, progress), EventContext.NONE);
      AppendResult result =
          streams.log().append(Append.to(stream(streams), ExpectedRevision.ANY, List.of(event)));
      if (!(result instanceof AppendResult.Written)) {
        throw new EventLogException(
            EventLogException.Kind.INVALID,
            "the stream "
                + stream(streams)
                + " was permanently deleted: rename "
                + streams.label());
      }
    }
  }

  /**
   * Moves a first checkpoint's {@code undoneFrom} to the commands that a deleted worker has left.
   */
  public static ProcessProgress inherit(WorkerLog streams, ProcessProgress first) {
    FinishedSteps kept = streams.kind() == WorkerLog.Kind.PROCESS ? kept(streams) : NONE;
    return kept.equals(NONE)
        ? first
        : new ProcessProgress(
            first.owner(),
            first.position(),
            first.deadlinesFrom(),
            kept.oldest(),
            first.stuck(),
            first.details());
  }

  private long oldest() {
    return stuck.values().stream().mapToLong(Failure::position).reduce(before, Math::min);
  }

  /** Combines this record with a checkpoint that was written after it. */
  public FinishedSteps followedBy(ProcessProgress progress) {
    // A holder advances undoneFrom only after it has resumed the processes that it has inherited.
    Map<String, Failure> all = new TreeMap<>(progress.undoneFrom() <= oldest() ? stuck : Map.of());
    long delivered = progress.position();
    if (progress.details() != null) {
      delivered = progress.details().missed().values().stream().reduce(delivered, Math::min);
    }
    for (StoredStuck each : progress.stuck()) {
      String input =
          progress.details() == null ? null : progress.details().inputs().get(each.key());
      Failure earlier = stuck.get(each.key());
      long position = earlier != null ? earlier.position() : Math.max(before, each.position());
      boolean isStream = each.key().startsWith(StoredStuck.STREAM_PREFIX) && input == null;
      Long settledBefore = progress.settled().get(each.key());
      if (isStream) {
        delivered = Math.min(delivered, each.position());
      } else if (settledBefore != null) {
        all.putIfAbsent(each.key(), new Failure(Math.max(before, settledBefore), null, true));
      } else {
        all.put(
            each.key(),
            new Failure(position, input == null ? null : UUID.fromString(input), false));
      }
    }
    return new FinishedSteps(
        Math.max(before, progress.undoneFrom()), Math.max(deliveredBefore, delivered), all);
  }

  /** Returns the position before which the steps of a process are finished. */
  public long before(StepHistory history) {
    Failure failure = stuck.get(history.process());
    if (failure == null) {
      return before;
    }
    long from = failure.position();
    if (failure.isSettled()) {
      // A later chain proves nothing here: a log without a guard can store it after a lost command.
      return Math.min(from, before);
    }
    if (failure.input() != null) {
      long chain = history.chainOf(failure.input());
      if (chain >= 0) {
        from = Math.min(from, chain);
      } else if (history.isLastChainFromEarlierRelease()) {
        return before; // The process had gone on to its next event or deadline.
      }
    }
    return Math.min(history.unfinished(), Math.clamp(from, history.chainBefore(before), before));
  }

  /** Returns whether a worker may still have to execute a command of a process. */
  public boolean hasUnfinished(StepHistory history) {
    return !history.stepsFrom(before(history)).stream().allMatch(history::isFinished);
  }
}
