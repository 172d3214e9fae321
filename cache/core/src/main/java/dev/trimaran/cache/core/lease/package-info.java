/**
 * Leases, which prevent cache stampedes and stale writes. A lease is the exclusive right to load
 * the value of one key from the backing database. When several clients miss the same key, one of
 * them is granted the lease and loads the value, while the others can wait for the result. If the
 * key is changed or deleted during the load, the loaded value is out of date and the cache rejects
 * it (Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1).
 *
 * <pre>
 *   GETLEASE misses -+-> key is not leased: grant a lease and return its token
 *                    +-> key is leased:     wait, or return a miss without a token
 *
 *   SETLEASE with a valid token           -> store the value, serve the waiting clients
 *   key changed or deleted, DELLEASE, or
 *   lease expired                         -> end the lease; a waiting client that still
 *                                            misses is granted a new lease
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.lease;

import org.jspecify.annotations.NullMarked;
