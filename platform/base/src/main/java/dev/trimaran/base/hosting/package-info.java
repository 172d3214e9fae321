/**
 * Runs a server as a guest in another program's JVM. Embedded members and the test cluster load the
 * server with a {@code ServerLoader}, so that its libraries cannot conflict with the program's. The
 * loader has its own copy of this module, in which {@code Hosting} reports the guest's limits.
 */
@NullMarked
package dev.trimaran.base.hosting;

import org.jspecify.annotations.NullMarked;
