/**
 * KurrentDB's gRPC services. They decode client requests, call the node's reader and writer, and
 * return errors in the form that KurrentDB clients expect.
 */
@NullMarked
package dev.trimaran.events.node.api;

import org.jspecify.annotations.NullMarked;
