package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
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

  /** The selectors that have not been given a mode. */
  final List<RequestSelector> unfinished = new CopyOnWriteArrayList<>();

  private final List<RequestFault> faults = new CopyOnWriteArrayList<>();

  /** The first failure that {@link #verify} has yet to report. */
  private final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();

  /** The threads that are inside {@code withoutFaults}. */
  private final List<Thread> suspensions = new CopyOnWriteArrayList<>();

  private volatile @Nullable Explorer explorer;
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

  /**
   * Ends all faults. Fails if a fault since the previous call has never fired or has no mode, or if
   * a user's condition has thrown an exception.
   */
  void verify() {
    clear("check the command and key");
    List<RequestSelector> withoutMode = List.copyOf(unfinished);
    unfinished.clear();
    AssertionError first = failure.getAndSet(null);
    if (first != null) {
      throw first;
    } else if (!withoutMode.isEmpty()) {
      throw new AssertionError(
          ("these faults never fired, because they have no mode: %s; end the call with a mode, as"
                  + " in onRequest(\"SET\").always().reject()")
              .formatted(withoutMode));
    }
  }

  /** Ends all faults between tests. One that has never fired fails the next {@link #verify}. */
  void clear() {
    clear("all faults end before each test, so inject them in the test or in a @BeforeEach method");
  }

  private void clear(String advice) {
    var unfired = faults.stream().filter(fault -> fault.isWaiting() && !fault.hasFired()).toList();
    if (!unfired.isEmpty()) {
      String message =
          "these faults never fired, because no request matched them: %s; %s. Requests seen: %s";
      failure.compareAndSet(null, new AssertionError(message.formatted(unfired, advice, seen)));
    }
    faults.clear();
    explore(null);
    seen = new RequestSummary();
  }

  /** Lists the requests that arrived while a fault was waiting, except for routine requests. */
  String seen() {
    return seen.toString();
  }

  /** Exempts the current faults from having to fire. */
  void removeAll() {
    faults.forEach(RequestFault::remove);
    unfinished.clear();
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
      failure.compareAndSet(
          null, new AssertionError("the condition of a fault threw an exception", e));
      return Optional.empty();
    }
  }
}
