package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadReq.Options.FilterOptions;
import dev.trimaran.events.client.streams.ReadReq.Options.ReadDirection;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kurrent.dbclient.StreamState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests filtered reads of {@code $all}. KurrentDB's Java client can filter only subscriptions. */
final class ReadAllFilterTest extends KurrentCase {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  /** Returns each event as its stream name followed by its revision. */
  private List<String> read(FilterOptions.Builder filter, ReadDirection direction, long count) {
    var all = ReadReq.Options.AllOptions.newBuilder();
    var options =
        ReadReq.Options.newBuilder()
            .setAll(direction == ReadDirection.Forwards ? all.setStart(EMPTY) : all.setEnd(EMPTY))
            .setReadDirection(direction)
            .setFilter(filter.setCount(EMPTY).setCheckpointIntervalMultiplier(1))
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setStructured(EMPTY))
            .setCount(count);
    List<String> read = new ArrayList<>();
    StreamsGrpc.newBlockingStub(fixture.node.channel)
        .read(ReadReq.newBuilder().setOptions(options).build())
        .forEachRemaining(reply -> {
          if (reply.hasEvent()) {
            var event = reply.getEvent().getEvent();
            read.add(
                event.getStreamIdentifier().getStreamName().toStringUtf8()
                    + event.getStreamRevision());
          }
        });
    return read;
  }

  private static FilterOptions.Expression.Builder prefix(String prefix) {
    return FilterOptions.Expression.newBuilder().addPrefix(prefix);
  }

  @Test
  void aFilteredReadReturnsAndCountsOnlyMatchingEvents() {
    for (int round = 0; round < 3; round++) {
      KurrentFixture.get(fixture.append("a", StreamState.any(), 10 * round, 10 * round + 1));
      KurrentFixture.get(fixture.append("b", StreamState.any(), 10 * round + 1, 10 * round + 3));
    }
    FilterOptions.Builder stream = FilterOptions.newBuilder().setStreamIdentifier(prefix("a"));
    FilterOptions.Builder type = FilterOptions.newBuilder().setEventType(prefix("type-1"));
    assertThat(read(stream, ReadDirection.Forwards, 100)).containsExactly("a0", "a1", "a2");
    assertThat(read(stream, ReadDirection.Backwards, 2)).containsExactly("a2", "a1");
    assertThat(read(type, ReadDirection.Forwards, 2)).containsExactly("b0", "a1");
    assertThat(read(type, ReadDirection.Forwards, 100)).containsExactly("b0", "a1", "b5");
  }

  @Test
  void unauthorizedEventsDoNotCountTowardTheLimit() {
    KurrentFixture.get(fixture.append("a", StreamState.any(), 0, 1));
    KurrentFixture.get(fixture.append("$user-joe", StreamState.any(), 1, 2));
    KurrentFixture.get(fixture.append("b", StreamState.any(), 2, 4));
    fixture.node.readRight = stream -> !stream.startsWith("$user-");
    FilterOptions.Builder type = FilterOptions.newBuilder().setEventType(prefix("type-"));
    assertThat(read(type, ReadDirection.Forwards, 2)).containsExactly("a0", "b0");
    assertThat(read(type, ReadDirection.Backwards, 3)).containsExactly("b1", "b0", "a0");
  }

  @Test
  void readingAMissingIndexReturnsNotFound() {
    KurrentFixture.get(fixture.append("a-1", StreamState.any(), 1, 2));
    FilterOptions.Builder category =
        FilterOptions.newBuilder().setStreamIdentifier(prefix("$idx-ce-a"));
    assertThat(read(category, ReadDirection.Forwards, 10)).containsExactly("a-10");
    FilterOptions.Builder mine =
        FilterOptions.newBuilder().setStreamIdentifier(prefix("$idx-mine"));
    var failure =
        catchThrowableOfType(
            StatusRuntimeException.class, () -> read(mine, ReadDirection.Forwards, 10));
    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
    assertThat(Answers.trailer(failure, "exception")).isEqualTo("index-not-found");
    assertThat(Answers.trailer(failure, "index-name")).isEqualTo("$idx-mine");
  }
}
