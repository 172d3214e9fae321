package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.notification.KeyListener;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.node.execution.StoreLock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Runs the requests of all {@link InProcessClient}s of a node on the event loop. */
final class InProcessClients {

  private final EngineLoop execution;
  private final Executor loop;
  private final BusyScript script;
  private final CacheEngine engine;
  private final StoreLock storeLock;
  private final Set<CompletableFuture<byte[]>> blocked = new HashSet<>();
  private boolean closed;
  private long commands;

  InProcessClients(
      EngineLoop execution,
      Executor loop,
      BusyScript script,
      CacheEngine engine,
      StoreLock storeLock) {
    this.execution = execution;
    this.loop = loop;
    this.script = script;
    this.engine = engine;
    this.storeLock = storeLock;
  }

  /** Returns the number of requests that have been executed. */
  long commands() {
    return commands;
  }

  /** Counts requests that were executed on the threads of callers. */
  void countCommands(long count) {
    commands += count;
  }

  boolean isClosed() {
    return closed;
  }

  /** Sets the listener for key changes. May be called from any thread. */
  CompletableFuture<Void> listen(KeyListener sink) {
    CompletableFuture<Void> installed = new CompletableFuture<>();
    try {
      submit(() -> {
        engine.keyChanges().listener(sink);
        installed.complete(null);
      });
    } catch (RejectedExecutionException e) {
      throw new IllegalStateException("the cache is closed", e);
    }
    return installed;
  }

  /** Submits requests, and returns the reply to the last one. May be called from any thread. */
  CompletableFuture<byte[]> ask(InProcessClient requester, List<Arguments> requests) {
    CompletableFuture<byte[]> future = new CompletableFuture<>();
    submit(() -> {
      if (closed || script.isAborted()) {
        future.completeExceptionally(new IllegalStateException("the cache is closed"));
      } else if (requester.enqueue(requests, future)) {
        proceed(requester);
      } else {
        blocked.add(future);
      }
    });
    return future;
  }

  /** Unlike {@link BusyScript#execute}, this method throws if the event loop has stopped. */
  private void submit(Runnable task) {
    loop.execute(() -> script.runOrDefer(task));
  }

  /**
   * Runs a client's queued requests until one blocks. A queue is needed because many threads share
   * a client and {@code CLIENT PAUSE} can delay any request.
   */
  private void proceed(InProcessClient requester) {
    long nowMs = execution.readClock();
    Client client = requester.client(engine);
    Reply reply = requester.outbox.reply();
    for (InProcessClient.Queued next = requester.current();
        next != null;
        next = requester.advance()) {
      storeLock.lock();
      try {
        while (!client.isBlocked() && next.exchange().hasRequest()) {
          commands++;
          engine.request(client, next.exchange().take(reply), reply, nowMs);
        }
      } finally {
        storeLock.unlock();
      }
      if (client.isBlocked()) {
        blocked.add(next.future());
        requester.outbox.onUnblocked(() -> submit(() -> proceed(requester)));
        break;
      }
      complete(next.future(), next.exchange().result(reply));
    }
    execution.endInProcessBurst();
  }

  /** Completes the future once the changes are as durable as the sync policy requires. */
  private void complete(CompletableFuture<byte[]> future, byte[] bytes) {
    blocked.remove(future);
    execution.whenDurable(() -> future.complete(bytes));
  }

  /** Closes one client. May be called from any thread. */
  void close(InProcessClient requester) {
    submit(() -> {
      if (requester.client != null) {
        engine.close(requester.client);
      }
    });
  }

  /**
   * Fails all blocked requests and rejects further requests, because their changes would be missing
   * from the log and the final snapshot.
   */
  void closeAll() {
    closed = true;
    for (CompletableFuture<byte[]> waiting : List.copyOf(blocked)) {
      waiting.completeExceptionally(new IllegalStateException("the cache is closed"));
    }
    blocked.clear();
  }
}
