/** Tests of server processes with jetcd, the Java client of etcd. */
@NullMarked
package dev.trimaran.server.jetcd;

import org.jspecify.annotations.NullMarked;
