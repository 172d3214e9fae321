/** Tests the services with gRPC stubs and with KurrentDB's client. */
@NullMarked
package dev.trimaran.events.node.api;

import org.jspecify.annotations.NullMarked;
