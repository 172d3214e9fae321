/** Connections to a Trimaran cluster: addresses, TLS, credentials, failover and failures. */
@NullMarked
package dev.trimaran.client;

import org.jspecify.annotations.NullMarked;
