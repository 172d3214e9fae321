/** Tests of the Java API against Trimaran, and against etcd and Valkey. */
@NullMarked
package dev.trimaran.apichaos.contract;

import org.jspecify.annotations.NullMarked;
