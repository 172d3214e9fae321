package dev.trimaran.cache.node.shell;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.node.execution.DirectReads;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.execution.StackProbe;
import dev.trimaran.cache.node.execution.StoreLock;
import dev.trimaran.cache.node.execution.StoreLock.Reads;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.persistence.Persistence;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of an embedded cache on the caller's thread, under the {@link StoreLock}. The
 * caller changes only memory. If its command has produced output for a socket, a record for an idle
 * log or an earlier timer, it schedules a <em>flush</em> on the event loop.
 */
public final class DirectCommands implements StoreLock.Sharing {

  private final EngineLoop execution;
  private final CacheEngine engine;
  private final InProcessClients clients;
  private final StoreLock lock;
  private final DirectReads reads;
  private final Executor loop;
  private final DurabilityQueue durabilityQueue;
  private final Consumer<Throwable> onFailure;

  /**
   * Every exclusive section resets this flag, in case a caller has failed to schedule its flush.
   */
  private boolean flushScheduled;

  /** Whether commands have produced output since the Redis clients last had no backlog. */
  private boolean producedOutput;

  /** The error that interrupted a command, after which the store may be inconsistent. */
  private @Nullable Throwable failure;

  DirectCommands(
      EngineLoop execution,
      InProcessClients clients,
      StoreLock lock,
      DirectReads reads,
      Executor loop,
      DurabilityQueue durabilityQueue,
      Consumer<Throwable> onFailure) {
    this.execution = execution;
    engine = execution.role().parts().engine();
    this.clients = clients;
    this.lock = lock;
    this.reads = reads;
    this.loop = loop;
    this.durabilityQueue = durabilityQueue;
    this.onFailure = onFailure;
  }

  /** Returns the path for the reads that need no command. */
  public DirectReads reads() {
    return reads;
  }

  /**
   * Opens a client for commands that neither block, nor run a script, nor administer the node.
   *
   * @param throttles whether to slow the caller down, by sending its request to the event loop
   */
  public Inside open(int database, BooleanSupplier throttles) {
    InProcessClient client = new InProcessClient(clients, database);
    return new Inside(
        requests -> throttles.getAsBoolean() ? handOff(client, requests) : ask(client, requests),
        () -> close(client));
  }

  private static CompletableFuture<byte[]> handOff(
      InProcessClient requester, Arguments[] requests) {
    StackProbe.checkRoomForHandoff();
    return requester.ask(requests);
  }

  private boolean tryLock(InProcessClient requester) {
    if (!lock.tryLockAsCaller()) {
      return false;
    }
    // Requests can still be queued just after CLIENT PAUSE has ended.
    if (failure != null || requester.current() != null) {
      lock.unlock();
      return false;
    }
    return true;
  }

  private CompletableFuture<byte[]> ask(InProcessClient requester, Arguments[] requests) {
    if (!tryLock(requester)) {
      return handOff(requester, requests);
    }
    CompletableFuture<byte[]> reply;
    boolean schedulesFlush;
    try {
      reply = whenDurable(run(requester, requests));
      schedulesFlush = !flushScheduled && needsFlush();
      flushScheduled |= schedulesFlush;
    } catch (RuntimeException | Error e) {
      failure = e; // The event loop reports the failure, because this stack may be exhausted.
      throw e;
    } finally {
      lock.unlock();
    }
    if (schedulesFlush) {
      // Under the lock, this call would wake the event loop only to make it wait.
      loop.execute(execution::flushed);
    }
    return reply;
  }

  private byte[] run(InProcessClient requester, Arguments[] requests) {
    long nowMs = execution.readClock();
    Client client = requester.client(engine);
    Reply reply = requester.outbox.reply();
    var exchange = new InProcessClient.Exchange(requests);
    while (exchange.hasRequest()) {
      engine.request(client, exchange.take(reply), reply, nowMs);
    }
    Checks.that(!client.isBlocked(), "a command on the caller's thread must not block");
    clients.countCommands(requests.length);
    engine.endBatch();
    return exchange.result(reply);
  }

  private CompletableFuture<byte[]> whenDurable(byte[] reply) {
    Persistence persistence = execution.persistence();
    if (persistence == null || persistence.isSettled()) {
      return CompletableFuture.completedFuture(reply);
    }
    CompletableFuture<byte[]> future = new CompletableFuture<>();
    durabilityQueue.add(() -> future.complete(reply), persistence.appended());
    return future;
  }

  private boolean needsFlush() {
    Persistence persistence = execution.persistence();
    return hasOutput()
        || (persistence != null && persistence.canStartWrite())
        || execution.needsEarlierAlarm();
  }

  private boolean hasOutput() {
    CacheListener listener = execution.listener();
    return listener != null && listener.hasPendingWork();
  }

  private void close(InProcessClient requester) {
    if (!tryLock(requester)) {
      requester.close();
      return;
    }
    try {
      if (requester.client != null) {
        engine.close(requester.client);
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void entered() {
    producedOutput |= flushScheduled && hasOutput();
    flushScheduled = false;
    if (failure != null && !clients.isClosed()) {
      clients.closeAll();
      onFailure.accept(failure);
    }
    long misses = reads.publishMisses();
    if (misses > 0) {
      engine.countCalls("get", misses);
      clients.countCommands(misses);
    }
  }

  /** Returns whether every command that a caller has started has also finished. */
  public boolean isConsistent() {
    return failure == null;
  }

  /**
   * A command may have to wait for the end of {@code CLIENT PAUSE}, or until a running snapshot has
   * written the old value. Callers could also produce messages much faster than a subscriber reads
   * them, which would disconnect the subscriber.
   */
  @Override
  public boolean allowsCommands() {
    Persistence persistence = execution.persistence();
    CacheListener listener = execution.listener();
    producedOutput = producedOutput && listener != null && listener.hasBacklog();
    return !execution.isClosed()
        && !execution.role().parts().store().frozen()
        && (persistence == null || !persistence.isWalking())
        && !producedOutput;
  }

  /** A read needs no command if the engine would answer it at once, and without reporting it. */
  @Override
  public Reads allowedReads() {
    Persistence persistence = execution.persistence();
    if (failure != null
        || execution.isClosed()
        || engine.interceptsReads()
        || (persistence != null && !persistence.isSettled())) {
      return Reads.NONE;
    }
    return engine.events().classes().publishes(KeyEvent.MISS) ? Reads.HITS : Reads.HITS_AND_MISSES;
  }
}
