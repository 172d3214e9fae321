package dev.trimaran.events.toolkit.remote;

import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.DeleteStreamRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.remote.RetryingCalls.Method;
import java.time.Duration;
import java.util.List;

/**
 * Sends requests to delete streams. Each request is conditional on the stream's last revision, so a
 * delayed or duplicate request cannot delete events that were written later.
 */
final class Deletions {

  private static final String UNKNOWN_OUTCOME_ADVICE =
      "the stream may have been deleted: read it before you retry the deletion";

  private static final Method<DeleteStreamRequest, AppendEventsResponse> DELETE =
      new Method<>(EventLogGrpc.getDeleteStreamMethod(), UNKNOWN_OUTCOME_ADVICE, Duration.ZERO);

  /**
   * A delete request that is used only to find a stream's revision. It is conditional on the stream
   * not existing, so it never deletes anything. If the stream does exist, the server rejects the
   * request and reports the revision.
   */
  private static final Method<DeleteStreamRequest, AppendEventsResponse> PROBE =
      new Method<>(EventLogGrpc.getDeleteStreamMethod(), "", Duration.ZERO);

  private final RetryingCalls calls;
  private final List<SeenEvent> seen;

  /** Creates an instance whose requests carry the given {@link HighWaterMark marks}. */
  Deletions(RetryingCalls calls, List<SeenEvent> seen) {
    this.seen = seen;
    this.calls = calls;
  }

  AppendResult delete(String stream, ExpectedRevision expected, Duration timeout) {
    return switch (expected) {
      case ExpectedRevision.NoStream _ -> request(stream, expected, timeout);
      case ExpectedRevision.Exactly _ -> request(stream, expected, timeout);
      case ExpectedRevision.Any _ -> deleteAtCurrentRevision(stream, expected, timeout);
      case ExpectedRevision.StreamExists _ -> deleteAtCurrentRevision(stream, expected, timeout);
    };
  }

  /**
   * Finds the stream's current revision and deletes the stream on condition that it is still at
   * that revision. Retries if the stream is written to in between.
   */
  private AppendResult deleteAtCurrentRevision(
      String stream, ExpectedRevision expected, Duration timeout) {
    long start = System.nanoTime();
    ExpectedRevision found = ExpectedRevision.NO_STREAM;
    while (true) {
      Duration remaining = timeout.minusNanos(System.nanoTime() - start);
      if (!remaining.isPositive()) {
        throw new EventLogException(
            Kind.UNAVAILABLE,
            "nothing was deleted because concurrent writes to "
                + stream
                + " continued until the timeout");
      }
      AppendResult result = request(stream, found, remaining);
      if (!(result instanceof AppendResult.Refused refused)) {
        boolean missing =
            found.equals(ExpectedRevision.NO_STREAM)
                && expected.equals(ExpectedRevision.STREAM_EXISTS);
        return missing ? refused(stream, expected, Page.NONE) : result;
      }
      long last = refused.violations().getFirst().actual();
      if (last == Page.ENDED) {
        return refused(stream, expected, last);
      }
      found = last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last);
    }
  }

  private static AppendResult refused(String stream, ExpectedRevision expected, long last) {
    return new AppendResult.Refused(List.of(new AppendResult.Violation(0, stream, expected, last)));
  }

  private AppendResult request(String stream, ExpectedRevision expected, Duration timeout) {
    Append guard = Append.to(stream, expected, List.of());
    var request =
        DeleteStreamRequest.newBuilder()
            .setGuard(LogMessages.write(guard.writes().getFirst()))
            .addAllSeen(seen)
            .build();
    if (expected.equals(ExpectedRevision.NO_STREAM)) {
      return LogMessages.result(guard, calls.call(PROBE, request, timeout));
    }
    CallOutcome.Succeeded<AppendEventsResponse> reply =
        calls.callWithOutcome(DELETE, request, timeout);
    AppendResult result = LogMessages.result(guard, reply.value());
    if (result instanceof AppendResult.Refused && reply.mayBeDuplicate()) {
      throw new EventLogException(
          Kind.INDEFINITE,
          "%s is no longer at the expected revision, and an earlier response was lost; %s"
              .formatted(stream, UNKNOWN_OUTCOME_ADVICE));
    }
    return result;
  }
}
