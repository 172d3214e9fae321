package dev.trimaran.server.dashboard;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The handler for one HTTP method and path. */
@FunctionalInterface
interface Route {

  /**
   * Returns the object to send as JSON, or null if the handler has already responded through {@link
   * Request#stream}.
   */
  @Nullable Object handle(Request request)
      throws IOException, InterruptedException, RejectedRequestException;
}
