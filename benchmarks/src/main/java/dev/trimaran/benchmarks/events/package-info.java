/**
 * Compares the event store with PostgreSQL and Kafka. {@code EventsBenchmark} drives each system
 * through an implementation of {@code EventSystem}, and {@code EventsReport} formats the results.
 * The diagram shows how each implementation sends its requests.
 *
 * <pre>
 *   EventsBenchmark ── EventSystem ┬─ TrimaranSystem  a minimal gRPC client on one event loop
 *         │                        ├─ PostgresSystem  one connection and thread per writer
 *    EventsReport                  └─ KafkaSystem     Kafka's own client
 * </pre>
 */
@NullMarked
package dev.trimaran.benchmarks.events;

import org.jspecify.annotations.NullMarked;
