package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Clock;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The dependencies of {@link Persistence}: the cache's event loop, clock, memory and callbacks.
 *
 * @param background runs one step of long work on the event loop, without delaying the clients
 */
public record PersistenceContext(
    Executor loop,
    Executor background,
    Clock clock,
    WriteBuffers buffers,
    Consumer<Throwable> onFailure,
    Runnable onProgress) {}
