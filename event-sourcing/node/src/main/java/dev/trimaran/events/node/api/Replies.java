package dev.trimaran.events.node.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** Responds to gRPC calls from other threads. */
public final class Replies {
  private Replies() {}

  /** Runs a task that may block and then responds to a call, on its own virtual thread. */
  public static void inBackground(Runnable task) {
    Thread.startVirtualThread(() -> {
      try {
        task.run();
      } catch (RejectedExecutionException e) {
        // The server has stopped the connection's event loop, so no client awaits the response.
      }
    });
  }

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
