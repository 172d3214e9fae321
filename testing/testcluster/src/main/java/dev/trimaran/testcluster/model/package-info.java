/** The values that tests and the servers' class loader share. They depend only on the JDK. */
@NullMarked
package dev.trimaran.testcluster.model;

import org.jspecify.annotations.NullMarked;
