/**
 * Copies the data of a running Redis, Valkey, etcd or KurrentDB into a running cluster.
 *
 * <pre>{@code
 * var old = new ServiceConfig(List.of("old:6379"), Credentials.NONE, Duration.ofSeconds(30));
 * var source = new Source(Service.CACHE, old, Optional.empty());
 * var target = new Target(old.withAddresses(List.of("new:6379")));
 * var report = new Import(source, target, ImportOptions.DEFAULT, ProgressListener.NONE).run();
 * report.requireNoDifferences();
 * }</pre>
 *
 * <p>{@link dev.trimaran.operations.importer.Import} chooses one of three importers. Read {@code
 * job} first, because it describes the steps that they share, and the guards that protect the
 * target.
 *
 * <pre>
 *   redis    Redis or Valkey, into the cache
 *   etcd     etcd, into the key-value store
 *   events   KurrentDB or the toolkit's PostgreSQL log, into the event store
 *   job      the shared steps and guards
 *   model    the source, the target, the options and the report
 * </pre>
 */
@NullMarked
package dev.trimaran.operations.importer;

import org.jspecify.annotations.NullMarked;
