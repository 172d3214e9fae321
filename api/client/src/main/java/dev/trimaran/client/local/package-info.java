/** The addresses and credentials in the directory of a local cluster. */
@NullMarked
package dev.trimaran.client.local;

import org.jspecify.annotations.NullMarked;
