/**
 * Implements Spring's cache abstraction, configured by the {@code trimaran.cache.*} properties. A
 * hit differs from the method's result only in its identity; a result for which that is impossible
 * is returned without being cached.
 *
 * <p>{@link dev.trimaran.spring.cache.CacheAdapter} serves two cache managers. The local manager
 * gives each Spring cache a numbered database of one embedded cache. If the application has a
 * cluster, the {@code Cluster*} classes use the distributed cache instead. The managers need
 * different optional libraries, so neither may load the classes of the other.
 *
 * <p>With {@code transaction-aware=true}, a transaction's commit does not store a value that
 * another caller has evicted since its load. {@code putIfAbsent} and evictions with {@code
 * beforeInvocation = true} take effect at once. If a future completes on another thread, only a
 * load with {@code sync = true} waits for the commit. Reactive transactions are ignored.
 *
 * <p>A method that returns a future or a publisher should use {@code sync = true}; otherwise,
 * storing its result blocks the thread that completes it. Such a method may run on another thread,
 * without the caller's security context or transaction.
 *
 * <p>If a put or eviction fails, this instance treats the key as a miss, and removes it later.
 * Until the key is removed or expires, other instances can read the old value. With more than
 * 10,000 such keys, the instance clears that cache.
 */
@NullMarked
package dev.trimaran.spring.cache;

import org.jspecify.annotations.NullMarked;
