package dev.trimaran.chaos.process.events;

import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A catch-up subscription that stays open for the whole run. If its node fails, it resumes on
 * another node after the last event or checkpoint that it received.
 */
final class Subscriber implements Runnable {

  private final ReadScope scope;
  private final Connection connection;
  private final List<String> received = new ArrayList<>();
  private int calls;

  /** The position of the last event or checkpoint. Only the subscribing thread uses it. */
  private long last = -1;

  Subscriber(ReadScope scope, Connection connection) {
    this.scope = scope;
    this.connection = connection;
  }

  ReadScope scope() {
    return scope;
  }

  /** Returns the IDs of the workload's events in the order in which they were received. */
  synchronized List<String> received() {
    return List.copyOf(received);
  }

  synchronized int count() {
    return received.size();
  }

  /** Returns how many times the subscription was opened. */
  synchronized int calls() {
    return calls;
  }

  @Override
  public void run() {
    connection.keepSubscribed(this::follow);
  }

  private void follow(Channel channel) {
    synchronized (this) {
      calls++;
    }
    Iterator<ReadResp> messages =
        StreamsGrpc.newBlockingStub(channel).read(scope.subscribeRequest(last));
    while (messages.hasNext()) {
      ReadResp message = messages.next();
      last = scope.after(message, last);
      if (message.hasEvent()) {
        recordEvent(message.getEvent().getEvent());
      }
    }
  }

  private synchronized void recordEvent(ReadResp.ReadEvent.RecordedEvent event) {
    if (EventLoad.isWorkloadStream(event.getStreamIdentifier().getStreamName().toStringUtf8())) {
      received.add(event.getData().toStringUtf8());
    }
  }
}
