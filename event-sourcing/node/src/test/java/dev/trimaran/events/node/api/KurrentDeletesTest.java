package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.KurrentFixture.failure;
import static dev.trimaran.events.node.api.KurrentFixture.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.events.node.write.UndeletingWriter;
import io.grpc.StatusRuntimeException;
import io.kurrent.dbclient.DeleteStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.StreamDeletedException;
import io.kurrent.dbclient.StreamMetadata;
import io.kurrent.dbclient.StreamNotFoundException;
import io.kurrent.dbclient.StreamState;
import io.kurrent.dbclient.WriteResult;
import io.kurrent.dbclient.WrongExpectedVersionException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests deleted streams with KurrentDB's Java client. */
final class KurrentDeletesTest extends KurrentCase {

  @Test
  void deletingAMissingStreamFailsAndDoesNotAffectLaterAppends() {
    failure(client.deleteStream("a"), WrongExpectedVersionException.class);
    failure(
        client.deleteStream("a", DeleteStreamOptions.get().streamState(StreamState.noStream())),
        WrongExpectedVersionException.class);
    get(fixture.append("a", StreamState.noStream(), 0, 3));
    assertThat(all("a")).containsExactly(0, 1, 2);
    get(client.setStreamMetadata("a", get(client.getStreamMetadata("a"))));
    assertThat(all("a")).containsExactly(0, 1, 2);
  }

  @Test
  void metadataOfARecreatedStreamCanBeWrittenBack() {
    StreamMetadata metadata = new StreamMetadata();
    metadata.setCustomProperties(Map.of("owner", "me"));
    get(fixture.append("a", StreamState.any(), 0, 3));
    get(client.setStreamMetadata("a", metadata));
    get(client.deleteStream("a"));
    get(fixture.append("a", StreamState.any(), 3, 5));
    StreamMetadata revived = get(client.getStreamMetadata("a"));
    assertThat(revived.getTruncateBefore()).isEqualTo(3);
    assertThat(revived.getCustomProperties()).containsEntry("owner", "me");
    get(client.setStreamMetadata("a", revived));
    assertThat(all("a")).containsExactly(3, 4);
    get(client.deleteStream("a"));
    WriteResult repeated = get(fixture.append("a", StreamState.any(), 3, 5));
    assertThat(repeated.getNextExpectedRevision()).isEqualTo(StreamState.streamRevision(4));
    failure(
        fixture.append("a", StreamState.streamRevision(1), 5, 6),
        WrongExpectedVersionException.class);
    failure(client.readStream("a", ReadStreamOptions.get()), StreamNotFoundException.class);
  }

