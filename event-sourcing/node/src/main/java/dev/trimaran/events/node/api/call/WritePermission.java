package dev.trimaran.events.node.api.call;

import io.grpc.Context;
import java.io.IOException;

/**
 * Determines which streams the caller may write to. Calls that carry many appends check each append
 * separately, so that one denied append does not fail the others.
 */
@FunctionalInterface
public interface WritePermission {

  /** The gRPC context key for the caller's write permission. The default allows everything. */
  Context.Key<WritePermission> KEY = Context.keyWithDefault("write-right", stream -> "");

  /**
   * Returns the reason why the caller may not write to a stream, or an empty string if the write is
   * allowed.
   */
  String denialReason(String stream) throws IOException;
}
