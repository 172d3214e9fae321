/**
 * Leases, which prevent two problems: many clients loading the same missing value at once (a cache
 * stampede), and a client caching an outdated value. A lease is the exclusive right to load the
 * value of one key from the application's database. When several clients find that the same key is
 * missing, one of them is granted the lease and loads the value, while the others can wait for the
 * result. If the key is changed or deleted during the load, the loaded value is out of date and the
 * cache rejects it (Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1).
 *
 * <p>A client requests a value with {@code GETLEASE}. If it is granted the lease, it receives a
 * token. It presents the token either to {@code SETLEASE}, to store the loaded value, or to {@code
 * DELLEASE}, to give up the lease.
 *
 * <pre>
 *   event                                  result
 *   GETLEASE, key missing and not leased   the client is granted the lease
 *   GETLEASE, key missing and leased       the client waits, or gets a miss without a token
 *   SETLEASE with a valid token            the value is stored and sent to waiting clients
 *   DELLEASE, lease expiry, or a change    the lease ends; if the key is still missing,
 *   to the key                             a waiting client is granted a new lease
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.commands.lease;

import org.jspecify.annotations.NullMarked;
