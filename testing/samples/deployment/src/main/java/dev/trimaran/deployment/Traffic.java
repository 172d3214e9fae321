package dev.trimaran.deployment;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A load balancer, its health probe, and clients that read each of their own writes. */
final class Traffic implements AutoCloseable {
  private static final int CLIENTS = 2;
  private static final int ITEMS = 4;

  /** More requests than a replica's pool has connections. */
  private static final int BURST = 16;

  private record Backend(String name, URI address, AtomicInteger running) {}

  final AtomicInteger requests = new AtomicInteger();
  final AtomicInteger probes = new AtomicInteger();
  final Queue<String> failedRequests = new ConcurrentLinkedQueue<>();
  final Queue<String> failedProbes = new ConcurrentLinkedQueue<>();

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger orders = new AtomicInteger();
  private final List<Backend> backends = new ArrayList<>();
  private int turn;
  private volatile boolean isClosed;

  void start() {
    for (int i = 0; i < CLIENTS; i++) {
      threads.execute(() -> {
        while (!isClosed) {
          shop(orders.incrementAndGet());
        }
      });
    }
    threads.submit(() -> {
      while (!isClosed) {
        probe();
        Thread.sleep(100);
      }
      return true;
    });
  }

  /** Waits until a replica has started, and sends it a burst and then its share of the requests. */
  void add(Replica replica) throws Exception {
    var backend = new Backend(replica.name(), replica.awaitAddress(), new AtomicInteger());
    Deployment.await(
        backend.name + " is ready",
        () -> send(backend, request(backend, "/actuator/health/readiness")).statusCode() == 200);
    synchronized (this) {
      backends.add(backend);
    }
    try (var burst = Executors.newCachedThreadPool()) {
      String customer = "burst-" + replica.name();
      register(customer);
      for (int i = 0; i < BURST; i++) {
        String path = "/orders/" + orders.incrementAndGet() + "?customer=" + customer;
        burst.execute(() -> attempt(() -> expect(204, send(backend, post(backend, path)))));
      }
    }
  }

  /** Takes a replica out of the rotation, and stops it once its requests have finished. */
  void remove(Replica replica) throws Exception {
    Backend backend;
    synchronized (this) {
      backend =
          backends.stream()
              .filter(each -> each.name.equals(replica.name()))
              .findAny()
              .orElseThrow();
      backends.remove(backend);
    }
    Deployment.await(backend.name + " is idle", () -> backend.running.get() == 0);
    replica.stop();
  }

  private void register(String customer) {
    String path = "/customers/" + customer + "?email=" + customer + "@example.com";
    attempt(() -> expect(200, call(backend -> post(backend, path))));
  }

  /** Places and fills an order. Every fourth order stays unpaid, so its process stays open. */
  private void shop(int order) {
    String customer = "c" + order;
    register(customer);
    String path = "/orders/" + order;
    String etag = write(path + "?customer=" + customer, "", customer, "\"cents\":0,");
    for (int item = 1; item <= ITEMS; item++) {
      etag = write(path + "/items?cents=125", etag, customer, "\"cents\":" + 125 * item + ",");
    }
    if (order % 4 != 0) {
      write(path + "/payment", etag, customer, "\"PAID\"");
    }
  }

  /** Sends a command, reads its result from the next replica, and returns the new ETag. */
  private String write(String path, String etag, String customer, String expected) {
    var next = new StringBuilder();
    attempt(() -> {
      var written =
          call(backend ->
              etag.isEmpty() ? post(backend, path) : post(backend, path).header("If-Match", etag));
      expect(204, written);
      next.append(written.headers().firstValue("ETag").orElse(""));
      var read = call(backend -> request(backend, "/customers/" + customer + "/orders"));
      expect(200, read);
      Deployment.check(read.body().contains(expected), "after " + path + ": " + read.body());
    });
    return next.toString();
  }

  private void probe() throws InterruptedException {
    probes.incrementAndGet();
    try {
      expect(200, call(backend -> request(backend, "/actuator/health")));
    } catch (IOException | IllegalStateException e) {
      failedProbes.add(e.toString());
    }
  }

  private interface Attempt {
    void run() throws IOException, InterruptedException;
  }

  private void attempt(Attempt attempt) {
    requests.incrementAndGet();
    try {
      attempt.run();
    } catch (IOException | InterruptedException | IllegalStateException e) {
      failedRequests.add(e.toString());
    }
  }

  private HttpResponse<String> call(Function<Backend, HttpRequest.Builder> request)
      throws IOException, InterruptedException {
    Backend backend;
    synchronized (this) {
      backend = backends.get(turn++ % backends.size());
      backend.running.incrementAndGet();
    }
    try {
      return send(backend, request.apply(backend));
    } finally {
      backend.running.decrementAndGet();
    }
  }

  private HttpResponse<String> send(Backend backend, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(
        request.header("Replica", backend.name).build(), HttpResponse.BodyHandlers.ofString());
  }

  private static HttpRequest.Builder request(Backend backend, String path) {
    return HttpRequest.newBuilder(backend.address.resolve(path)).timeout(Duration.ofSeconds(60));
  }

  private static HttpRequest.Builder post(Backend backend, String path) {
    return request(backend, path).POST(HttpRequest.BodyPublishers.noBody());
  }

  private static void expect(int status, HttpResponse<String> response) {
    Deployment.check(
        response.statusCode() == status,
        "%s answered %s with %s %s"
            .formatted(
                response.request().headers().allValues("Replica"),
                response.uri().getPath(),
                response.statusCode(),
                response.body()));
  }

  @Override
  public void close() {
    isClosed = true;
    threads.close();
  }
}
