/** Memory recipes for etcd's services, over gRPC and plain frames. */
@NullMarked
package dev.trimaran.server.memory.etcd;

import org.jspecify.annotations.NullMarked;
