/** Creates, renews and checks the certificates and passwords of a secure local cluster. */
@NullMarked
package dev.trimaran.operations.local.security;

import org.jspecify.annotations.NullMarked;
