package dev.trimaran.server;

import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.base.hosting.HostedServer;
import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.node.model.LostDirectoryException;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.Setting;
import dev.trimaran.server.host.EtcdDirectory;
import dev.trimaran.server.identity.ClusterFile;
import dev.trimaran.server.identity.NodeRemovedException;
import dev.trimaran.server.identity.PeerAnswers;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.recovery.ClusterRecovery;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of an embedded member's server. Unlike {@link Lifecycle}, it never exits the JVM or
 * changes its settings.
 */
public final class GuestServer implements HostedServer {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");
  private static final String STATE = Setting.CLUSTER_STATE.key();

  private final CompletableFuture<Void> stopRequested = new CompletableFuture<>();

  /**
   * The thread that is starting the roles, and may be waiting for other members. Guarded by this.
   */
  private @Nullable Thread starting;

  private volatile @Nullable DirectPort direct;
  private volatile @Nullable Consumer<KvServer> afterStore;

  @Override
  public DirectPort store() {
    return (method, token, request, connection, replies) ->
        direct instanceof DirectPort port
            ? port.call(method, token, request, connection, replies)
            : null;
  }

  @Override
  public void startStoreFirst(Runnable pause) {
    Thread.ofPlatform().daemon().name("trimaran-classes").start(GuestServer::loadMessages);
    afterStore =
        store -> {
          CompletableFuture.anyOf(store.publish(), store.stopped(), stopRequested).join();
          direct = store.directPort();
          pause.run();
          if (stopRequested.isDone()) {
            throw new IllegalStateException("the server was stopped before it had started");
          }
        };
  }

  @Override
  public void run(Map<String, String> settings, Runnable onOpen, Runnable onReady)
      throws IOException {
    ServerConfig config = read(settings);
    Optional<String> objection = EtcdDirectory.objection(config.member().dataDir());
    if (objection.isPresent()) {
      throw new IOException(objection.get());
    }
    ServerTls tls = ServerTls.load(config);
    tls.warnings().forEach(LOG::warn);
    try (var _ = tls.startReloading()) {
      ClusterRecovery.beforeStart(
          config, tls, ConfigReader.forcesNewCluster(ResolvedSettings.ofKeys(settings)));
      boolean mayRejoin = !settings.containsKey(STATE);
      try {
        if (!mayRejoin || !hasLostDirectory(config, tls)) {
          serve(config, tls, onOpen, onReady);
          return;
        }
      } catch (IOException | CompletionException e) {
        // The members that know the former directory may have been unreachable at first.
        if (!mayRejoin
            || !(StartupErrors.unwrap(e) instanceof LostDirectoryException
                || hasLostDirectory(config, tls))) {
          throw e;
        }
      }
      LOG.warn(
          "{} has run before, but its data is missing from {}; it rejoins,"
              + " and copies the data from the other members before it votes",
          config.member().name(),
          config.member().dataDir());
      Map<String, String> rejoining = new HashMap<>(settings);
      rejoining.put(STATE, "rejoin");
      serve(read(rejoining), tls, onOpen, onReady);
    } catch (IOException | RuntimeException e) {
      if (!stopRequested.isDone()) {
        throw new IOException(StartupErrors.explain(config, e), e);
      }
      LOG.debug("failure during shutdown", e);
    } finally {
      direct = null;
    }
  }

  private static ServerConfig read(Map<String, String> settings) {
    try {
      return ConfigReader.read(ResolvedSettings.ofKeys(settings));
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** A founder must not rejoin at its first start, because a rejoin needs a leader. */
  private static boolean hasLostDirectory(ServerConfig config, ServerTls tls) throws IOException {
    return new ClusterFile(config.member().dataDir()).read().isEmpty()
        && PeerAnswers.ask(config.otherPeers(), config.selfSpec().peers().getFirst(), tls)
            .members()
            .stream()
            .flatMap(answer -> answer.identity().list().active().stream())
            .anyMatch(
                member -> member.name().equals(config.member().name()) && member.hasStarted());
  }

  private void serve(ServerConfig config, ServerTls tls, Runnable onOpen, Runnable onReady)
      throws IOException {
    RunningRoles roles = start(config, tls);
    CompletableFuture<Void> stopped = roles.anyStopped();
    try {
      if (roles.store() instanceof KvServer store) {
        direct = store.directPort();
      }
      onOpen.run();
      CacheServer cache = roles.cache();
      var _ =
          (cache == null ? roles.ready() : CompletableFuture.allOf(roles.ready(), cache.ready()))
              .thenRun(onReady);
      CompletableFuture.anyOf(stopped, stopRequested).exceptionally(failure -> failure).join();
      if (roles.isRemoved()) {
        throw new NodeRemovedException();
      }
      if (stopped.isDone()) {
        stopped.join();
        throw new IOException("a client has shut the server down");
      }
    } finally {
      if (stopped.isCompletedExceptionally()) {
        roles.abort();
      } else {
        close(roles);
      }
    }
  }

  private static void close(RunningRoles roles) {
    try {
      roles.close();
    } catch (RuntimeException e) {
      LOG.error("the member failed during shutdown", e);
      roles.abort();
    }
  }

  private RunningRoles start(ServerConfig config, ServerTls tls) throws IOException {
    synchronized (this) {
      if (stopRequested.isDone()) {
        throw new IOException("the server was stopped before it started");
      }
      starting = Thread.currentThread();
    }
    try {
      return RunningRoles.start(config, tls, afterStore);
    } finally {
      synchronized (this) {
        starting = null;
        Thread.interrupted(); // A late interrupt must not cut the shutdown short.
      }
    }
  }

  /** A single node waits for nobody, so its start needs no interrupt. */
  @Override
  public synchronized void stop() {
    if (stopRequested.complete(null) && starting != null && afterStore == null) {
      starting.interrupt();
    }
  }

  /** Loads some hundred classes on a second core, while the Raft host starts. */
  private static void loadMessages() {
    var _ =
        List.of(
            MembersGrpc.getServiceDescriptor(),
            KVGrpc.getServiceDescriptor(),
            WatchGrpc.getServiceDescriptor(),
            LeaseGrpc.getServiceDescriptor(),
            ClusterGrpc.getServiceDescriptor(),
            MaintenanceGrpc.getServiceDescriptor(),
            AuthGrpc.getServiceDescriptor(),
            ElectionGrpc.getServiceDescriptor());
  }
}
