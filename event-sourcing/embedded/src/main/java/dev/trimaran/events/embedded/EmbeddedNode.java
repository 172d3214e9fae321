package dev.trimaran.events.embedded;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.base.reflect.ProtobufVersion;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.log.EventLogContext;
import dev.trimaran.events.node.log.EventLogService;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.events.node.vault.DecryptingReader;
import dev.trimaran.events.node.vault.EncryptingWriter;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.events.node.vault.SubjectsService;
import dev.trimaran.events.node.vault.Vault;
import dev.trimaran.events.node.write.IdempotentWriter;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.events.node.write.UndeletingWriter;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.io.loop.ThreadLoops;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * One embedded event store node, together with its data directory and its in-process gRPC service.
 */
final class EmbeddedNode implements AutoCloseable {

  private static final long SCAVENGE_POLL_MS = 20;

  private final FileDisk disk;
  private final RaftGroups groups;
  private final EventNode node;
  private final Server server;
  private final @Nullable Vault vault;

  private EmbeddedNode(
      FileDisk disk, RaftGroups groups, EventNode node, @Nullable Vault vault, Server server) {
    this.vault = vault;
    this.disk = disk;
    this.groups = groups;
    this.node = node;
    this.server = server;
  }

  /** The identity, directory and network of a node. */
  record EmbeddedNodeContext(
      NodeId self,
      Set<NodeId> all,
      Path directory,
      Network network,
      String name,
      @Nullable MasterKeys masterKeys) {}

  /**
   * Starts the node from the state in its directory. The node is started from a daemon thread, so
   * that all threads that the node creates are daemon threads too. An application that forgets to
   * close the node can therefore still exit.
   *
   * @throws IOException if the directory is in use or corrupt; the message explains how to fix the
   *     problem
   */
  static EmbeddedNode start(EmbeddedNodeContext context) throws IOException {
    ProtobufVersion.check();
    var opening = new FutureTask<>(() -> open(context));
    Thread starter = Thread.ofPlatform().daemon().name(context.self() + "-start").start(opening);
    boolean interrupted = false;
    while (starter.isAlive()) {
      try {
        starter.join();
      } catch (InterruptedException e) {
        interrupted = true; // keep waiting, because no other code could close a half-started node
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return switch (opening.state()) {
      case SUCCESS -> opening.resultNow();
      case FAILED, CANCELLED, RUNNING -> throw rethrow(opening.exceptionNow());
    };
  }

  private static IOException rethrow(Throwable failure) {
    return switch (failure) {
      case IOException known -> known;
      case RuntimeException known -> throw known;
      case Error known -> throw known;
      default -> new IOException("the event store failed to start", failure);
    };
  }

  private static EmbeddedNode open(EmbeddedNodeContext context) throws IOException {
    FileDisk disk = FileDisk.open(context.directory(), context.self().toString());
    RaftGroups groups = null;
    EventNode node = null;
    Vault vault = null;
    try {
      if (context.masterKeys() == null && Vault.existsOn(disk)) {
        throw new IOException(
            "the event store in "
                + context.directory()
                + " has encrypted personal data; open it with the same master key file as before");
      }
      World world =
          new World(
              new SystemClock(),
              new SystemRandomness(),
              disk,
              context.network(),
              new ThreadLoops(context.self().toString()));
      groups = RaftGroups.open(world);
      RaftNodeConfig raft =
          RaftNodeConfig.of(context.self(), EventNodeConfig.EMBEDDED_CLUSTER, context.all());
      node = EventNode.start(groups, world, EventNodeConfig.of(raft));
      if (context.masterKeys() != null) {
        vault = Vault.start(groups, raft, context.masterKeys(), () -> "", node.tables());
        vault.verify();
      }
      return new EmbeddedNode(disk, groups, node, vault, serve(context.name(), node, vault, world));
    } catch (IOException | RuntimeException | Error e) {
      stop(disk, groups, node, vault);
      throw e;
    }
  }

  private static Server serve(String name, EventNode node, @Nullable Vault vault, World world)
      throws IOException {
    var truncation = new Truncation(node.reader(), world.randomness());
    var known = new IdempotentWriter(node.writer(), node.reader());
    var decrypting =
        vault == null
            ? null
            : new DecryptingReader(node.reader(), node.links(), node.queries(), vault);
    var ports =
        new EventLogContext(
            decrypting == null ? node.reader() : decrypting,
            decrypting == null ? node.queries() : decrypting,
            new EncryptingWriter(
                new UndeletingWriter(known, node.reader(), truncation), vault, node.reader()),
            truncation,
            node.raft()::readIndex,
            world.clock(),
            world.randomness(),
            new CallMemory(node.memory(), world.clock()));
    return InProcessServerBuilder.forName(name)
        .directExecutor()
        .addService(new EventLogService(ports))
        .addService(new SubjectsService(vault))
        .build()
        .start();
  }

  /** Opens a channel to the in-process server of a node. */
  static ManagedChannel channel(String name) {
    return InProcessChannelBuilder.forName(name).directExecutor().build();
  }

  /**
   * Returns a future that completes when there is a leader and this node has applied all previously
   * committed entries.
   */
  CompletableFuture<Long> ready() {
    return node.raft().readIndex();
  }

  /** Runs a scavenge of its own, because a running one does not cover the latest deletions. */
  synchronized void scavenge() throws InterruptedException {
    Scavenging.Run run;
    do {
      try {
        run = node.scavenging().start();
      } catch (CompletionException e) {
        throw new EventLogException(
            Kind.UNAVAILABLE, "the scavenge did not start: " + e.getCause(), e);
      }
      while (isRunning(run)) {
        Thread.sleep(SCAVENGE_POLL_MS);
      }
    } while (!run.started());
  }

  private boolean isRunning(Scavenging.Run run) {
    ScavengeStatus status = node.scavenging().status();
    if (node.raft().stopped().isDone()) {
      throw new EventLogException(
          Kind.UNAVAILABLE, "the store has stopped; the scavenge continues at its next start");
    }
    if (!status.id().equals(run.id())) {
      return true;
    }
    if (!status.problem().isEmpty()) {
      throw new EventLogException(
          Kind.UNAVAILABLE,
          "the scavenge is paused, and continues when you fix the cause: " + status.problem());
    }
    return status.state() == ScavengeStatus.State.RUNNING;
  }

  /** Returns whether this node is the leader. */
  boolean isLeader() {
    View view = node.raft().view();
    return view.self().equals(view.leader());
  }

  @SuppressWarnings("try") // the resources are only closed
  private static void stop(
      FileDisk disk, @Nullable RaftGroups groups, @Nullable EventNode node, @Nullable Vault vault) {
    try (disk;
        groups;
        node;
        vault) {
      // Closes the resources in reverse order. The directory is unlocked even if closing another
      // resource fails.
    }
  }

  /** Stops the node, after transferring leadership if there is another node. */
  @Override
  public void close() {
    server.shutdown();
    stop(disk, groups, node, vault);
    server.shutdownNow();
  }
}
