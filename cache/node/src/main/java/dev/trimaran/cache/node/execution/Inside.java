package dev.trimaran.cache.node.execution;

import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.reply.Reply;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A client in the node's own process. Its methods may be called on any thread. */
public final class Inside implements AutoCloseable {

  /** The requests of one call of {@link #ask}, and their answer; on the loop only. */
  static final class Exchange {
    final CompletableFuture<byte[]> answer;
    private final List<Arguments> requests;
    private int taken;
    private byte @Nullable [] firstError;

    Exchange(List<Arguments> requests, CompletableFuture<byte[]> answer) {
      this.requests = requests;
      this.answer = answer;
    }

    boolean hasRequest() {
      return taken < requests.size();
    }

    /** The next request; clears the reply to the one before. */
    Arguments take(Reply reply) {
      if (taken > 0 && firstError == null && isError(reply)) {
        firstError = bytes(reply);
      }
      reply.clear();
      return requests.get(taken++);
    }

    /** The last reply; if that is an error, the first error, which is why {@code EXEC} aborts. */
    byte[] result(Reply reply) {
      if (reply.isSpilled()) {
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

  private final EngineLoop execution;

  private final int database;

  final LocalOutbox outbox = new LocalOutbox();

  /** The first is running or blocked, and the others wait for it. */
  private final ArrayDeque<Exchange> exchanges = new ArrayDeque<>(1);

  /** The first request opens it, on the loop. */
  @Nullable Client client;

  Inside(EngineLoop execution, int database) {
    this.execution = execution;
    this.database = database;
  }

  /**
   * Runs requests one after another, with no others in between.
   *
   * @return the reply of the last one, in RESP2, once it is as safe as the sync policy promises.
   *     Only the last request may block. Fails with an IllegalStateException when the cache is
   *     closed.
   */
  public CompletableFuture<byte[]> ask(Arguments... requests) {
    try {
      return execution.ask(this, List.of(requests));
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new IllegalStateException("the cache is closed", e));
    }
  }

  /** Adds an exchange; returns whether it is the only one, and so may run now. */
  boolean enqueue(List<Arguments> requests, CompletableFuture<byte[]> answer) {
    exchanges.add(new Exchange(requests, answer));
    return exchanges.size() == 1;
  }

  @Nullable Exchange current() {
    return exchanges.peek();
  }

  /** Removes the current exchange, and returns the next. */
  @Nullable Exchange advance() {
    exchanges.remove();
    return current();
  }

  /** To be called on the loop. */
  Client client(CacheEngine engine) {
    Client opened = client;
    if (opened == null) {
      opened = outbox.enter(engine);
      opened.session().database(database);
      client = opened;
    }
    return opened;
  }

  @Override
  public void close() {
    try {
      execution.forget(this);
    } catch (RejectedExecutionException e) {
      client = null; // It has ended with the loop.
    }
  }
}
