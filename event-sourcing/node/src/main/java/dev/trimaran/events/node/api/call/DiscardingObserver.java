package dev.trimaran.events.node.api.call;

import io.grpc.stub.StreamObserver;

/** Discards any messages that a client sends after its call was rejected. */
public final class DiscardingObserver<T> implements StreamObserver<T> {

  @Override
  public void onNext(T message) {}

  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onCompleted() {}
}
