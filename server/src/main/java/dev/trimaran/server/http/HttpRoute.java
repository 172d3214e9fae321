package dev.trimaran.server.http;

import java.util.concurrent.CompletionStage;

/** The handler for requests to one path. */
@FunctionalInterface
public interface HttpRoute {

  /**
   * Handles a request. This method must not block.
   *
   * @param query the query string without the question mark, or an empty string
   */
  CompletionStage<HttpReply> handle(String query);
}
