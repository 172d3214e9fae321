package dev.trimaran.client;

import com.google.protobuf.ByteString;
import dev.trimaran.client.cache.Caches;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.discovery.Locator;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.job.Jobs;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.retry.Deadline;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.TxnRequest;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks the systems in use in parallel. A check that has not finished after a quarter of the
 * timeout is a problem, and continues in the background for later callers. This class is
 * thread-safe.
 */
final class HealthChecks {
  private final Locator locator;
  private final Store store;
  private final Jobs jobs;
  private final Caches caches;
  private final EventLog events;
  private final ByteString probeKey;
  private final Map<Service, CompletableFuture<List<String>>> running = new ConcurrentHashMap<>();
  private final Map<Service, List<String>> lastResults = new ConcurrentHashMap<>();

  HealthChecks(
      Locator locator, Store store, Jobs jobs, Caches caches, EventLog events, String namespace) {
    this.locator = locator;
    this.store = store.upkeep();
    this.jobs = jobs;
    this.caches = caches;
    this.events = events;
    this.probeKey = KvClient.bytes(namespace + "health");
  }

  List<String> problems() {
    Deadline deadline = Deadline.after(store.timeout().dividedBy(4));
    Map<Service, CompletableFuture<List<String>>> checks = new EnumMap<>(Service.class);
    Set<Service> services = EnumSet.copyOf(locator.inUse());
    if (!jobs.isEmpty()) {
      services.add(Service.KV);
    }
    Set<Service> connected =
        services.stream().filter(this::hasConnected).collect(Collectors.toSet());
    for (Service service : services) {
      checks.put(
          service,
          running.compute(
              service,
              (_, last) ->
                  last != null && !last.isDone()
                      ? last
                      : CompletableFuture.supplyAsync(
                          () -> check(service),
                          Thread.ofVirtual().name("trimaran-health")::start)));
    }
    List<String> problems = new ArrayList<>();
    checks.forEach((service, check) ->
        problems.addAll(
            await(
                service,
                check,
                connected.contains(service) ? deadline.remainingNanos() : Long.MAX_VALUE)));
    store.history().problem().ifPresent(problems::add);
    return problems;
  }

  /** The first request to a system may need its whole timeout, to load classes and to connect. */
  private boolean hasConnected(Service service) {
    return lastResults.containsKey(service)
        || switch (service) {
          case KV -> store.history().mark().revision() > 0;
          case CACHE -> caches.hasConnected();
          case EVENTS -> !events.endpoints().isEmpty();
        };
  }

  private List<String> await(Service service, CompletableFuture<List<String>> check, long nanos) {
    try {
      if (Store.completes(check, nanos)) {
        return check.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of(service.title() + ": the check was interrupted");
    }
    List<String> last = lastResults.getOrDefault(service, List.of());
    return last.isEmpty()
        ? List.of(
            service.title() + ": not available within " + store.timeout().toMillis() / 4 + " ms")
        : last;
  }

  private List<String> check(Service service) {
    List<String> problems;
    try {
      switch (service) {
        case KV -> {
          unlessForbidden(() -> store.get(probeKey));
          unlessForbidden(this::checkWrites);
        }
        case CACHE -> caches.checkHealth();
        case EVENTS ->
            unlessForbidden(() -> events.read(Read.stream("trimaran-health").atMost(1).upToDate()));
      }
      problems = service == Service.KV ? jobs.problems() : List.of();
    } catch (TrimaranException | EventLogException e) {
      problems = List.of(service.title() + ": " + e.getMessage());
    }
    lastResults.put(service, problems);
    return problems;
  }

  /**
   * Sends a put whose condition never holds. A store that is full or cannot commit rejects it all
   * the same.
   */
  private void checkWrites() {
    TxnRequest request =
        TxnRequest.newBuilder()
            .addCompare(Requests.createdAt(probeKey, Long.MAX_VALUE))
            .addSuccess(Requests.put(probeKey, ByteString.EMPTY, 0))
            .build();
    try {
      store.writeIdempotent(client -> client.txn(request));
    } catch (TrimaranException.OutcomeUnknown e) {
      throw Store.is(e, EtcdError.NO_SPACE)
          ? RequestErrors.storeIsFull()
          : TrimaranException.unavailable(
              "reads succeed, but writes get no response", "check trimaran status");
    }
  }

  /**
   * A user may be restricted to particular keys or streams. A failed login is a problem, however.
   */
  private static void unlessForbidden(Runnable request) {
    try {
      request.run();
    } catch (TrimaranException | EventLogException e) {
      Status.Code code =
          e.getCause() instanceof KvException cause
              ? cause.code()
              : Status.fromThrowable(e).getCode();
      if (code != Status.Code.PERMISSION_DENIED) {
        throw e;
      }
    }
  }
}
