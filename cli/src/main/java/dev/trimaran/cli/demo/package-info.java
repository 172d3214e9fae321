/** {@code trimaran demo}: a cluster that is thrown away, a load that keeps accounts, and keys. */
@NullMarked
package dev.trimaran.cli.demo;

import org.jspecify.annotations.NullMarked;
