package dev.trimaran.testcluster.spi;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Decides which requests fail. The servers' threads call it concurrently. */
public interface Interceptor {

  /**
   * The fault to inject into one request.
   *
   * @param delay the duration of a delay or an outage
   */
  record Fault(FailureMode mode, Duration delay) {}

  /** The user whose requests are never intercepted. */
  String OBSERVER = "observer";

  /**
   * A request, and the ways in which it can fail.
   *
   * @param latestText describes the request with the scripts that have become known since
   * @param waitingSince for the delivery of a reply, the {@link System#nanoTime} at which its
   *     request arrived
   */
  record Candidate(
      Request request,
      Set<FailureMode> modes,
      boolean isWrite,
      Supplier<String> latestText,
      OptionalLong waitingSince) {

    /** The modes that apply to the requests of every system. */
    public static final Set<FailureMode> GENERAL_MODES =
        Set.of(
            FailureMode.REJECT,
            FailureMode.LOSE_REPLY,
            FailureMode.DELAY,
            FailureMode.DISCONNECT,
            FailureMode.OUTAGE,
            FailureMode.OUTAGE_BEFORE);

    /** Returns the candidate for a reply that carries what the request has waited for. */
    public Candidate delivery(long arrivalNanos) {
      return new Candidate(
          request,
          Set.of(FailureMode.LOSE_REPLY, FailureMode.OUTAGE),
          isWrite,
          latestText,
          OptionalLong.of(arrivalNanos));
    }
  }

  /**
   * Returns false if no request can fail or be recorded now, so that the caller need not describe
   * its request.
   */
  boolean isActive();

  /** Returns the fault that the caller must inject into the request, if any. */
  Optional<Fault> intercept(Candidate candidate);

  /** Returns a future for the end of the system's outage, or nothing if it has no outage. */
  Optional<CompletableFuture<Boolean>> outage(Service service);
}
