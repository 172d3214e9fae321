/** The proxy that injects faults between an application and the cluster. */
@NullMarked
package dev.trimaran.apichaos.network;

import org.jspecify.annotations.NullMarked;
