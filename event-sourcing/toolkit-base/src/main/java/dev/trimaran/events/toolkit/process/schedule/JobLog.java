package dev.trimaran.events.toolkit.process.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.RetryPolicy;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Stores a job's {@link JobState} as the only live event of a stream. The active instance and
 * operators both change it, so each write expects the revision that it has read.
 *
 * @param writer the log for the appends, which the active instance fences
 */
public record JobLog(WorkerLog streams, EventLog writer) {

  private static final JsonEvents JSON =
      ValueMapper.ownRecords(JobState.class).named(JobState.class, "TrimaranJobState");

  /** A state, and when it was stored by the log's clock. */
  public record Stored(JobState state, Instant time) {}

  public JobLog(WorkerLog streams) {
    this(streams, streams.log());
  }

  /** Returns the type of the empty events that make the active instance read the state. */
  public String signalType() {
    return "TrimaranJobSignal:" + streams.name();
  }

  private String stream() {
    return streams.stream("state");
  }

  public Optional<JobState> read() {
    return decode(streams.newest(stream())).map(Stored::state);
  }

  private static Optional<Stored> decode(Page page) {
    return page.events().stream()
        .findFirst()
        .map(event -> new Stored((JobState) JSON.read(event).getFirst(), event.created()));
  }

  /** Stores the result of a function of the current state, unless it is equal, and returns it. */
  public JobState update(Function<Optional<Stored>, JobState> change) {
    return update(change, List.of());
  }

  /** Like {@link #update}, and notifies the active instance. */
  public JobState updateAndSignal(Function<Optional<Stored>, JobState> change) {
    var signal =
        new ProposedEvent(
            UUID.randomUUID(),
            signalType(),
            ContentType.JSON,
            "{}".getBytes(UTF_8),
            new byte[0],
            List.of());
    return update(
        change,
        List.of(new StreamAppend(streams.stream("signal"), ExpectedRevision.ANY, List.of(signal))));
  }

  private JobState update(Function<Optional<Stored>, JobState> change, List<StreamAppend> others) {
    for (int attempt = 0; attempt < RetryPolicy.DEFAULT.attempts(); attempt++) {
      Page page = streams.newest(stream());
      Optional<Stored> stored = decode(page);
      JobState next = change.apply(stored);
      List<StreamAppend> writes = new ArrayList<>(others);
      writes.add(
          new StreamAppend(
              stream(),
              page.last() == Page.NONE
                  ? ExpectedRevision.NO_STREAM
                  : ExpectedRevision.exactly(page.last()),
              List.of(JSON.write(UUID.randomUUID(), next, EventContext.NONE))));
      if (stored.filter(old -> old.state().equals(next)).isPresent()
          || writer.append(new Append(writes, null)) instanceof AppendResult.Written) {
        return next;
      }
    }
    throw new ConflictException("stream " + stream(), RetryPolicy.DEFAULT.attempts());
  }

  /** Makes the job's next start a first start. */
  public void delete() {
    streams.log().delete(stream(), ExpectedRevision.ANY);
  }
}
