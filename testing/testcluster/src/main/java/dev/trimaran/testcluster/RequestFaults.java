package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The faults on single requests that one test has injected. The oldest matching fault wins. */
final class RequestFaults implements Interceptor {

  /** A run of {@link EveryCallFails}. */
  interface Explorer {
    Optional<Fault> intercept(Candidate candidate);

    /** Confirms that the fault which {@link #intercept} has chosen takes effect. */
    void injected(Candidate candidate);

    /**
     * Receives a request that {@code withoutFaults} has exempted, with the threads that have called
     * it.
     */
    void hide(Candidate candidate, List<Thread> callers);
  }

  final Outages outages = new Outages();

  private final List<RequestFault> faults = new CopyOnWriteArrayList<>();

  /** The threads that are inside {@code withoutFaults}. */
  private final List<Thread> suspensions = new CopyOnWriteArrayList<>();

  private volatile @Nullable Explorer explorer;
  private volatile @Nullable Throwable conditionFailure;
  private volatile RequestSummary seen = new RequestSummary();

  void add(RequestFault fault) {
    faults.add(fault);
  }

  /**
   * Lets a run of {@link EveryCallFails} see and fail requests, or stops doing so if it is null.
   */
  synchronized void explore(@Nullable Explorer next) {
    explorer = next;
    if (next == null) {
      outages.endAll();
    }
  }

  <T extends @Nullable Object> T whileSuspended(Supplier<T> action) {
    synchronized (this) {
      suspensions.add(Thread.currentThread());
      outages.endAll();
    }
    try {
      return action.get();
    } finally {
      suspensions.remove(Thread.currentThread());
    }
  }

  /** Fails if a fault has never fired, or if a user's condition has thrown an exception. */
  void verify() {
    if (conditionFailure != null) {
      throw new AssertionError("the condition of a fault threw an exception", conditionFailure);
    }
    var unfired = faults.stream().filter(fault -> fault.isWaiting() && !fault.hasFired()).toList();
    if (!unfired.isEmpty()) {
      throw new AssertionError(
          ("these faults never fired, because no request matched them: %s; check the command and key."
                  + " Requests seen: %s")
              .formatted(unfired, seen));
    }
  }

  /** Lists the requests that arrived while a fault was waiting, except for routine requests. */
  String seen() {
    return seen.toString();
  }

  void removeAll() {
    faults.forEach(RequestFault::remove);
  }

  void clear() {
    faults.clear();
    explore(null);
    conditionFailure = null;
    seen = new RequestSummary();
  }

  @Override
  public boolean isActive() {
    return explorer != null
        || (!isSuspended() && faults.stream().anyMatch(RequestFault::isWaiting));
  }

  private boolean isSuspended() {
    return !suspensions.isEmpty();
  }

  @Override
  public Optional<Fault> intercept(Candidate candidate) {
    Request request = candidate.request();
    Explorer current = explorer;
    List<Thread> callers = List.copyOf(suspensions);
    if (current != null && !callers.isEmpty()) {
      current.hide(candidate, callers);
      return Optional.empty();
    }
    if (!request.isRoutine()) {
      seen.add(request.text());
    }
    Optional<Fault> planned = current == null ? Optional.empty() : current.intercept(candidate);
    Optional<Fault> fault = planned.or(() -> select(candidate));
    synchronized (this) {
      // A fault must not reach into withoutFaults or the next run, which may have begun meanwhile.
      if (isSuspended() || !Objects.equals(current, explorer)) {
        // A test may have waited for hasFired(), so its own fault still reaches this one request.
        return planned.isPresent() ? Optional.empty() : fault;
      }
      if (current != null && planned.isPresent()) {
        current.injected(candidate);
      }
      fault.ifPresent(injected -> outages.onFault(request.service(), injected));
      return fault;
    }
  }

  @Override
  public Optional<CompletableFuture<Boolean>> outage(Service service) {
    return outages.current(service);
  }

  private Optional<Fault> select(Candidate candidate) {
    try {
      return faults.stream().flatMap(fault -> fault.apply(candidate).stream()).findFirst();
    } catch (RuntimeException | AssertionError e) {
      conditionFailure = e;
      return Optional.empty();
    }
  }
}
