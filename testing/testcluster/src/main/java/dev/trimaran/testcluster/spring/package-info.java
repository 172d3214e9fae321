/** Gives Spring tests the connection properties of their test cluster. */
@NullMarked
package dev.trimaran.testcluster.spring;

import org.jspecify.annotations.NullMarked;
