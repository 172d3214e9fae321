/**
 * Parses endpoint addresses and configures the transport: plaintext or TLS, and the trusted
 * certificates.
 */
@NullMarked
package dev.trimaran.cli.transport;

import org.jspecify.annotations.NullMarked;
