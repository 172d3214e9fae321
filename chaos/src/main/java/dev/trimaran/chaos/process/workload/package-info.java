/** Clients that record each request before it is sent and each outcome after it is known. */
@NullMarked
package dev.trimaran.chaos.process.workload;

import org.jspecify.annotations.NullMarked;
