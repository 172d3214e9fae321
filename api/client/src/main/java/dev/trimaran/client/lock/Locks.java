package dev.trimaran.client.lock;

import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.FencedLock;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.session.Workers;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Creates the locks and elections of one client. */
public final class Locks {
  private final Store store;
  private final Session session;
  private final Workers workers;
  private final LockQueue.Shared shared;
  private final Map<ThreadLock.Owner, ThreadLock.Hold> holds = new ConcurrentHashMap<>();

  public Locks(Store store, Session session, Workers workers, Namespace namespace) {
    this.store = store;
    this.session = session;
    this.workers = workers;
    this.shared = new LockQueue.Shared(namespace);
  }

  public FencedLock lock(String name) {
    return new QueuedLock(new LockQueue(store, session, shared, name), holds);
  }

  public Election election(String name) {
    return new QueuedElection(new LockQueue(store, session, shared, name), workers);
  }
}
