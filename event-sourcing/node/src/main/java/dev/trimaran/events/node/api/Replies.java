package dev.trimaran.events.node.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Responds to a unary gRPC call with the result of a future. */
final class Replies {

  private Replies() {}

  /** Sends the response when the future completes. If the future fails, sends an error instead. */
  static <R> void send(CompletableFuture<R> response, StreamObserver<R> observer) {
    response.whenComplete((message, failure) -> {
      if (failure == null) {
        observer.onNext(message);
        observer.onCompleted();
      } else {
        observer.onError(Failures.of(failure));
      }
    });
  }
}
