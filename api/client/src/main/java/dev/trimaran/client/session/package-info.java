/**
 * The client's session: one lease at a time, the keys attached to it, and the threads that use
 * them.
 *
 * <pre>
 * no lease ──first use──► valid ──not renewed in time, revoked, or closed──► lost
 *     ▲                                                                       │
 *     └───────────────── notify the owners of keys, revoke ◄──────────────────┘
 * </pre>
 *
 * <ol>
 *   <li>Validity counts from when a renewal was sent, so the client stops before the cluster does.
 *   <li>A lost lease never becomes valid again, because its holders have been told to stop.
 *   <li>A key has an owner before it is written. A key without an owner is therefore left over from
 *       a late put or a failed delete, and the sweep removes it.
 * </ol>
 */
@NullMarked
package dev.trimaran.client.session;

import org.jspecify.annotations.NullMarked;
