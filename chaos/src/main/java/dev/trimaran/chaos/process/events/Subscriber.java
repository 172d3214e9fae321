package dev.trimaran.chaos.process.events;

import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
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
    long last = -1;
    try {
      for (Channel channel = connection.channel();
          channel != null;
          channel = connection.channel()) {
        last = follow(channel, last);
        connection.disconnect();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private long follow(Channel channel, long after) {
    long last = after;
    synchronized (this) {
      calls++;
    }
    try {
      Iterator<ReadResp> messages =
          StreamsGrpc.newBlockingStub(channel).read(scope.subscribeRequest(after));
      while (messages.hasNext()) {
        ReadResp message = messages.next();
        last = scope.after(message, last);
        if (message.hasEvent()) {
          recordEvent(message.getEvent().getEvent());
        }
      }
    } catch (StatusRuntimeException _) {
      return last; // The node has failed or is no longer the leader.
    }
    return last;
  }

  private synchronized void recordEvent(ReadResp.ReadEvent.RecordedEvent event) {
    if (EventLoad.isWorkloadStream(event.getStreamIdentifier().getStreamName().toStringUtf8())) {
      received.add(event.getData().toStringUtf8());
    }
  }
}
