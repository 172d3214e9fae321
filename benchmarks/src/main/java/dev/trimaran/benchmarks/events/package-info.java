/**
 * Compares the event store with PostgreSQL and Kafka. Each system has its own driver:
 *
 * <pre>
 *   EventsBenchmark ── EventSystem ┬─ TrimaranSystem  hand-encoded gRPC on one event loop
 *         │                        ├─ PostgresSystem  one connection and thread per writer
 *    EventsReport                  └─ KafkaSystem     one broker, with Kafka's own client
 * </pre>
 */
@NullMarked
package dev.trimaran.benchmarks.events;

import org.jspecify.annotations.NullMarked;
