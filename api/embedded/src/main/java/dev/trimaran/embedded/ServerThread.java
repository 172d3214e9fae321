package dev.trimaran.embedded;

import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.base.hosting.HostedServer;
import dev.trimaran.base.hosting.ServerLoader;
import dev.trimaran.client.config.LocalMember;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a member's server. The server's threads inherit from this thread that they are daemons. */
final class ServerThread {

  static final String PORT_IN_USE = "PORT_IN_USE";

  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMember.class);
  private static final List<String> SHARED =
      List.of("org.slf4j.", HostedServer.class.getName(), DirectPort.class.getName());

  /** One loader for each memory budget, because the budget is a constant of the loaded classes. */
  private static final Map<Long, ServerLoader> LOADERS = new HashMap<>();

  /** How long a temporary member leaves the processors to its first requests. */
  private static final long PAUSE_MS = 1_000;

  private final String name;
  private final MemberDirectory directory;
  private final HostedServer server;
  private final CompletableFuture<Void> open = new CompletableFuture<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<MemberState> stopped = new CompletableFuture<>();

  /**
   * Completes when the member's own client can use it, which may be before it is ready for others.
   */
  private final CompletableFuture<Boolean> usable = ready.thenApply(done -> true);

  private final CompletableFuture<Boolean> restIsNeeded = new CompletableFuture<>();

  ServerThread(String name, MemberDirectory directory, long heapBytes) {
    this.name = name;
    this.directory = directory;
    this.server = loader(heapBytes).create(HostedServer.class, "dev.trimaran.server.GuestServer");
  }

  private static synchronized ServerLoader loader(long heapBytes) {
    try {
      ServerLoader loader = LOADERS.get(heapBytes);
      if (loader == null) {
        loader = new ServerLoader(ServerThread.class, SHARED, heapBytes);
        LOADERS.put(heapBytes, loader);
      }
      return loader;
    } catch (IOException e) {
      throw TrimaranException.failed(
          "MEMBER_FAILED", String.valueOf(e.getMessage()), "then restart the application");
    }
  }

  /** Starts the cache, the event store and the ports when they are needed, or after a pause. */
  void startStoreFirst(ListedMember self) {
    server.startStoreFirst(() -> {
      try (var _ = self.reserve(Port.KV);
          var _ = self.reserve(Port.CACHE);
          var _ = self.reserve(Port.EVENTS)) {
        usable.complete(true);
        restIsNeeded.completeOnTimeout(true, PAUSE_MS, TimeUnit.MILLISECONDS).join();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  LocalMember asLocal(ListedMember self) {
    return new LocalMember(Map.of(self.address(Port.KV), server.store()), this::awaitPorts);
  }

  /**
   * Waits for what {@link #startStoreFirst} has put off. That depends on no other member, and takes
   * seconds.
   */
  void awaitPorts() {
    if (!ready.isDone() && usable.isDone()) {
      restIsNeeded.complete(true);
      CompletableFuture.anyOf(ready, stopped).join();
    }
  }

  boolean awaitUsable(Duration timeout) {
    return await(usable, timeout);
  }

  void start(Map<String, String> settings, String uri) {
    var _ = ready.thenRun(() -> LOG.info("the member {} of {} is ready", name, uri));
    Thread.ofPlatform()
        .daemon()
        .inheritInheritableThreadLocals(false)
        .name("trimaran-member-" + name)
        .start(() -> run(settings));
  }

  private void run(Map<String, String> settings) {
    try {
      server.run(settings, () -> open.complete(null), () -> ready.complete(null));
      stopped.complete(new MemberState.Closed());
    } catch (IllegalArgumentException e) {
      stopped.complete(
          new MemberState.Failed(
              TrimaranException.usage(
                  String.valueOf(e.getMessage()), "correct the member's settings")));
    } catch (IOException | RuntimeException | Error e) {
      String message =
          "the member %s %s: %s"
              .formatted(
                  name,
                  open.isDone() ? "has stopped" : "cannot start",
                  e instanceof IOException ? e.getMessage() : e);
      TrimaranException failure =
          isPortTaken(e)
              ? TrimaranException.failed(
                  PORT_IN_USE,
                  message,
                  "an embedded member's ports follow from its port in the member list;"
                      + " instances on one machine need either the same directory or different names")
              : TrimaranException.failed(
                  "MEMBER_FAILED", message, "remove the cause, and restart the application");
      failure.initCause(e);
      stopped.complete(new MemberState.Failed(failure));
      LOG.error("{}", message, e);
    }
  }

  private static boolean isPortTaken(@Nullable Throwable failure) {
    return failure != null && (failure instanceof BindException || isPortTaken(failure.getCause()));
  }

  String name() {
    return name;
  }

  MemberState state() {
    return stopped.getNow(
        usable.isDone() || ready.isDone() ? new MemberState.Running() : new MemberState.Starting());
  }

  void awaitOpen(Duration timeout) {
    if (!await(open, timeout)) {
      LOG.warn(
          "the member {} has not started after {}, and continues in the background", name, timeout);
    }
  }

  boolean awaitReady(Duration timeout) {
    awaitPorts();
    return await(ready, timeout);
  }

  private boolean await(CompletableFuture<?> step, Duration timeout) {
    CompletableFuture<Object> either = CompletableFuture.anyOf(step, stopped);
    try {
      either.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TrimaranException.interrupted(
          "interrupted while waiting for the member " + name, "try again");
    }
    if (state() instanceof MemberState.Failed(TrimaranException cause)) {
      throw cause;
    }
    return step.isDone();
  }

  void close() {
    server.stop();
    restIsNeeded.complete(false);
    stopped.join();
    directory.close();
  }
}
