package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The outages that injected faults have started. */
final class Outages {

  private record Outage(Service service, Fault cause, CompletableFuture<Boolean> end) {}

  private final List<Outage> started = new CopyOnWriteArrayList<>();

  /** Starts an outage if the fault's mode calls for one. */
  void onFault(Service service, Fault fault) {
    if (fault.mode() == FailureMode.OUTAGE || fault.mode() == FailureMode.OUTAGE_BEFORE) {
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

  @SuppressWarnings("ReferenceEquality") // An equal fault belongs to another selector.
  void end(Fault cause) {
    started.stream()
        .filter(outage -> outage.cause() == cause)
        .forEach(outage -> outage.end().complete(true));
  }

  void endAll() {
    started.forEach(outage -> outage.end().complete(true));
  }
}
