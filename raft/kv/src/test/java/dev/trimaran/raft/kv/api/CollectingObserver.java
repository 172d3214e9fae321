package dev.trimaran.raft.kv.api;

import dev.trimaran.testsupport.Await;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.Assertions;

/** Collects a stream's responses, so that a test can take them one at a time. */
final class CollectingObserver<T> implements StreamObserver<T> {

  private final LinkedBlockingQueue<T> messages = new LinkedBlockingQueue<>();
  private final CompletableFuture<Status> end = new CompletableFuture<>();

  @Override
  public void onNext(T message) {
    messages.add(message);
  }

  @Override
  public void onError(Throwable failure) {
    end.complete(Status.fromThrowable(failure));
  }

  @Override
  public void onCompleted() {
    end.complete(Status.OK);
  }

  T next() {
    return Await.value("the next message", () -> Optional.ofNullable(messages.poll()));
  }

  void assertNothingMore() {
    Assertions.assertThat(messages).isEmpty();
  }

  Status end() {
    return end.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
