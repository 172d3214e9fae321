/**
 * Creates the {@code Trimaran} bean from the {@code trimaran.cluster.*} properties, and its
 * adapters for Spring.
 *
 * <p>The caches, the client and an embedded member close after your beans. A {@code @PreDestroy}
 * method can still use them, and so can a task for which its executor waits. Each cache then
 * retries its failed evictions once, and warns if any remain.
 */
@NullMarked
package dev.trimaran.spring.cluster;

import org.jspecify.annotations.NullMarked;
