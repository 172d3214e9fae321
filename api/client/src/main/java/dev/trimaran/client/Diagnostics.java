package dev.trimaran.client;

import dev.trimaran.client.api.Health;
import dev.trimaran.client.api.Statistics;
import dev.trimaran.client.cache.SingleRequest;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.discovery.Locator;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.Session;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** The health checks and the statistics of a client. */
final class Diagnostics implements Statistics {
  private final Locator locator;
  private final Store store;
  private final Session session;
  private final EventLog events;
  private final String probeKey;

  Diagnostics(Locator locator, Store store, Session session, EventLog events, String namespace) {
    this.locator = locator;
    this.store = store;
    this.session = session;
    this.events = events;
    this.probeKey = namespace + "health";
  }

  /** Checks the systems in use, and adds the given problems. */
  Health health(List<String> others) {
    List<String> problems = new ArrayList<>();
    for (Service service : locator.inUse()) {
      try {
        probe(service);
      } catch (TrimaranException | EventLogException e) {
        if (!lacksOnlyPermission(e)) {
          problems.add(service.title() + ": " + e.getMessage());
        }
      }
    }
    problems.addAll(others);
    return new Health(problems);
  }

  private void probe(Service service) {
    switch (service) {
      case KV -> store.get(KvClient.bytes(probeKey));
      case CACHE -> SingleRequest.send(locator.locate(service), "PING");
      case EVENTS -> events.read(Read.stream("trimaran-health").atMost(1).upToDate());
    }
  }

  /**
   * A user may be restricted to particular keys or streams. A failed login is a problem, however.
   */
  private static boolean lacksOnlyPermission(RuntimeException failure) {
    Status.Code code =
        failure.getCause() instanceof KvException cause
            ? cause.code()
            : Status.fromThrowable(failure).getCode();
    return code == Status.Code.PERMISSION_DENIED;
  }

  @Override
  public long requests() {
    return store.counts().requests();
  }

  @Override
  public long failedRequests() {
    return store.counts().failures();
  }

  @Override
  public long unknownOutcomes() {
    return store.counts().unknownOutcomes();
  }

  @Override
  public long lostSessions() {
    return session.losses();
  }

  @Override
  public String toString() {
    return "Statistics[requests=%s, failedRequests=%s, unknownOutcomes=%s, lostSessions=%s]"
        .formatted(requests(), failedRequests(), unknownOutcomes(), lostSessions());
  }
}
