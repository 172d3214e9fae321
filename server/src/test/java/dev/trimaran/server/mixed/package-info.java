/**
 * Checks the promise of a rolling upgrade: while one node still runs the earlier release, nothing
 * that clients do through upgraded nodes keeps that release from leading, or the upgraded nodes
 * from being rolled back.
 *
 * <pre>
 *   n1   n2   n3    leader   clients
 *   old  new  old
 *   new  new  old   n1       use every feature through n1
 *   new  new  old   n3       use every feature through n1 again; verify through n3
 *   old  down old   n1       verify through n1, which has replayed what the new release stored
 * </pre>
 *
 * <p>To cover a new feature, add a {@link dev.trimaran.server.mixed.Feature} to the list of its
 * system: {@code KeyValueFeatures}, {@code EventFeatures} or {@code CacheFeatures}. A new write
 * command of the cache needs only a line in {@code cache-commands.txt}.
 */
@NullMarked
package dev.trimaran.server.mixed;

import org.jspecify.annotations.NullMarked;
