/**
 * Runs the cache within a server process. In a cache cluster, some nodes (the <em>voters</em>) run
 * a Raft group that replicates the <em>cluster table</em>, which records which nodes store which
 * keys.
 */
@NullMarked
package dev.trimaran.server.cache;

import org.jspecify.annotations.NullMarked;
