/**
 * The context of a call: the node's reader and writer, the configuration, the request's headers and
 * the caller's permissions.
 */
@NullMarked
package dev.trimaran.events.node.api.call;

import org.jspecify.annotations.NullMarked;
