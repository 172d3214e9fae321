/**
 * The network between a client and a node: replacing a silent connection, and explaining a failure
 * behind a proxy. The clients of the key-value store and of the event store share this package.
 */
@NullMarked
package dev.trimaran.base.connection;

import org.jspecify.annotations.NullMarked;
