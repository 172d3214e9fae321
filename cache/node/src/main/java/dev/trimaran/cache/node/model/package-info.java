/** The configuration and statistics types of a cache node. */
@NullMarked
package dev.trimaran.cache.node.model;

import org.jspecify.annotations.NullMarked;
