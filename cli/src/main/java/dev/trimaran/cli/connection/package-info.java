/**
 * Options for connecting to a cluster, and the errors reported when a request fails. {@link
 * dev.trimaran.cli.connection.CredentialLookup} determines the TLS settings and the login for all
 * three systems.
 */
@NullMarked
package dev.trimaran.cli.connection;

import org.jspecify.annotations.NullMarked;
