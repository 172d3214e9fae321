package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * An in-process client of a cache node, which sends Redis commands without using a socket. {@link
 * #ask} and {@link #close} may be called from any thread.
 */
final class InProcessClient {

  /** A call that waits on the event loop, and the future for its reply. */
  record Queued(Exchange exchange, CompletableFuture<byte[]> future) {}

  /** The requests of one call. */
  static final class Exchange {
    private final Arguments[] requests;
    private int taken;
    private byte @Nullable [] firstError;

    Exchange(Arguments[] requests) {
      this.requests = requests;
    }

    boolean hasRequest() {
      return taken < requests.length;
    }

    /** Returns the next request and clears the reply to the previous request. */
    Arguments take(Reply reply) {
      if (taken > 0 && firstError == null && isError(reply)) {
        firstError = bytes(reply);
      }
      reply.clear();
      return requests[taken++];
    }

    /**
     * Returns the reply to the last request. If that reply is an error and an earlier request also
     * failed, returns the earliest error instead. For an aborted transaction, the earliest error
     * gives the cause, while the error from {@code EXEC} does not.
     */
    byte[] result(Reply reply) {
      if (reply.hasOverflowed()) {
        reply.clear();
        reply.error("ERR the reply exceeds the maximum array size");
      }
      return firstError != null && isError(reply) ? firstError : bytes(reply);
    }

    private static boolean isError(Reply reply) {
      return reply.length() > 0 && reply.array()[0] == '-';
    }

    private static byte[] bytes(Reply reply) {
      return Arrays.copyOf(reply.array(), reply.length());
    }
  }

  private final InProcessClients execution;

  private final int database;

  final LocalOutbox outbox = new LocalOutbox();

  /** The queued calls. The first is running or blocked, and the others wait for it. */
  private final ArrayDeque<Queued> exchanges = new ArrayDeque<>(1);

  /** The engine's state for this client. It is created by the first request. */
  @Nullable Client client;

  InProcessClient(InProcessClients execution, int database) {
    this.execution = execution;
    this.database = database;
  }

  CompletableFuture<byte[]> ask(Arguments... requests) {
    try {
      return execution.ask(this, List.of(requests));
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new IllegalStateException("the cache is closed", e));
    }
  }

  /** Queues an exchange. Returns whether it is the only one and can therefore run now. */
  boolean enqueue(List<Arguments> requests, CompletableFuture<byte[]> future) {
    exchanges.add(new Queued(new Exchange(requests.toArray(Arguments[]::new)), future));
    return exchanges.size() == 1;
  }

  @Nullable Queued current() {
    return exchanges.peek();
  }

  /** Removes the current exchange, and returns the next. */
  @Nullable Queued advance() {
    exchanges.remove();
    return current();
  }

  /** Returns the engine's client, opening it on first use. */
  Client client(CacheEngine engine) {
    Client opened = client;
    if (opened == null) {
      opened = outbox.openClient(engine);
      opened.session().database(database);
      client = opened;
    }
    return opened;
  }

  void close() {
    try {
      execution.close(this);
    } catch (RejectedExecutionException e) {
      client = null; // The event loop has already stopped.
    }
  }
}
