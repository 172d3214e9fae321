package dev.trimaran.server.memory.eventdata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The event store's tables, index and encryption keys. Another book lists the operations. */
public final class EventDataBook implements RecipeBook {

  private static final int STREAMS = 85_000;

  /** Enough events to fill the table of recent IDs and most of the second index segment. */
  private static final int EVENTS = 120_000;

  private final ManagedChannel channel;
  private final AtomicLong ids = new AtomicLong();

  public EventDataBook(Target target) {
    channel =
        Grpc.newChannelBuilderForAddress(
                Target.HOST, target.events(), InsecureChannelCredentials.create())
            .maxInboundMessageSize(64 << 20)
            .build();
  }

  @Override
  public Set<String> operations() {
    return Set.of();
  }

  @Override
  public Map<String, String> bounded() {
    return Map.of();
  }

  @Override
  public List<Recipe> recipes() {
    return List.of();
  }

  @Override
  public void fill() {
    for (int first = 0; first < EVENTS; first += 5000) {
      var request = AppendEventsRequest.newBuilder();
      for (int number = first; number < first + 5000; number++) {
        request.addWrites(write("fill-" + number % STREAMS).addEvents(event()));
      }
      assertThat(log().appendEvents(request.build()).hasWritten()).isTrue();
    }
  }

  @Override
  public void checkSmallRequest() {
    checkStream(7);
  }

  @Override
  public void checkData() {
    for (int number = 0; number < STREAMS; number += 499) {
      checkStream(number);
    }
  }

  private void checkStream(int number) {
    var request = ReadEventsRequest.newBuilder().setStream("fill-" + number).setMaxEvents(9);
    assertThat(log().readEvents(request.build()).getEventsList())
        .hasSize(number < EVENTS - STREAMS ? 2 : 1);
  }

  private static StreamAppend.Builder write(String stream) {
    return StreamAppend.newBuilder().setStream(stream).setExpectation(StreamAppend.Expectation.ANY);
  }

  private ProposedEvent.Builder event() {
    ByteBuffer id = ByteBuffer.allocate(16).putLong(7).putLong(ids.incrementAndGet()).flip();
    return ProposedEvent.newBuilder().setId(ByteString.copyFrom(id)).setType("filled");
  }

  private EventLogGrpc.EventLogBlockingStub log() {
    return EventLogGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
