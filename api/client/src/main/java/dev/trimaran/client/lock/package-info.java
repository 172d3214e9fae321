/**
 * Locks and elections in etcd's key layout. Each acquisition puts a key under {@code name/}, and
 * the lowest create revision holds the lock.
 *
 * <pre>
 * billing/7a-1 (revision 12)  ◄─watches─  billing/9c-4 (15)  ◄─watches─  billing/7a-2 (16)
 * </pre>
 *
 * <p>A waiter reads the queue again when its predecessor disappears, because the predecessor may
 * have been a waiter that timed out. The same read confirms that the waiter's own key still exists.
 *
 * <p>Each key ends with the {@link dev.trimaran.client.lock.Namespace} of its client, which the
 * diagram omits.
 */
@NullMarked
package dev.trimaran.client.lock;

import org.jspecify.annotations.NullMarked;
