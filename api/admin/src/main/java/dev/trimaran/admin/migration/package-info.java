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
 * <p>Each system has its importer in a subpackage. The package {@code job} describes their shared
 * steps, and the guards that protect the target's data.
 */
@NullMarked
package dev.trimaran.admin.migration;

import org.jspecify.annotations.NullMarked;
