package dev.trimaran.events.node.api;

import dev.trimaran.testsupport.Await;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Collects the responses to a call, in order. */
public final class Answers<T> implements StreamObserver<T> {

  private sealed interface Answer<T> {
    record Message<T>(T message) implements Answer<T> {}

    record End<T>(@Nullable Throwable failure) implements Answer<T> {}
  }

  private final BlockingQueue<Answer<T>> answers = new LinkedBlockingQueue<>();

  @Override
  public void onNext(T message) {
    answers.add(new Answer.Message<>(message));
  }

  @Override
  public void onError(Throwable failure) {
    answers.add(new Answer.End<>(failure));
  }

  @Override
  public void onCompleted() {
    answers.add(new Answer.End<>(null));
  }

  private Answer<T> take() {
    return Await.value(
        "a response arrives", () -> Optional.ofNullable(answers.poll(1, TimeUnit.SECONDS)));
  }

  public T next() {
    return switch (take()) {
      case Answer.Message<T>(T message) -> message;
      case Answer.End<T>(Throwable failure) -> throw new AssertionError("it ended", failure);
    };
  }

  /** Expects the call to complete successfully. */
  public void end() {
    if (!(take() instanceof Answer.End<T>(Throwable failure)) || failure != null) {
      throw new AssertionError("it did not end well");
    }
  }

  /** Expects the call to fail. */
  public StatusRuntimeException failure() {
    if (take() instanceof Answer.End<T>(StatusRuntimeException failure)) {
      return failure;
    }
    throw new AssertionError("it did not fail");
  }

  public Status.Code failureCode() {
    return failure().getStatus().getCode();
  }

  /** Returns the value of a failure's trailer. */
  public static @Nullable String trailer(StatusRuntimeException failure, String name) {
    Metadata trailers = failure.getTrailers();
    return trailers == null
        ? null
        : trailers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
  }
}
