/**
 * A catalog whose repository caches JPA entities. Only {@code ClusterFeatures} uses Trimaran's
 * types.
 */
@NullMarked
package dev.trimaran.catalog;

import org.jspecify.annotations.NullMarked;
