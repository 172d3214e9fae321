package dev.trimaran.events.node.api;

import io.grpc.Context;
import java.io.IOException;

/** Determines which streams the caller may read. Links to any other stream are not resolved. */
@FunctionalInterface
public interface ReadPermission {

  /** The gRPC context key for the caller's read permission. The default allows everything. */
  Context.Key<ReadPermission> KEY = Context.keyWithDefault("read-right", _ -> true);

  boolean allows(String stream) throws IOException;
}
