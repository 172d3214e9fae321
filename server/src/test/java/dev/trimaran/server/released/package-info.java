/** Checks that this build reads all data that earlier releases have stored. */
@NullMarked
package dev.trimaran.server.released;

import org.jspecify.annotations.NullMarked;
