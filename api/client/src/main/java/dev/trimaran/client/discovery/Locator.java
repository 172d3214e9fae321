package dev.trimaran.client.discovery;

import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.client.retry.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the current addresses of each system. It discovers a system on first use, and from then on
 * repeats the discovery in the background, to follow membership changes. This class is thread-safe.
 */
public final class Locator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Locator.class);

  /**
   * The delay before the next node is asked too. A paused node accepts connections but never
   * responds.
   */
  private static final Duration STAGGER = Duration.ofMillis(250);

  /**
   * The first pauses are short, because a cluster that is starting may not list all members yet.
   */
  private static final ExponentialBackoff REFRESH =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private final Map<Service, ServiceConfig> known;
  private final Optional<ServiceConfig> seeds;
  private final Map<Service, Credentials> credentials;
  private final boolean discoversStore;
  private final Set<Service> used = ConcurrentHashMap.newKeySet();
  private final Map<Service, CompletableFuture<ServiceConfig>> searches = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("trimaran-discovery").factory());
  private volatile Consumer<ServiceConfig> storeListener = config -> {};

  /**
   * Creates a locator, without contacting any node.
   *
   * @param fixed the systems whose addresses are configured
   * @param seeds the nodes to ask for the other systems
   * @param credentials the credentials of the discovered systems
   */
  public Locator(
      Map<Service, ServiceConfig> fixed,
      Optional<ServiceConfig> seeds,
      Map<Service, Credentials> credentials) {
    this.known = new ConcurrentHashMap<>(fixed);
    this.seeds = seeds;
    this.credentials = credentials;
    this.discoversStore = !fixed.containsKey(Service.KV);
  }

  /**
   * Sets the listener that receives the key-value store's settings when its members have changed.
   */
  public void onStoreMoved(Consumer<ServiceConfig> listener) {
    storeListener = listener;
  }

  /** Returns the systems that were asked for, or else the first that is configured. */
  public List<Service> inUse() {
    return used.isEmpty()
        ? List.of(seeds.isPresent() ? Service.KV : Collections.min(known.keySet()))
        : used.stream().sorted().toList();
  }

  /** Returns the settings of a system. The result is the same object until its addresses change. */
  public ServiceConfig locate(Service service) {
    if (threads.isShutdown()) {
      throw closed();
    }
    if (!used.contains(service)) {
      used.add(service);
    }
    ServiceConfig config = known.get(service);
    if (config != null) {
      return config;
    }
    if (seeds.isEmpty()) {
      throw new Rejected(
          Rejected.Reason.UNSUPPORTED,
          "NOT_CONFIGURED",
          "this client has no address of the " + service.title(),
          hint(service));
    }
    try {
      return search(service).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TrimaranException.interrupted(
          "interrupted while connecting to the " + service.title(), "");
    } catch (ExecutionException | RejectedExecutionException e) {
      if (threads.isShutdown()) {
        throw closed();
      }
      if (e.getCause() instanceof TrimaranException shared) {
        TrimaranException own = shared.withHint(shared.hint());
        own.fillInStackTrace();
        throw own;
      }
      throw new IllegalStateException("the discovery of the " + service.title() + " failed", e);
    }
  }

  /** Concurrent callers share one search, and the next caller after a failure starts another. */
  private CompletableFuture<ServiceConfig> search(Service service) {
    return searches.compute(
        service,
        (key, last) ->
            last != null && !last.isCompletedExceptionally()
                ? last
                : CompletableFuture.supplyAsync(() -> discover(service), threads));
  }

  private ServiceConfig discover(Service service) {
    Duration timeout = seeds.orElseThrow().timeout();
    long start = System.nanoTime();
    var failure =
        new AtomicReference<TrimaranException>(
            TrimaranException.unreachable(
                "no response from "
                    + String.join(", ", candidates())
                    + " within "
                    + timeout.toMillis()
                    + " ms",
                "check that the nodes are running, and " + Service.KV.portHint()));
    Retry.Attempts attempts = Retry.BACKOFF.within(timeout).start();
    try {
      do {
        Optional<ServiceConfig> found =
            askAny(
                service,
                timeout.minusNanos(System.nanoTime() - start),
                next -> failure.updateAndGet(last -> mayPass(last) ? next : last));
        if (found.isPresent()) {
          known.put(service, found.get());
          threads.execute(() -> follow(service, found.get()));
          return found.get();
        }
      } while (mayPass(Objects.requireNonNull(failure.get())) && attempts.pause());
    } catch (InterruptedException e) {
      throw closed();
    }
    throw Objects.requireNonNull(failure.get());
  }

  private static boolean mayPass(TrimaranException failure) {
    return failure.isTransient() && !(failure instanceof Unreachable e && e.isTls());
  }

  private void follow(Service service, ServiceConfig first) {
    ServiceConfig current = first;
    try {
      for (long round = 1; ; round++) {
        Thread.sleep(REFRESH.pause(round));
        if (discoversStore && service != Service.KV) {
          var _ = search(Service.KV); // Its members can be asked when all seeds are gone.
        }
        List<String> found =
            askAny(service, current.timeout(), e -> LOG.debug("Discovery failed", e))
                .map(ServiceConfig::addresses)
                .orElse(List.of());
        // A shorter list alone changes nothing: a node that cannot list the others reports only
        // itself.
        if (!current.addresses().containsAll(found)) {
          current = current.withAddresses(found);
          known.put(service, current);
          LOG.info("The {} is now at {}", service.title(), found);
          if (service == Service.KV) {
            storeListener.accept(current);
          }
        }
      }
    } catch (InterruptedException | RejectedExecutionException | TrimaranException _) {
      // The client was closed.
    }
  }

  private List<String> candidates() {
    ServiceConfig store = known.get(Service.KV);
    return (discoversStore && store != null ? store : seeds.orElseThrow()).addresses();
  }

  private Optional<ServiceConfig> askAny(
      Service service, Duration timeout, Consumer<TrimaranException> onFailure)
      throws InterruptedException {
    List<Callable<ServiceConfig>> requests = new ArrayList<>();
    var failed = new Semaphore(0);
    for (String address : candidates()) {
      long delayMs = STAGGER.toMillis() * requests.size();
      requests.add(() -> {
        var _ = failed.tryAcquire(delayMs, TimeUnit.MILLISECONDS);
        try {
          return ask(address, service);
        } catch (TrimaranException e) {
          if (!Thread.currentThread().isInterrupted()) {
            onFailure.accept(e);
          }
          failed.release();
          throw e;
        }
      });
    }
    try {
      return Optional.of(threads.invokeAny(requests, timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TrimaranException)) {
        onFailure.accept(
            TrimaranException.failed(
                    "NO_DISCOVERY", "cannot discover the " + service.title(), hint(service))
                .causedBy(e));
      }
      return Optional.empty();
    } catch (TimeoutException e) {
      return Optional.empty();
    }
  }

  private ServiceConfig ask(String address, Service service) {
    ServiceConfig all = seeds.orElseThrow();
    ServiceConfig seed = all.withAddresses(List.of(address));
    SeedNode node;
    try {
      node = SeedNode.ask(seed).among(all);
    } catch (TrimaranException e) {
      if (!e.is(Rejected.Reason.UNSUPPORTED)) {
        throw e;
      }
      if (service != Service.KV) {
        throw e.withHint(hint(service));
      }
      node = SeedNode.withoutReport(seed);
    }
    Credentials own =
        Clusters.withDefaultTls(
            credentials.getOrDefault(service, Credentials.NONE), all.credentials());
    ServiceConfig found =
        node.locate(service, at -> new ServiceConfig(at.addresses(), own, all.timeout()));
    // Behind forwarded ports, the seeds are the only usable addresses of the other members.
    return service == Service.KV && found.addresses().contains(address)
        ? found.withAddresses(
            Stream.concat(found.addresses().stream(), all.addresses().stream()).distinct().toList())
        : found;
  }

  private static String hint(Service service) {
    String setting =
        switch (service) {
          case KV -> "etcd";
          case CACHE -> "redis";
          case EVENTS -> "eventStore";
        };
    return "set its address with " + setting + "(...) in the client's builder";
  }

  private static TrimaranException closed() {
    return TrimaranException.wrongState("CLOSED", "the client is closed", "create a new client");
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
