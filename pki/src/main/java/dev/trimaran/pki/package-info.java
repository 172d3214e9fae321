/** Issues and revokes X.509 certificates. */
@NullMarked
package dev.trimaran.pki;

import org.jspecify.annotations.NullMarked;
