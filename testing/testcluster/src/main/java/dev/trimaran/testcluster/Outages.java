package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The outages that injected faults have started. */
final class Outages {

  private record Outage(Service service, Fault cause, CompletableFuture<Boolean> end) {}

  private final List<Outage> started = new CopyOnWriteArrayList<>();

  /** A test can remove a fault after the fault has fired, but before its outage has started. */
  private final Set<Fault> removed = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Starts an outage if the fault's mode calls for one. */
  synchronized void onFault(Service service, Fault fault) {
    boolean isOutage =
        fault.mode() == FailureMode.OUTAGE || fault.mode() == FailureMode.OUTAGE_BEFORE;
    if (isOutage && !removed.contains(fault)) {
      long nanos = TimeUnit.NANOSECONDS.convert(fault.delay());
      var end =
          new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
      started.removeIf(outage -> outage.end().isDone());
      started.add(new Outage(service, fault, end));
    }
  }

  Optional<CompletableFuture<Boolean>> current(Service service) {
    return started.stream()
        .filter(outage -> outage.service() == service && !outage.end().isDone())
        .map(Outage::end)
        .findFirst();
  }

  synchronized void end(Fault cause) {
    removed.add(cause);
    started.stream()
        .filter(outage -> removed.contains(outage.cause()))
        .forEach(outage -> outage.end().complete(true));
  }

  synchronized void endAll() {
    removed.clear();
    started.forEach(outage -> outage.end().complete(true));
  }
}
