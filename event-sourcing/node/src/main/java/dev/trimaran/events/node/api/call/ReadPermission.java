package dev.trimaran.events.node.api.call;

import io.grpc.Context;
import java.io.IOException;

/**
 * Determines which streams the caller may read. A link event is resolved only if the caller may
 * read the stream that the link points to.
 */
@FunctionalInterface
public interface ReadPermission {

  /** The gRPC context key for the caller's read permission. The default allows everything. */
  Context.Key<ReadPermission> KEY = Context.keyWithDefault("read-right", stream -> true);

  boolean allows(String stream) throws IOException;
}
