package dev.trimaran.server.dashboard;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What answers one method and path. */
@FunctionalInterface
interface Route {

  /** Returns what is sent as JSON; null when it has answered by {@link Request#stream}. */
  @Nullable Object answer(Request request) throws IOException, InterruptedException, Refusal;
}
