package dev.trimaran.events.node.api.reply;

import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.budget.Claim;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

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

  /**
   * Like {@link #inBackground(Runnable)}, but in the call's gRPC context, and only if the task gets
   * its memory.
   */
  public static void inBackground(
      Supplier<Claim> memory, Consumer<StatusRuntimeException> reject, Runnable task) {
    Claim claim;
    try {
      claim = memory.get();
    } catch (BusyException e) {
      reject.accept(Failures.of(e));
      return;
    }
    inBackground(
        Context.current()
            .wrap(() -> {
              try (claim) {
                task.run();
              }
            }));
  }

  /** Sends the response when the future completes. If the future fails, sends an error instead. */
  public static <R> void send(CompletableFuture<R> response, StreamObserver<R> observer) {
    response.whenComplete((message, failure) -> {
      if (failure == null) {
        observer.onNext(message);
        observer.onCompleted();
      } else {
        observer.onError(Failures.ofSingleResponse(failure));
      }
    });
  }
}
