/**
 * Compares the event store with PostgreSQL and Kafka. The diagram shows how each implementation of
 * {@code EventSystem} sends its requests.
 *
 * <pre>
 *   EventsCommand ── EventSystem ┬─ TrimaranSystem  a minimal gRPC client on one event loop
 *                                ├─ PostgresSystem  one connection and thread per writer
 *                                └─ KafkaSystem     Kafka's own client
 * </pre>
 *
 * <p>{@code EventOperationsCommand} starts the same servers, and runs each {@code Operation}
 * through an {@code OperationClient}. {@code ToolkitCommand} runs each {@code BankLoad} on a {@code
 * Bank}.
 */
@NullMarked
package dev.trimaran.benchmarks.events;

import org.jspecify.annotations.NullMarked;
