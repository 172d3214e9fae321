package dev.trimaran.testcluster.engine;

import dev.trimaran.base.file.FileTrees;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The servers of one system, one on each node. */
abstract class ServerSet {

  final Layout layout;
  final List<Node> nodes;

  /** The servers of the nodes that have not been killed, by the node's index. */
  private final Map<Integer, Server> servers = new ConcurrentSkipListMap<>();

  private @Nullable Path directory;

  ServerSet(Layout layout, List<Node> nodes) {
    this.layout = layout;
    this.nodes = nodes;
  }

  /** Waits until the system serves requests on the {@link #available} servers. */
  abstract void awaitRecovery(Deadline deadline);

  /** Deletes the system's data. */
  abstract void clear(Deadline deadline);

  /** Returns the system's current data. */
  abstract Snapshot capture(Deadline deadline);

  /** Returns a value that changes with the data, or a constant if writes need not be awaited. */
  Object version(Deadline deadline) {
    return 0;
  }

  /** Breaks the clients' subscriptions, and returns their number. */
  abstract int dropSubscriptions();

  Connection newConnection(Socket client, Gate gate) {
    return new Connection(client, gate);
  }

  /** Returns the interceptor for the system's gRPC services, if it has any. */
  abstract Optional<ServerInterceptor> interceptor();

  /** Starts all servers on new directories. The future completes when they are ready. */
  final CompletableFuture<Void> startEmpty() {
    createDirectory();
    return all(nodes.stream().map(node -> start(node).thenCompose(Function.identity())).toList());
  }

  private void createDirectory() {
    try {
      directory = Files.createTempDirectory("trimaran-test-" + ProcessHandle.current().pid() + "-");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a data directory; check java.io.tmpdir", e);
    }
  }

  /** Returns a future that completes when all futures have, or fails as soon as one fails. */
  static CompletableFuture<Void> all(List<? extends CompletableFuture<?>> futures) {
    CompletableFuture<Void> all =
        CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new));
    futures.forEach(future ->
        future.whenComplete((result, failure) -> {
          if (failure != null) {
            all.completeExceptionally(failure);
          }
        }));
    return all;
  }

  /**
   * Starts a server. The outer future completes when it listens, and the inner when it is ready.
   */
  final CompletableFuture<CompletableFuture<Void>> start(Node node) {
    return start(new Server(node, layout, this::newConnection), (_, data) -> {});
  }

  private CompletableFuture<CompletableFuture<Void>> start(Server server, InitialData initial) {
    Node node = server.node;
    Path data = Objects.requireNonNull(directory).resolve(node.name());
    servers.put(node.index, server);
    return inThread(() -> {
      initial.write(node, data);
      return server.start(data, interceptor());
    });
  }

  private static <T> CompletableFuture<T> inThread(Callable<T> work) {
    var result = new CompletableFuture<T>();
    Thread.ofPlatform()
        .daemon()
        .name("trimaran-test-server")
        .start(() -> {
          try {
            result.complete(work.call());
          } catch (Exception | Error e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  /** Returns the servers that have not been killed. */
  final List<Server> servers() {
    return List.copyOf(servers.values());
  }

  /** Returns whether a node's server has stopped without a kill, as it does after SHUTDOWN. */
  final boolean hasStopped(Node node) {
    Server server = servers.get(node.index);
    return server != null && server.hasStopped();
  }

  /** Returns the running servers that exchange messages with a majority of the nodes. */
  final List<Server> available() {
    return servers().stream()
        .filter(server -> server.isStarted() && hasMajority(server.node))
        .toList();
  }

  private boolean hasMajority(Node node) {
    return nodes.stream().filter(other -> node.reaches(other) && other.reaches(node)).count()
        > nodes.size() / 2;
  }

  /**
   * Returns the {@link #available} servers, and fails at once if a wait for them would be in vain.
   */
  final List<Server> requireAvailable() {
    List<Server> available = available();
    if (available.isEmpty()) {
      throw new IllegalStateException(
          "no majority of the nodes is running and connected; call heal() or resume() first");
    }
    return available;
  }

  final void disconnect(List<Node> victims) {
    servers().stream().filter(server -> victims.contains(server.node)).forEach(Server::disconnect);
  }

  /** Stops disconnected servers. */
  final CompletableFuture<Void> abort(List<Node> victims) {
    return CompletableFuture.allOf(
        victims.stream()
            .flatMap(node -> Stream.ofNullable(servers.remove(node.index)))
            .map(server ->
                inThread(() -> {
                  server.abort();
                  return server;
                }))
            .toArray(CompletableFuture[]::new));
  }

  /** Replaces all servers with empty ones. Their clients must reconnect. */
  final void restartEmpty(Deadline deadline) {
    restart(deadline, (node, data) -> {}, () -> {});
  }

  /** Fills the directory of a server that has not started. */
  interface InitialData {
    void write(Node node, Path directory) throws IOException;
  }

  /**
   * Replaces all servers. Their client ports stay open, and new connections wait until the servers
   * are ready. A client whose connection was rejected would still be backing off in the next test.
   */
  final void restart(Deadline deadline, InitialData initial, Runnable awaitReady) {
    var isReady = new CompletableFuture<Boolean>();
    List<Server> successors =
        nodes.stream().map(node -> new Server(node, layout, this::newConnection)).toList();
    servers.forEach((index, server) -> server.handOverPort(successors.get(index), isReady));
    try {
      disconnect(nodes);
      deadline.await("the servers to stop", abort(nodes));
      deleteFiles();
      createDirectory();
      deadline.await(
          "the servers to start",
          all(
              successors.stream()
                  .map(server -> start(server, initial).thenCompose(Function.identity()))
                  .toList()));
      awaitRecovery(deadline);
      awaitReady.run();
    } catch (RuntimeException e) {
      successors.stream()
          .filter(server -> !servers.containsValue(server))
          .forEach(Server::disconnect);
      throw e;
    } finally {
      isReady.complete(true);
    }
  }

  final void deleteFiles() {
    if (directory == null) {
      return;
    }
    try {
      FileTrees.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + directory, e);
    }
    directory = null;
  }
}
