/**
 * The interfaces between the test's class loader and the servers' class loader. This package is
 * internal, and may change in any release.
 */
@NullMarked
package dev.trimaran.testcluster.spi;

import org.jspecify.annotations.NullMarked;