  @Test
  void metadataRecreatesADeletedStreamWithoutItsEvents() throws IOException {
    StreamMetadata limit = new StreamMetadata();
    limit.setMaxCount(100L);
    get(fixture.append("a", StreamState.any(), 0, 3));
    get(client.deleteStream("a"));

    // As in KurrentDB, a second event sets $tb, and the result describes the client's event.
    WriteResult first = get(client.setStreamMetadata("a", limit));
    assertThat(first.getNextExpectedRevision()).isEqualTo(StreamState.streamRevision(1));
    assertThat(fixture.node.node().reader().state("$$a").revision()).isEqualTo(2);
    assertThat(get(client.getStreamMetadata("a")).getTruncateBefore()).isEqualTo(3);
    assertThat(all("a")).isEmpty();

    get(fixture.append("a", StreamState.streamRevision(2), 3, 6));
    for (long before : new long[] {5, 0}) {
      limit.setTruncateBefore(before);
      get(client.setStreamMetadata("a", limit));
      assertThat(all("a")).isEqualTo(range((int) Math.max(3, before), 6));
    }
    assertThat(fixture.node.node().reader().state("$$a").revision()).isEqualTo(4);
    assertThat(get(client.getStreamMetadata("a")).getMaxCount()).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9223372036854775807", "9223372036854776000", "9.223372036854776e18"})
  void theMetadataOfADeletedStreamCanBeEdited(String marker) {
    get(fixture.append("a", StreamState.any(), 0, 3));
    get(client.deleteStream("a"));
    EventData edit = metadata("{\"$tb\":" + marker + ",\"$maxAge\":86400}");
    WriteResult first = get(client.appendToStream("$$a", edit));
    assertThat(get(client.getStreamMetadata("a")).getMaxAge()).isEqualTo(86400);
    assertThat(get(client.getStreamMetadata("a")).getTruncateBefore()).isEqualTo(3);

    get(fixture.append("a", StreamState.any(), 3, 5));
    assertThat(get(client.appendToStream("$$a", edit)).getNextExpectedRevision())
        .isEqualTo(first.getNextExpectedRevision());
    assertThat(all("a")).containsExactly(3, 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9223372036854775807", "9223372036854776000"})
  void editingMetadataKeepsTheEventsThatALaggingNodeAppended(String marker) {
    recreateThroughALaggingNode();
    get(client.appendToStream("$$a", metadata("{\"$tb\":" + marker + ",\"$maxCount\":9}")));
    assertThat(all("a")).containsExactly(3);
    assertThat(get(client.getStreamMetadata("a")).getMaxCount()).isEqualTo(9);

    get(client.appendToStream("$$a", metadata("{\"$tb\":" + Long.MAX_VALUE + "}")));
    failure(client.readStream("a", ReadStreamOptions.get()), StreamNotFoundException.class);
  }

  @Test
  void unchangedMetadataDoesNotDeleteTheEventsThatALaggingNodeAppended() {
    recreateThroughALaggingNode();
    StreamMetadata unchanged = get(client.getStreamMetadata("a"));
    assertThat(failure(client.setStreamMetadata("a", unchanged), StatusRuntimeException.class))
        .hasMessageContaining("set $tb to 3");
    assertThat(all("a")).containsExactly(3);

    get(client.deleteStream("a"));
    failure(client.readStream("a", ReadStreamOptions.get()), StreamNotFoundException.class);
    get(client.setStreamMetadata("a", unchanged));
    failure(client.readStream("a", ReadStreamOptions.get()), StreamNotFoundException.class);
  }

  @Test
  void aRoundedMarkerIsRejectedForAStreamThatWasNeverDeleted() {
    get(fixture.append("a", StreamState.any(), 0, 3));
    EventData rounded = metadata("{\"$tb\":9223372036854776000}");
    assertThat(failure(client.appendToStream("$$a", rounded), StatusRuntimeException.class))
        .hasMessageContaining("$tb must be a 64-bit integer");
  }

  /** The deletion enters the log after the node has checked the append, and before the append. */
  private void recreateThroughALaggingNode() {
    get(fixture.append("a", StreamState.any(), 0, 3));
    fixture.node.writing(writer ->
        command -> {
          fixture.node.writing(same -> same);
          return client.deleteStream("a").thenComposeAsync(deleted -> writer.write(command));
        });
    get(fixture.append("a", StreamState.any(), 3, 4));
    assertThat(all("a")).containsExactly(3);
    assertThat(get(client.getStreamMetadata("a")).getTruncateBefore()).isEqualTo(Long.MAX_VALUE);
  }

  private static EventData metadata(String json) {
    return EventData.builderAsJson("$metadata", json.getBytes(UTF_8)).build();
  }

  @Test
  void aRetriedWriteOfMetadataDoesNotRecreateADeletedStream() {
    get(fixture.append("a", StreamState.any(), 0, 3));
    EventData limit = EventData.builderAsJson("$metadata", "{}".getBytes(UTF_8)).build();
    WriteResult first = get(client.appendToStream("$$a", limit));
    get(client.deleteStream("a"));
    WriteResult retry = get(client.appendToStream("$$a", limit));
    assertThat(retry.getNextExpectedRevision()).isEqualTo(first.getNextExpectedRevision());
    failure(client.readStream("a", ReadStreamOptions.get()), StreamNotFoundException.class);
  }

  @Test
  void appendsThatRecreateADeletedStreamKeepTheirOrder() throws IOException {
    get(fixture.append("a", StreamState.any(), 0, 1));
    get(client.deleteStream("a"));
    EventNode node = fixture.node.node();
    var revival =
        new UndeletingWriter(
            node.writer(), node.reader(), new Truncation(node.reader(), new SeededRandomness(8)));
    List<CompletableFuture<CommandResult>> all = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      var event =
          new ProposedEvent(
              new EventId(9, i), "t", ContentType.BINARY, new byte[0], new byte[0], List.of());
      var write = new StreamAppend("a", ExpectedRevision.ANY, List.of(event));
      all.add(revival.write(new EventCommand.Append(0, List.of(write), null)));
    }
    all.forEach(one -> assertThat(get(one)).isInstanceOf(CommandResult.Written.class));
    assertThat(node.reader().readStream("a", 0, Direction.FORWARDS, 1000, 1 << 20).events())
        .extracting(event -> event.event().id().low())
        .containsExactlyElementsOf(LongStream.range(0, 200).boxed().toList());
  }

  @Test
  void aTombstoneIsPermanent() {
    get(fixture.append("a", StreamState.any(), 0, 3));
    get(client.tombstoneStream("a", DeleteStreamOptions.get().streamState(StreamState.any())));
    StatusRuntimeException read =
        failure(client.readStream("a", ReadStreamOptions.get()), StatusRuntimeException.class);
    assertThat(Answers.trailer(read, "exception")).isEqualTo("stream-deleted");
    assertThat(
            failure(fixture.append("a", StreamState.any(), 5, 6), StreamDeletedException.class)
                .getStreamName())
        .isEqualTo("a");
    failure(client.deleteStream("a"), StreamDeletedException.class);
    failure(client.tombstoneStream("a"), StreamDeletedException.class);
  }
}
