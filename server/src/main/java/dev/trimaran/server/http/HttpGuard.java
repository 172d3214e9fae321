package dev.trimaran.server.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides whether an HTTP request is authorized. */
@FunctionalInterface
public interface HttpGuard {

  /** A guard that allows every request. */
  HttpGuard OPEN = (path, authorization) -> CompletableFuture.completedFuture(true);

  /**
   * Returns whether a request is allowed. This method must not block.
   *
   * @param authorization the {@code Authorization} header, or an empty string if there is none
   */
  CompletionStage<Boolean> admits(String path, String authorization);
}
