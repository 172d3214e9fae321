package dev.trimaran.raft.kv.api.reply;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;

/** Sends responses that may be a {@link dev.trimaran.raft.kv.txn.LazyMessage}. */
public final class Replies {

  private Replies() {}

  @SuppressWarnings("unchecked") // Transports use only the methods of Message.
  static void send(StreamObserver<?> observer, Message response) {
    ((StreamObserver<Message>) observer).onNext(response);
  }

  public static void complete(StreamObserver<?> observer, Message response) {
    send(observer, response);
    observer.onCompleted();
  }
}
