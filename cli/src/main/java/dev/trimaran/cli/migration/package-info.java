/**
 * {@code trimaran import}, which copies the data of a running Redis, Valkey, etcd or KurrentDB into
 * a running cluster. Each system has its importer in a subpackage.
 */
@NullMarked
package dev.trimaran.cli.migration;

import org.jspecify.annotations.NullMarked;
