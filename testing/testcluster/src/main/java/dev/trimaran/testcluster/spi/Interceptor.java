package dev.trimaran.testcluster.spi;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import java.time.Duration;
import java.util.Optional;

/** Decides which requests fail. The servers' threads call it concurrently. */
public interface Interceptor {

  /**
   * The fault to inject into one request.
   *
   * @param delay applies only to {@link FailureMode#DELAY}
   */
  record Fault(FailureMode mode, Duration delay) {}

  /** Returns false if no request can fail now, so that the caller need not describe its request. */
  boolean isActive();

  /** Returns the fault that the caller must inject into the request, if any. */
  Optional<Fault> intercept(Request request);
}
