package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.spi.Interceptor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The faults on single requests that one test has injected. The oldest matching fault wins. */
final class RequestFaults implements Interceptor {

  private final List<RequestFault> faults = new CopyOnWriteArrayList<>();
  private final AtomicInteger suspensions = new AtomicInteger();
  private volatile @Nullable Consumer<Request> recorder;
  private volatile @Nullable Throwable conditionFailure;

  void add(RequestFault fault) {
    faults.add(fault);
  }

  /** Passes all requests to a recorder, or stops doing so if it is null. */
  void record(@Nullable Consumer<Request> next) {
    recorder = next;
  }

  <T extends @Nullable Object> T whileSuspended(Supplier<T> action) {
    suspensions.incrementAndGet();
    try {
      return action.get();
    } finally {
      suspensions.decrementAndGet();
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
          "these faults never fired, because no request matched them: %s; check the command and key"
              .formatted(unfired));
    }
  }

  void clear() {
    faults.clear();
    recorder = null;
    conditionFailure = null;
  }

  @Override
  public boolean isActive() {
    return suspensions.get() == 0
        && (recorder != null || faults.stream().anyMatch(RequestFault::isWaiting));
  }

  @Override
  public Optional<Fault> intercept(Request request) {
    Consumer<Request> current = recorder;
    if (current != null) {
      current.accept(request);
    }
    try {
      return faults.stream().flatMap(fault -> fault.apply(request).stream()).findFirst();
    } catch (RuntimeException | AssertionError e) {
      conditionFailure = e;
      return Optional.empty();
    }
  }
}
