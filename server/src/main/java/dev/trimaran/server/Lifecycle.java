package dev.trimaran.server;

import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.server.cache.CacheHeap;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.identity.NodeRemovedException;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.tls.ServerTls;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lifecycle of a server process: startup, and shutdown after a signal or a fatal error. */
final class Lifecycle {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** The timeout for a graceful shutdown. */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

  private Lifecycle() {}

  /**
   * Starts a server and returns. The server's threads keep the process alive.
   *
   * @return false if the server could not be started
   */
  static boolean start(
      ServerConfig config, ServerTls tls, Dialect dialect, List<String> warnings, PrintStream out) {
    warnings.forEach(LOG::warn);
    disableLeakDetection();
    if (config.roles().equals(Set.of(ServerConfig.Role.CACHE))) {
      CacheHeap.tune();
    }
    String name = config.member().name();
    AtomicBoolean stopping = new AtomicBoolean();
    RunningRoles node;
    try {
      node = startRoles(config, tls, stopping);
    } catch (NodeRemovedException e) {
      logRemoval(config);
      Thread.ofPlatform().start(() -> System.exit(0));
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.error("{} cannot start: {}", name, StartupErrors.explain(config, e));
      LOG.debug("cause of the startup failure", e);
      return false;
    } catch (Error e) {
      // Catch errors too, so that the caller exits the process. Otherwise the threads of the roles
      // that have already started would keep the process alive, and /livez would keep succeeding.
      LOG.error("{} cannot start", name, e);
      return false;
    }
    var _ =
        node.anyStopped()
            .whenComplete((result, failure) -> {
              if (node.isRemoved()) {
                logRemoval(config);
              }
              if (failure == null || node.isRemoved()) {
                // A client requested a shutdown, or this node was removed. Stop all roles.
                Thread.ofPlatform().start(() -> System.exit(0));
              } else if (stopping.compareAndSet(false, true)) {
                report(config, StartupErrors.unwrap(failure));
                Thread.ofPlatform().start(() -> Runtime.getRuntime().halt(1));
              }
            });
    var _ = node.ready().thenRun(() -> announce(config, node, dialect, out));
    return true;
  }

  /**
   * Starts the roles. A signal during the cache's load shuts the stores down gracefully, because
   * they may already lead their groups. The load itself is abandoned, as in a crash.
   */
  private static RunningRoles startRoles(ServerConfig config, ServerTls tls, AtomicBoolean stopping)
      throws IOException {
    String name = config.member().name();
    try {
      return RunningRoles.startProcess(
          config,
          tls,
          node ->
              Runtime.getRuntime()
                  .addShutdownHook(new Thread(() -> stop(node, name, stopping), "trimaran-stop")));
    } catch (IOException | RuntimeException | Error e) {
      stopping.set(true); // The roles have been closed.
      throw e;
    }
  }

  private static void logRemoval(ServerConfig config) {
    LOG.warn(
        "{} has been removed from its cluster and exits. Its data directory {} was kept, and cannot"
            + " be used again; delete it, because it holds a copy of the cluster's data. To add this"
            + " machine again, run 'trimaran member add' and start it on an empty directory",
        config.member().name(),
        config.member().dataDir());
  }

  private static void report(ServerConfig config, Throwable failure) {
    String name = config.member().name();
    if (failure instanceof RefusedByClusterException) {
      LOG.error("{} was rejected by the cache cluster: {}", name, failure.getMessage());
    } else {
      LOG.error(
          "{} has failed with a fatal error, which ends this process: {}",
          name,
          failure instanceof IOException
              ? StartupErrors.explain(config, failure)
              : failure.toString());
    }
  }

  /**
   * Disables Netty's leak detection, which records a stack trace for every 128th buffer and adds 2%
   * to the cost of a small request. Leak detection remains enabled in tests of the server.
   */
  private static void disableLeakDetection() {
    if (System.getProperty("io.netty.leakDetection.level") == null) {
      ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }
  }

  /** Prints the {@code ready:} lines that scripts and launchers wait for. */
  private static void announce(
      ServerConfig config, RunningRoles node, Dialect dialect, PrintStream out) {
    String name = config.member().name();
    CacheServer cache = node.cache();
    if (cache != null) {
      String cluster =
          config
              .cache()
              .ring()
              .map(ring -> ", cluster clients on " + ring.clusterListen())
              .orElse("");
      var _ =
          cache
              .ready()
              .thenRun(() ->
                  printReady(
                      out,
                      "%s serves Redis clients on %s%s"
                          .formatted(name, addresses(cache), cluster)));
    }
    EventServer events = node.events();
    if (events != null) {
      printReady(out, name + " serves the event store on " + events.address());
    }
    KvServer store = node.store();
    if (store != null) {
      announce(config, store, dialect, out);
    }
  }

  /** Prints the line with one write, because the log often goes to the same file. */
  private static void printReady(PrintStream out, String text) {
    out.print("ready: " + text + System.lineSeparator());
    out.flush();
  }

  private static List<String> addresses(CacheServer cache) {
    return cache.addresses().stream()
        .map(address -> address.getAddress().getHostAddress() + ":" + address.getPort())
        .toList();
  }

  private static void announce(
      ServerConfig config, KvServer node, Dialect dialect, PrintStream out) {
    String name = config.member().name();
    LOG.info(
        "published {Name:{} ClientURLs:{}} to cluster {}",
        name,
        config.client().advertisedUrls(),
        node.clusterId());
    String version = config.client().etcdVersion().orElse(KvServer.ETCD_VERSION);
    LOG.info("enabled capabilities for version {}", version.substring(0, version.lastIndexOf('.')));
    LOG.info("ready to serve client requests");
    if (dialect == Dialect.ETCD) {
      for (HostPort address : config.client().listen()) {
        if (config.security().clients().filter(tls -> tls.isEnforcedOn(address)).isPresent()) {
          LOG.info("serving client requests on {}", address);
        } else {
          LOG.warn(
              "serving insecure client requests on {}, this is strongly discouraged!", address);
        }
      }
    }
    printReady(
        out,
        "%s (member %s of cluster %s) serves clients on %s, peers on %s"
            .formatted(
                name,
                node.memberId(),
                node.clusterId(),
                config.client().listen(),
                config.member().peerListen()));
  }

  private static void stop(RunningRoles node, String name, AtomicBoolean stopping) {
    if (!stopping.compareAndSet(false, true)) {
      return;
    }
    LOG.info(
        "{} is shutting down: failing readiness checks, finishing client calls and transferring"
            + " leadership",
        name);
    Thread closing = Thread.ofPlatform().daemon().name("trimaran-close").start(node::close);
    try {
      await(node);
      closing.join(SHUTDOWN_TIMEOUT);
      LOG.info("{} has stopped", name);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException e) {
      LOG.error(
          "{} did not shut down within {}; exiting without finishing the shutdown",
          name,
          SHUTDOWN_TIMEOUT);
    } catch (ExecutionException e) {
      LOG.error("{} failed during shutdown: {}", name, String.valueOf(e.getCause()));
    }
  }

  /**
   * Waits for all roles to stop. The timeout is extended while the cache is handing its data over
   * to other nodes or writing its final snapshot.
   */
  private static void await(RunningRoles node)
      throws InterruptedException, ExecutionException, TimeoutException {
    while (true) {
      try {
        node.allStopped().get(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return;
      } catch (TimeoutException e) {
        if (!node.isSaving()) {
          throw e;
        }
      }
    }
  }
}
