package dev.trimaran.chaos.process.watch;

import static dev.trimaran.raft.client.KvClient.bytes;
import static dev.trimaran.raft.client.KvClient.join;

import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.watch.Mirror.Change;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Changes keys, grants leases and compacts the history, while {@link Watcher}s follow the keys. */
public final class WatchedKeys implements AutoCloseable {

  private static final String PREFIX = "watched/";
  private static final int KEYS = 8;
  private static final int WATCHERS = 2;
  private static final Duration PAUSE = Duration.ofMillis(40);
  private static final Duration LEASE_TTL = Duration.ofSeconds(2);

  /** How long leases may outlast the workload, and watchers may take to catch up. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);

  private final KvClient client;
  private final Random random;
  private final List<Watcher> watchers = new ArrayList<>();
  private final List<Thread> watching = new ArrayList<>();
  private final Thread writer = Thread.ofVirtual().name("chaos-watched").unstarted(this::write);
  private final List<Change> acknowledged = new ArrayList<>();

  /** For each key whose lease is left to expire, the time before which that must not happen. */
  private final Map<String, Long> earliestExpiryNanos = new ConcurrentHashMap<>();

  private final Set<String> expiredEarly = ConcurrentHashMap.newKeySet();
  private volatile List<String> endpoints;
  private volatile boolean stopped;
  private long lastRevision;
  private int leases;
  private int compactions;

  /** Creates the clients without starting them. */
  public WatchedKeys(List<String> endpoints, Connector connector, long seed) {
    this.endpoints = endpoints;
    client =
        connector.keyValue(
            KvClientConfig.of(endpoints)
                .withChoice(KvClientConfig.Choice.ROUND_ROBIN)
                .withTimeout(Duration.ofSeconds(2)));
    random = new Random(seed);
    for (int i = 1; i <= WATCHERS; i++) {
      watchers.add(new Watcher(() -> this.endpoints, connector, this::checkExpiries, seed + i));
    }
  }

  static RangeRequest.Builder all() {
    return RangeRequest.newBuilder().setKey(bytes(PREFIX)).setRangeEnd(bytes("watched0"));
  }

  public void start() {
    watchers.forEach(each -> watching.add(Thread.ofVirtual().name("chaos-watcher").start(each)));
    writer.start();
  }

  public void useEndpoints(List<String> next) {
    endpoints = next;
    client.setEndpoints(next);
  }

  private void write() {
    for (int number = 0; !stopped; number++) {
      String key = PREFIX + random.nextInt(KEYS);
      try {
        switch (random.nextInt(10)) {
          case 0 -> compact();
          case 1 -> lease(PREFIX + "leased/" + number);
          case 2, 3, 4 -> delete(key);
          default -> put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("v" + number)));
        }
      } catch (KvException e) {
        // The watchers' checks hold whether or not the request has taken effect.
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void put(PutRequest.Builder request) {
    long revision = join(client.put(request.build())).getHeader().getRevision();
    acknowledged(request.getKey().toStringUtf8(), revision);
  }

  private void delete(String key) {
    DeleteRangeResponse response =
        join(client.delete(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build()));
    if (response.getDeleted() > 0) {
      acknowledged(key, response.getHeader().getRevision());
    }
  }

  private void acknowledged(String key, long revision) {
    acknowledged.add(new Change(key, revision));
    lastRevision = revision;
  }

  /** Two keys share the lease, so that its end is one revision with two events. */
  private void lease(String name) {
    long earliestNanos = System.nanoTime() + LEASE_TTL.toNanos();
    var grant = LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL.toSeconds());
    long lease = join(client.leaseGrant(grant.build())).getID();
    leases++;
    boolean expires = random.nextBoolean();
    for (String key : List.of(name + "/a", name + "/b")) {
      if (expires) {
        earliestExpiryNanos.put(key, earliestNanos);
      }
      put(PutRequest.newBuilder().setKey(bytes(key)).setLease(lease));
    }
    if (!expires) {
      join(client.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
    }
  }

  /** Compacts at the last change, which is often a deletion that a watcher has yet to receive. */
  private void compact() {
    if (lastRevision > 0) {
      join(client.compact(CompactionRequest.newBuilder().setRevision(lastRevision).build()));
      compactions++;
    }
  }

  private void checkExpiries(WatchResponse response) {
    for (Event event : response.getEventsList()) {
      String key = event.getKv().getKey().toStringUtf8();
      Long earliestNanos = earliestExpiryNanos.get(key);
      if (event.getType() == Event.EventType.DELETE
          && earliestNanos != null
          && System.nanoTime() - earliestNanos < 0) {
        expiredEarly.add(key);
      }
    }
  }

  /** Stops changing keys. The watchers continue until {@link #close}. */
  public void stop() throws InterruptedException {
    stopped = true;
    if (writer.isAlive()) {
      writer.join();
    }
  }

  /** Waits until all leases have ended, and the watchers have seen that. */
  public Findings awaitQuiet() throws InterruptedException {
    long deadline = System.nanoTime() + SETTLE_TIMEOUT.toNanos();
    Findings problem;
    do {
      Thread.sleep(PAUSE);
      problem = unsettled();
    } while (!problem.ok() && System.nanoTime() - deadline < 0);
    return problem;
  }

  private Findings unsettled() {
    RangeResponse stored;
    try {
      stored = join(client.range(all().build()));
    } catch (KvException e) {
      return Findings.inconclusive("the watched keys could not be read at the end: " + e.text());
    }
    for (KeyValue each : stored.getKvsList()) {
      if (each.getLease() != 0) {
        return Findings.violated(List.of(each.getKey().toStringUtf8() + " outlasts its lease"));
      }
    }
    long revision = stored.getHeader().getRevision();
    return watchers.stream().allMatch(each -> each.mirror.revision() >= revision)
        ? Findings.NONE
        : Findings.violated(List.of("a watch does not reach revision " + revision));
  }

  /** Checks what the watchers have received. Call this after {@link #stop}. */
  public Findings check() {
    List<String> violations = new ArrayList<>();
    watchers.forEach(each -> violations.addAll(each.mirror.violations(acknowledged)));
    if (!expiredEarly.isEmpty()) {
      violations.add("leases expired before their TTL: " + expiredEarly);
    }
    return new Findings(violations, events() == 0 ? List.of("no watch got an event") : List.of());
  }

  private int events() {
    return watchers.stream().mapToInt(each -> each.mirror.events()).sum();
  }

  /** Describes how much was tested. */
  public String summary() {
    return "%s events, %s leases, %s compactions (%s overtook a watch)"
        .formatted(
            events(),
            leases,
            compactions,
            watchers.stream().mapToInt(each -> each.mirror.compactions()).sum());
  }

  @Override
  public void close() {
    stopped = true;
    watching.forEach(Thread::interrupt);
    client.close();
  }
}
