/**
 * Continues a cluster from one survivor after the loss of a majority: {@code trimaran server
 * --recover} and etcd's {@code --force-new-cluster}. See {@code docs/operations/recovery.md}.
 *
 * <pre>
 *   lock the directory -> read every group -> ask the peers -> report
 *                                                                |  only with --yes, and only
 *                                                                v  if no majority answers
 *   create the marker -> recover each group -> replace the member list -> delete the marker
 * </pre>
 *
 * <p>No server starts while the marker exists, because some groups may still have their old voters.
 * Every step can be repeated, so the remedy for a crash is to run the same command again.
 */
@NullMarked
package dev.trimaran.server.recovery;

import org.jspecify.annotations.NullMarked;
