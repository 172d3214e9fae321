package dev.trimaran.server.metrics;

import io.grpc.Status;
import java.util.EnumSet;
import java.util.Set;

/**
 * The client requests that one system of a node has completed.
 *
 * @param requests the number of requests, including those that failed
 * @param errors the number of requests that failed
 * @param timed the number of requests whose duration is known
 * @param micros the total duration of the timed requests, in microseconds
 * @param latency the durations of the timed requests
 */
public record RequestCounts(
    long requests, long errors, long timed, long micros, LatencyCounts latency) {

  public static final RequestCounts NONE = new RequestCounts(0, 0, 0, 0, LatencyCounts.NONE);

  /**
   * The status codes with which a store fails to serve a valid request. A client's timeout reaches
   * the server as a cancellation.
   */
  static final Set<Status.Code> FAILURES =
      EnumSet.of(
          Status.Code.CANCELLED,
          Status.Code.UNKNOWN,
          Status.Code.DEADLINE_EXCEEDED,
          Status.Code.RESOURCE_EXHAUSTED,
          Status.Code.INTERNAL,
          Status.Code.UNAVAILABLE,
          Status.Code.DATA_LOSS);

  public RequestCounts plus(RequestCounts other) {
    return new RequestCounts(
        requests + other.requests,
        errors + other.errors,
        timed + other.timed,
        micros + other.micros,
        latency.plus(other.latency));
  }

  /**
   * Returns the increase since an earlier reading. If the counters were reset in between, as {@code
   * CONFIG RESETSTAT} does, returns the increase since the reset.
   */
  public RequestCounts since(RequestCounts earlier) {
    return requests < earlier.requests || errors < earlier.errors || micros < earlier.micros
        ? this
        : new RequestCounts(
            requests - earlier.requests,
            errors - earlier.errors,
            timed - earlier.timed,
            micros - earlier.micros,
            latency.minus(earlier.latency));
  }
}
