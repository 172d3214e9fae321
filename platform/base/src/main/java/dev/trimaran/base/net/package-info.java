/**
 * Prepares the connections that clients open to a node. This package is public only for Trimaran's
 * own modules, and may change in any release.
 */
@NullMarked
package dev.trimaran.base.net;

import org.jspecify.annotations.NullMarked;
