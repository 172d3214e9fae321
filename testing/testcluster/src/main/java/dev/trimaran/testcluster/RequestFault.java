package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.spi.Interceptor.Candidate;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A fault that waits for matching requests. A fault that has neither fired nor been removed fails
 * its JUnit test, or the cluster's {@code reset} or {@code close}, because the test has then not
 * tested what it claims to.
 */
public final class RequestFault {

  private final String description;
  private final Predicate<Candidate> condition;
  private final int times;
  private final Fault fault;
  private final Outages outages;
  private final List<Request> failed = new ArrayList<>();
  private int toSkip;
  private boolean isRemoved;

  RequestFault(
      String description,
      Predicate<Candidate> condition,
      int skipped,
      int times,
      Fault fault,
      Outages outages) {
    this.description = description;
    this.condition = condition;
    this.toSkip = skipped;
    this.times = times;
    this.fault = fault;
    this.outages = outages;
  }

  /** Returns the requests into which this fault has been injected. */
  public synchronized List<Request> requests() {
    return List.copyOf(failed);
  }

  /** Returns whether this fault has been injected into a request. */
  public synchronized boolean hasFired() {
    return !failed.isEmpty();
  }

  /** Lets all further requests succeed, and ends an outage that this fault has started. */
  public synchronized void remove() {
    isRemoved = true;
    outages.end(fault);
  }

  synchronized boolean isWaiting() {
    return !isRemoved && failed.size() < times;
  }

  synchronized Optional<Fault> apply(Candidate candidate) {
    if (!isWaiting() || !condition.test(candidate)) {
      return Optional.empty();
    }
    if (toSkip > 0) {
      toSkip--;
      return Optional.empty();
    }
    failed.add(candidate.request());
    return Optional.of(fault);
  }

  @Override
  public String toString() {
    String scope =
        switch (fault.mode()) {
          case READONLY -> " (applies only to Redis writes)";
          case OOM -> " (applies only to Redis writes that can need memory)";
          case LOADING -> " (applies only to Redis commands that use data)";
          case NOSCRIPT -> " (applies only to EVALSHA)";
          case REJECT, LOSE_REPLY, DELAY, DISCONNECT, OUTAGE, OUTAGE_BEFORE -> "";
        };
    return description + ": " + fault.mode().description() + scope;
  }
}
