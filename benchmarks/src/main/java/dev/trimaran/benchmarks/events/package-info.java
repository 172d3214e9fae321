/**
 * Compares the event store with PostgreSQL and Kafka. Each system has its own driver:
 *
 * <pre>
 *   EventsBenchmark ── EventRival ─┬─ TrimaranRival  hand-encoded gRPC on one event loop
 *         │                        ├─ PostgresRival  one connection and thread per writer
 *    EventsReport                  └─ KafkaRival     one broker, with Kafka's own client
 * </pre>
 */
@NullMarked
package dev.trimaran.benchmarks.events;

import org.jspecify.annotations.NullMarked;
